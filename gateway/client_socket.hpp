#pragma once

#include "actors/orders/order_stream.hpp"
#include "gateway/gateway_context.hpp"
#include "gateway/rpc/json.hpp"
#include "runtime/base/token_bucket.hpp"
#include "runtime/net/ws_session.hpp"

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>

namespace cafnode::gateway {

class client_outlet;

/// The codes with which the gateway closes a socket.
enum class close_code : std::uint16_t {
  normal = 1000,
  policy = 1008,    // it floods, keeps sending what is no request, or does not log in
  restart = 1012,   // the node is stopping, or its gateway restarts
  elsewhere = 1013, // this node cannot serve it now
  heartbeat = 4000,
  revoked = 4001,
};

/// Messages that are sent between the events of orders, each after all the events that it includes. Empty: none.
struct side_notices {
  std::function<std::string()> peek{}; // the next one, as of now; an empty text if there is none
  std::function<void()> pop{};         // that one is sent
};

/// What every client's WebSocket has, whichever API it speaks: a login, subscriptions, and the limits that keep it from
/// costing others anything.
class client_socket : public net::ws_session_handler, public std::enable_shared_from_this<client_socket> {
public:
  static constexpr std::size_t subscriptions_max = 12'000;
  static constexpr std::size_t open_requests_max = 1'024;                    // cancels do not count
  static constexpr base::token_bucket_config logged_in_rate{20'000, 20'000}; // of requests, by their costs
  static constexpr base::token_bucket_config anonymous_rate{2'000, 200};
  static constexpr base::token_bucket_config fault_rate{100, 10}; // of malformed requests and failed logins

  explicit client_socket(std::shared_ptr<gateway_context> context);

  void on_open(const std::shared_ptr<net::ws_session>& session) override;
  void on_drained() override;
  void on_closed() override;
  /// Every few milliseconds, and when the rules have changed.
  virtual void tick();

  void send(std::string text);
  /// False: its client is behind, and news that can be merged should wait.
  [[nodiscard]] bool has_room() const;
  void close(close_code code, std::string reason);
  /// Frees its place at once.
  void drop();
  [[nodiscard]] bool is_open() const;

  /// Whether this node has closed it so that its client goes to another. That is no disconnect of the strategy.
  [[nodiscard]] bool was_sent_away() const noexcept { return was_sent_away_; }

  /// False: it floods, and is closed.
  bool spend(std::int64_t cost);
  /// After the response to a malformed request or a failed login.
  void count_fault();
  /// Null: too many are open. The request with these parameters is open while this is held.
  [[nodiscard]] std::shared_ptr<void> open_request(std::span<const param> given);

  void log_in(const risk::strategy_key& key);
  /// Another node, which is logged in without a key.
  void trust();

  [[nodiscard]] const std::optional<risk::strategy_key>& key() const noexcept { return key_; }

  [[nodiscard]] bool is_anonymous() const noexcept { return !key_ && !is_trusted_; }

  /// A strategy's second login, until its lease is held here. It gives up its place if the node runs out of sockets.
  void set_standby(bool is_standby) noexcept { is_standby_ = is_standby; }

  [[nodiscard]] bool is_standby() const noexcept { return is_standby_; }

  [[nodiscard]] gateway_context& context() const noexcept { return *context_; }

  /// Whether the request that was just read may have waited through a stall of this node.
  [[nodiscard]] bool is_request_stale() const {
    return context_->stalls.may_have_waited(opened_, context_->loop.now());
  }

  /// Likewise through a pause that is long enough for a client with a second login to leave.
  [[nodiscard]] bool may_be_left() const { return context_->stalls.may_be_left(opened_, context_->loop.now()); }

  [[nodiscard]] base::duration age() const { return context_->loop.now() - opened_; }

  /// Whether there is a place for that subscription. If all are taken, those end of which the client has been told that
  /// the exchange has no such channel.
  [[nodiscard]] bool make_place_for(const std::string& name);
  /// Replaces the subscription of that name. `next` gives a message whenever there is room for one. False: too many.
  /// If it takes them from a `reader`, it is only asked while that has news.
  bool subscribe(const std::string& name, std::function<std::optional<std::string>()> next,
                 std::shared_ptr<topic_reader> reader = nullptr);
  /// The same for the events of the key's orders after that number of that stream. `render` may give an empty text. If
  /// events are lost before they are sent, the socket is closed. Early events have the number 0.
  bool follow_orders(const std::string& name, std::uint64_t stream, std::uint64_t after,
                     std::function<std::string(const orders::order_event&)> render, side_notices notices = {},
                     bool with_early = false);
  /// False: there is none.
  bool unsubscribe(const std::string& name);

  [[nodiscard]] const std::set<std::string>& subscriptions() const noexcept { return subscriptions_; }

private:
  bool add_feed(const std::string& name, std::unique_ptr<control::feed> from);

  std::shared_ptr<gateway_context> context_;
  std::shared_ptr<client_outlet> outlet_;
  std::weak_ptr<net::ws_session> session_;
  control::subscription_hub::client_id client_ = 0;
  base::time_point opened_;
  base::token_bucket requests_;
  base::token_bucket faults_;
  std::optional<risk::strategy_key> key_;
  bool is_trusted_ = false;
  bool is_standby_ = false;
  bool was_sent_away_ = false;
  std::shared_ptr<void> open_requests_ = std::make_shared<int>(); // one more owner for each
  std::set<std::string> subscriptions_;
  std::map<std::string, std::weak_ptr<topic_reader>> readers_; // of those subscriptions that have one
};

} // namespace cafnode::gateway
