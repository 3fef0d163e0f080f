#pragma once

#include "actors/egress/address_guard.hpp"
#include "actors/egress/link_timers.hpp"
#include "actors/session/connection_sockets.hpp"

#include <memory>
#include <optional>
#include <string>

namespace cafnode::session {

/// The one path that all sockets and requests of a client take: through a proxy, or direct where its configuration
/// names none. On the client's thread; it outlives the client's links.
class client_path {
public:
  /// Both outlive it.
  client_path(process::process_base& client, session_context& context) : context_{context}, timers_{client} {}

  /// Sees to a way where one is needed, and asks whether its address is banned or out of dials, and whether it is this
  /// connection's turn there. Nothing may be dialed unless this gives none.
  [[nodiscard]] std::optional<egress::no_way> acquire();

  /// After a dial that the proxy has failed. True: another proxy is ready.
  [[nodiscard]] bool replace();

  /// Whether the connection should change its path now; the new one is then `next()`.
  [[nodiscard]] bool find_next(bool is_live);

  /// The connection runs on the next path now.
  void take_next();

  /// The next client is to take it.
  void leave_next();

  void drop_next() { next_.reset(); }

  void release();

  /// Whether `find_next` can ever say yes.
  [[nodiscard]] bool may_change() const;

  /// Whether the configuration wants another path than this, so that nothing more may be dialed on it.
  [[nodiscard]] bool is_outdated() const;

  [[nodiscard]] link_maker links() { return links_on(way_); }

  [[nodiscard]] link_maker next_links() { return links_on(*next_); }

  [[nodiscard]] link_maker reader_links();

  /// Empty while the address's budget has no request to spare. With address rules a request waits or fails instead.
  [[nodiscard]] call_maker calls() { return calls_on(way_, false); }

  /// For a heavy query of a live connection. It leaves a quarter of the address's budget to those that reconnect.
  [[nodiscard]] call_maker poll_calls();

  [[nodiscard]] call_maker next_calls() { return calls_on(*next_, false); }

  [[nodiscard]] call_maker reader_calls() { return calls_on(way_, true); }

  /// See egress::address_table::note_timers.
  [[nodiscard]] std::string note_timers(std::int64_t weight) const {
    return guard_on(way_).note_timers(context_.config.account, weight);
  }

  [[nodiscard]] bool is_banned() const { return guard_on(way_).is_banned(); }

  /// For a ban that the exchange tells in a message. One in an HTTP status is recorded without this.
  void banned(std::chrono::milliseconds retry_after) const { guard_on(way_).banned(retry_after); }

  void next_banned(std::chrono::milliseconds retry_after) const { guard_on(next_.value_or(way_)).banned(retry_after); }

  /// Null: direct.
  [[nodiscard]] egress::way* way() const noexcept { return way_.get(); }

private:
  [[nodiscard]] std::string wanted_group() const;
  [[nodiscard]] link_maker links_on(const std::shared_ptr<egress::way>& way);
  [[nodiscard]] link_maker guarded(link_maker make);
  [[nodiscard]] call_maker calls_on(const std::shared_ptr<egress::way>& way, bool is_reader, bool is_poll = false);
  [[nodiscard]] egress::address_guard guard_on(const std::shared_ptr<egress::way>& way, bool is_poll = false) const;
  [[nodiscard]] std::optional<egress::no_way> acquire_way();
  [[nodiscard]] std::optional<egress::no_way> acquire_open_way();

  session_context& context_;
  egress::link_timers timers_;
  std::shared_ptr<egress::way> way_;
  std::optional<std::shared_ptr<egress::way>> next_; // null within: direct
  std::uint32_t replacements_ = 0;
};

} // namespace cafnode::session
