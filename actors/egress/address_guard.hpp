#pragma once

#include "actors/egress/way_request.hpp"
#include "runtime/net/http_ask.hpp"
#include "runtime/net/ws_link.hpp"

#include <functional>
#include <memory>
#include <optional>

namespace cafnode::conf {

struct exchange_config;

} // namespace cafnode::conf

namespace cafnode::egress {

class board;
class way;
struct guarded_address;

/// Stands between one dialer and an exchange that counts and bans outgoing addresses (venues::address_rules). No dial
/// and no HTTP request passes during a ban or beyond the address's budget, and a ban in an answer is recorded. What is
/// sent on an open socket is not held. For any other exchange it does nothing. Cheap to copy; of one thread.
class address_guard {
public:
  /// Calls once after the time, on that thread; never from inside this call.
  using timers = std::function<void(base::duration, std::function<void()>)>;
  using link_maker = std::function<std::unique_ptr<net::ws_link>(net::ws_link_handler&)>;
  using on_outcome = std::function<void(net::http_outcome)>;
  using ask_maker = std::function<std::unique_ptr<net::http_ask>(std::function<bool()> may_write, on_outcome done)>;

  /// Guards nothing.
  address_guard() = default;

  /// `through` is null for a direct dial; then `owner` may be null, too, and nothing is guarded.
  address_guard(std::shared_ptr<board> owner, const conf::exchange_config& exchange, std::shared_ptr<way> through,
                purpose use);

  [[nodiscard]] bool is_active() const noexcept { return address_ != nullptr; }

  /// Why nothing can be dialed now and until when, and how soon to ask again; none: go ahead.
  [[nodiscard]] std::optional<no_way> hindrance() const;

  [[nodiscard]] bool is_banned() const;

  /// The exchange has told of a ban in another way than by an HTTP status; 0: it did not say for how long.
  void banned(base::duration retry_after) const;

  /// The link that `make` gives, which is called at once. Its dial waits some seconds for the budget; if it may not
  /// dial, it closes with the reason and `at_home`.
  [[nodiscard]] std::unique_ptr<net::ws_link> link(timers after, const link_maker& make,
                                                   net::ws_link_handler& handler) const;

  /// The request that `make` begins, at once or within two seconds; if it may not leave, it fails with the reason as
  /// not sent. An answer that is a ban arrives as it is. An urgent one may use a reserve, but passes no ban.
  [[nodiscard]] std::unique_ptr<net::http_ask> ask(timers after, ask_maker make, std::function<bool()> may_write,
                                                   on_outcome done, std::int64_t weight = 1,
                                                   bool is_urgent = false) const;

private:
  std::shared_ptr<const guarded_address> address_;
};

} // namespace cafnode::egress
