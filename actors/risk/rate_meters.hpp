#pragma once

#include <cstdint>
#include <map>
#include <string>

namespace cafnode::risk {

/// The messages that each scope has sent lately, as a token bucket that holds one second's worth. Times are those in
/// the ledger's commands, so all nodes count alike. Pure.
class rate_meters {
public:
  struct meter {
    std::int64_t spent = 0; // thousandths of a message
    std::int64_t at_ms = 0;
  };

  /// How many more messages pass at that time.
  [[nodiscard]] std::int64_t left(const std::string& scope, std::uint32_t per_second, std::int64_t at_ms) const;
  void count(const std::string& scope, std::uint32_t per_second, std::int64_t at_ms);

  template<class Archive>
  friend void fields(Archive& all, rate_meters& of);
  template<class Archive>
  friend void old_fields(Archive& all, rate_meters& of);

private:
  [[nodiscard]] meter drained(const std::string& scope, std::uint32_t per_second, std::int64_t at_ms) const;

  std::map<std::string, meter> meters_; // by scope; only those that are not empty stay for long
};

} // namespace cafnode::risk
