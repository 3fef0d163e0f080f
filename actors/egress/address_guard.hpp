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
struct link_tools;

/// The one way out of an address, for every dial and HTTP request. Nothing passes during a ban, beyond the exchange's
/// limits (venues::address_rules) or beyond the operator's cap on a proxy, and a ban in an answer is recorded. Cheap to
/// copy; of one thread.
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

  /// See address_table::note_timers.
  [[nodiscard]] std::string note_timers(const std::string& key, std::int64_t weight) const;

  /// A link from this address. Its dial waits some seconds for the budget; if it may not dial, it closes with the
  /// reason and `at_home`. Where the exchange counts messages, those without a login wait for a proxy's cap too: all
  /// of them, or those before the first answer if it `logs_in`. The proxy's score hears how it does.
  [[nodiscard]] std::unique_ptr<net::ws_link> link(const link_tools& tools, net::dial_options options,
                                                   net::link_limits limits, net::ws_link_handler& handler,
                                                   bool logs_in) const;

  /// Likewise for a direct dial that `make` prepares, which is called at once.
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
