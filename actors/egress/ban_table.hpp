#pragma once

#include "actors/egress/address_budget.hpp"
#include "actors/egress/refusal_table.hpp"
#include "actors/egress/venue_bans.hpp"

#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace cafnode::egress {

/// Whether an answer to an upgrade is a ban or a refusal.
[[nodiscard]] constexpr bool is_ban_status(std::uint16_t status) noexcept {
  return status == 429 || status == 418 || status == 403 || status == 451;
}

/// What must outlast a process and hold on every node: bans of addresses, refused logins, and proxies that an operator
/// has drained. Copies merge in any order. Pure.
class ban_table {
public:
  static constexpr std::size_t written_bytes_max = 30'000;
  static constexpr std::size_t drains_max = 128;

  /// Without `retry_after` a ban lasts 30 s and a refusal 10 min, doubling to an hour. False: it was banned already,
  /// and for as long.
  bool add(budget_id budget, std::uint16_t status, base::duration retry_after, base::moment now);

  /// A person has asked for another try.
  void lift(budget_id budget, base::moment now);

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
  [[nodiscard]] std::uint64_t version() const noexcept { return version_ + by_rule_.version() + refusals_.version(); }

  /// These are part of what `find`, `awaited_by` and `written` give.
  [[nodiscard]] venue_bans& by_rule() noexcept { return by_rule_; }

  [[nodiscard]] const venue_bans& by_rule() const noexcept { return by_rule_; }

  /// These are part of what `written` gives.
  [[nodiscard]] refusal_table& refusals() noexcept { return refusals_; }

private:
  struct drain {
    std::int64_t since_ms = 0;
    bool is_drained = false;
  };

  void merge_ban(budget_id budget, ban other, base::duration clock_error);
  void trim_drains();

  std::map<budget_id, ban> bans_;
  std::map<std::string, drain, std::less<>> drains_;
  venue_bans by_rule_;
  refusal_table refusals_;
  std::uint64_t version_ = 1;
};

} // namespace cafnode::egress
