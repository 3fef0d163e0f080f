#pragma once

#include "actors/session/depot.hpp"

namespace cafnode::bench {

/// For fixtures in which nobody reads the notices.
class no_notices final : public session::notice_sink {
public:
  void publish(session::notice) override {}
};

} // namespace cafnode::bench
