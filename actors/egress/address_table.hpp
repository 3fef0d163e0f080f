#pragma once

#include "actors/egress/ban_table.hpp"
#include "actors/egress/event_queue.hpp"
#include "actors/egress/outgoing_address.hpp"
#include "actors/egress/views.hpp"

#include <deque>
#include <map>
#include <optional>

namespace cafnode::egress {

/// What is to leave an address.
struct address_use {
  bool is_dial = false; // of a socket; else an HTTP request
  egress::purpose purpose = purpose::other;
  std::uint32_t permille = 1000; // this node's part of an address that nodes divide
  std::int64_t weight = 1;       // of a request
  bool is_urgent = false;        // it cancels orders or keeps them, and may use what is left over for others
};

/// Why it may not leave now.
struct hold_up {
  std::string why;
  base::duration wait{};
  bool is_ban = false;
};

/// Decides what may leave the addresses of a node to exchanges with address rules: nothing during a ban, one request
/// after it, and then as many within each window as the rules allow. A quarter of them is kept for sessions with
/// orders. Pure.
class address_table {
public:
  /// Both outlive it.
  address_table(ban_table& bans, event_queue& events) : bans_{bans}, events_{events} {}

  /// Nothing leaves before that time, since the cluster's log may have a ban; a time that is past ends the wait.
  void await_log(base::time_point until) noexcept { log_awaited_until_ = until; }

  /// The process starts, and does not know what an earlier one has used. No dial leaves until a short window of dials
  /// has passed. Where the exchange tells its count, the first request leaves alone, and the others wait a second at
  /// most for its answer. So does the first request after a dial, for which urgent ones wait a quarter of that:
  /// the connection may come from a node at the same address that could not tell of a ban.
  void start_slowly(base::time_point now) noexcept { started_ = now; }

  /// None: it may leave, and `take` has to follow if it does.
  [[nodiscard]] std::optional<hold_up> hindrance(const outgoing_address& from, address_use use,
                                                 base::time_point now) const;

  /// Counts it. True: it is the first after a ban, and others wait for `end_first_try`.
  [[nodiscard]] bool take(const outgoing_address& from, address_use use, base::time_point now);

  /// The dial that was taken at that time never left this machine or its proxy, so the exchange has not counted it.
  void return_dial(const outgoing_address& from, base::time_point taken);

  /// That dial has its answer, or was given up. Where windows are short, a dial through a proxy counts until one
  /// window after this: the proxy may have held it back. Once for each dial that is not returned.
  void end_dial(const outgoing_address& from, base::time_point taken, base::time_point now);

  /// The exchange has served a request of this address, or has answered with an error of its own. While it fails, dials
  /// are spaced once a third of a long window's budget is used, so that some are left when it is back. An answer to any
  /// address shows that it is back.
  void note_service(const outgoing_address& from, bool is_served, base::time_point now);

  /// The cancel timers of one key weigh so much in each window. Gives the arithmetic for a person if those of all keys
  /// leave queries less than a quarter of this node's share: at once, and again every five minutes. Otherwise empty.
  [[nodiscard]] std::string note_timers(const outgoing_address& from, address_use use, const std::string& key,
                                        base::time_point now);

  /// `has_passed`: the exchange has answered it with something other than a ban.
  void end_first_try(const outgoing_address& from, bool has_passed, base::time_point now);

  /// `status` as for `ban_table::add`.
  void banned(const outgoing_address& from, base::duration retry_after, base::moment now, std::uint16_t status = 0);

  /// The exchange has counted so much weight of everybody at this address, in the window in which a request left at
  /// `sent`. Near its limit, nothing leaves until that window is over.
  void counted(const outgoing_address& from, std::int64_t used, base::moment sent);

  /// False: it is not banned.
  bool lift(const outgoing_address& from, base::moment now);

  /// Another node lifts a ban only under the names that it knows: this ends it under the rest.
  void follow_lift(const outgoing_address& from, base::moment now);

  /// None: it is not banned.
  [[nodiscard]] std::optional<ban_view> view(const outgoing_address& from, base::time_point now) const;

  /// Whether it is banned, or has not been tried in the half minute since.
  [[nodiscard]] bool is_closed(const outgoing_address& from, base::time_point now) const;

private:
  using window_key = std::pair<budget_id, bool>; // and whether it counts dials

  struct exchange_count {
    std::int64_t used = 0; // with what has left since
    base::time_point until{};
  };

  /// A request that finds out alone what the exchange thinks of an address.
  struct first_request {
    base::time_point awaited_until{};
    bool is_due = false;
    bool is_after_start = false;
  };

  struct timer_load {
    std::map<std::string, std::pair<std::int64_t, base::time_point>> keys; // the weight, and until when it counts
    base::time_point quiet_until{};
  };

  void note_first_request(const outgoing_address& from, address_use use, base::time_point now);

  /// The weight of the urgent requests of the last window. Most renew a cancel timer, so as much will follow.
  [[nodiscard]] std::int64_t urgent_weight(const outgoing_address& from, base::time_point now) const;

  [[nodiscard]] bool is_starting(base::duration window, base::time_point now) const;

  [[nodiscard]] std::optional<hold_up> after_start(const outgoing_address& from, address_use use,
                                                   base::time_point now) const;

  [[nodiscard]] std::optional<hold_up> near_limit(const outgoing_address& from, address_use use,
                                                  base::time_point now) const;

  [[nodiscard]] std::optional<hold_up> over_budget(const outgoing_address& from, address_use use,
                                                   base::time_point now) const;

  [[nodiscard]] std::optional<hold_up> during_outage(const outgoing_address& from, address_use use,
                                                     base::time_point now) const;

  ban_table& bans_;
  event_queue& events_;
  std::map<window_key, std::deque<base::time_point>> windows_;       // when each use stops counting; at most its limit
  std::map<budget_id, std::deque<base::time_point>> urgent_windows_; // likewise, of its urgent requests
  std::map<budget_id, exchange_count> counts_;
  std::map<budget_id, timer_load> timer_loads_;
  std::map<std::pair<std::string, budget_id>, base::time_point> failing_until_; // by exchange and budget of dials
  std::optional<base::time_point> started_;
  std::map<budget_id, first_request> first_requests_;
  base::time_point log_awaited_until_{};
  base::time_point sweeps_at_{};
};

} // namespace cafnode::egress
