#pragma once

#include "actors/egress/address_budget.hpp"
#include "actors/egress/ban.hpp"
#include "actors/egress/refusal_table.hpp"

#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace cafnode::egress {

/// What must outlast a process and hold on every node: bans of addresses, refused logins, and proxies that an operator
/// has drained. Copies merge in any order. Pure.
class ban_table {
public:
  static constexpr std::size_t written_bytes_max = 30'000;
  static constexpr std::size_t drains_max = 128;

  /// A ban lasts from now, as the venue's rules or the exchange say; twice as long, up to an hour, each time that it is
  /// met again. Where neither says it, that is 30 s, and 10 min for a refusal. `status` 0: it was told in a message,
  /// and is a warning if it ends within the rules' window. False: it was running already.
  bool add(budget_id budget, std::uint16_t status, base::duration retry_after, base::moment now,
           const venues::address_rules& rules = {});

  /// A person has asked for another try. False: no ban is running.
  bool lift(budget_id budget, base::moment now);

  /// The latest ban by the venue's rules, even if it is over; null: there was none within an hour.
  [[nodiscard]] const ban* latest(budget_id budget) const;

  /// Nothing while a ban is running, or once a try has passed.
  void set_tried(budget_id budget, first_try how, base::time_point now);

  /// Null: it is not banned now.
  [[nodiscard]] const ban* find(budget_id budget, base::time_point now) const;

  /// Nothing unless the address is banned.
  void add_waiting(budget_id budget, const std::string& connection, base::time_point now);

  /// The address whose ban this connection waits for; 0: none.
  [[nodiscard]] budget_id awaited_by(std::string_view connection, base::time_point now) const;

  /// False: too many are drained.
  bool set_drained(const std::string& proxy, bool is_drained, base::moment now);
  [[nodiscard]] bool is_drained(std::string_view proxy) const;

  /// Drops bans that ended an hour ago.
  void forget_old(base::time_point now);

  /// At most written_bytes_max: bans with waiting connections come first.
  [[nodiscard]] std::string written(base::moment now) const;

  /// `clock_error`: how much later than it seems a ban may end by its writer's clock. False: these are not the bytes of
  /// a table.
  bool merge(std::string_view bytes, base::moment now, base::duration clock_error = {});

  /// Grows with each change.
  [[nodiscard]] std::uint64_t version() const noexcept { return version_ + refusals_.version(); }

  /// These are part of what `written` gives.
  [[nodiscard]] refusal_table& refusals() noexcept { return refusals_; }

private:
  struct drain {
    std::int64_t since_ms = 0;
    bool is_drained = false;
  };

  void trim_drains();

  std::map<budget_id, ban> bans_;
  std::map<std::string, drain, std::less<>> drains_;

  refusal_table refusals_;
  std::uint64_t version_ = 1;
};

} // namespace cafnode::egress
