#pragma once

#include "actors/venues/rate_rule.hpp"
#include "runtime/base/time.hpp"

#include <set>
#include <string>

namespace cafnode::egress {

/// How far this node is with the one request that goes first after a ban.
enum class first_try : std::uint8_t { due, under_way, passed };

/// Whether this HTTP status is the venue's ban, its warning of one, or its refusal of a place. Each is waited out
/// alike.
[[nodiscard]] constexpr bool closes_address(const venues::address_rules& rules, int status) noexcept {
  return status != 0 && (status == rules.ban_status || status == rules.warning_status || status == rules.region_status);
}

/// Whether an answer to an upgrade through a proxy is a ban or a refusal, although the venue's rules do not name it.
[[nodiscard]] constexpr bool is_ban_status(std::uint16_t status) noexcept {
  return status == 429 || status == 418 || status == 403 || status == 451;
}

/// An exchange has told an address to stay away.
struct ban {
  static constexpr std::chrono::milliseconds lasts_max = std::chrono::hours{73};
  static constexpr std::chrono::hours remembered_for{1};
  static constexpr std::size_t waiting_max = 256;

  std::int64_t since_ms = 0; // Unix time; of two versions the later one counts
  base::time_point until{};
  std::uint32_t count = 0;                      // in a row
  std::uint16_t status = 0;                     // of HTTP
  std::set<std::string, std::less<>> waiting{}; // connections that were there, and take no other address meanwhile
  bool is_by_rule = false;                      // the status is one of the venue's address rules
  std::int64_t until_ms = 0;                    // its end in Unix time, for people
  bool is_lifted = false;                       // `until` stays, so that the record outlasts the copies of the ban
  base::time_point held_until{};                // the latest end that another node may have meant; never written
  first_try tried = first_try::due;
  base::time_point tries_from{};

  [[nodiscard]] bool runs_at(base::time_point now) const noexcept { return !is_lifted && until > now; }

  [[nodiscard]] bool holds_at(base::time_point now) const noexcept {
    return runs_at(now) || (!is_lifted && held_until > now);
  }

  /// The exchange does not serve the address at all, rather than for a while.
  [[nodiscard]] bool is_refusal() const noexcept { return !is_by_rule && (status == 403 || status == 451); }

  /// The exchange has banned the address, or has done so again. See ban_table::add. False: nothing has changed.
  bool renew(const venues::address_rules& rules, std::uint16_t told, base::duration retry_after, base::moment now);

  /// Takes in another node's version. The later one counts, but only a lift shortens a ban. False: nothing that is
  /// written has changed.
  bool merge(ban other, base::time_point now, base::duration clock_error);
};

/// The end of a sentence that begins "X has banned the address Y": status, end, and what a person can do.
[[nodiscard]] std::string terms_of(const ban& running);

} // namespace cafnode::egress
