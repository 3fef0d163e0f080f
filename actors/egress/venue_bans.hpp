#pragma once

#include "actors/egress/address_budget.hpp"
#include "actors/egress/ban.hpp"
#include "actors/venues/rate_rule.hpp"

#include <map>
#include <string>
#include <string_view>

namespace cafnode::egress {

/// How far this node is with the one request that goes first after a ban.
enum class first_try : std::uint8_t { due, under_way, passed };

struct venue_ban : ban {
  bool is_lifted = false; // `until` stays, so that the record outlasts the copies of the ban
  first_try tried = first_try::due;
  base::time_point tries_from{};

  [[nodiscard]] bool runs_at(base::time_point now) const noexcept { return !is_lifted && until > now; }
};

/// Whether this HTTP status is the venue's ban, its warning of one, or its refusal of a place. Each is waited out
/// alike.
[[nodiscard]] constexpr bool closes_address(const venues::address_rules& rules, int status) noexcept {
  return status != 0 && (status == rules.ban_status || status == rules.warning_status || status == rules.region_status);
}

/// Bans by the rules of a venue (venues::address_rules), of direct and proxied addresses. Copies merge in any order.
/// Pure.
class venue_bans {
public:
  static constexpr std::size_t written_bytes_max = 15'000;
  static constexpr std::size_t waiting_max = 256;
  static constexpr std::chrono::seconds margin{5};      // for requests that were on their way
  static constexpr std::chrono::seconds others_wait{3}; // the node that heard the ban tries first

  /// It lasts from now, as the rules or the exchange say; twice as long, up to an hour, each time that the first try
  /// meets it again. `status` is one for which `closes_address` holds; 0: it was told in a message, and is a warning if
  /// it ends within the window. False: it was running already.
  bool add(budget_id name, const venues::address_rules& rules, base::duration retry_after, base::moment now,
           std::uint16_t status = 0);

  /// False: none is running.
  bool lift(budget_id name, base::moment now);

  /// The latest, even if it is over; null: there was none within an hour.
  [[nodiscard]] const venue_ban* latest(budget_id name) const;

  /// Nothing while a ban is running, or once a try has passed.
  void set_tried(budget_id name, first_try how, base::time_point now);

  /// Nothing unless a ban is running.
  void add_waiting(budget_id name, const std::string& connection, base::time_point now);

  /// The address whose ban this connection waits for; 0: none.
  [[nodiscard]] budget_id awaited_by(std::string_view connection, base::time_point now) const;

  void forget_old(base::time_point now);

  /// Empty: there are none. At most written_bytes_max: those that end last come first.
  [[nodiscard]] std::string written(base::moment now) const;

  /// False: these are not its bytes.
  bool merge(std::string_view bytes, base::moment now);

  /// Grows with each change of what is written.
  [[nodiscard]] std::uint64_t version() const noexcept { return version_; }

private:
  void merge_one(budget_id name, venue_ban other, base::time_point now);

  std::map<budget_id, venue_ban> bans_;
  std::uint64_t version_ = 0;
};

/// The end of a sentence that begins "X has banned the address Y": status, end, and what a person can do.
[[nodiscard]] std::string terms_of(const ban& running);

} // namespace cafnode::egress
