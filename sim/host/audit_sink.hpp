#pragma once

#include <boost/json/object.hpp>

#include <string_view>

namespace cafnode::sim {

/// Takes the records that the checker reads.
class audit_sink {
public:
  virtual ~audit_sink() = default;
  virtual void record(std::string_view kind, const boost::json::object& fields) = 0;
};

} // namespace cafnode::sim
