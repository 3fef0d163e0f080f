#pragma once

#include "gateway/client_socket.hpp"
#include "gateway/method_access.hpp"
#include "gateway/shadow/shadow_json.hpp"

#include <functional>
#include <memory>
#include <span>
#include <string>

namespace cafnode::gateway {

inline constexpr const char* needs_native_api =
    "Deribit's API cannot tell one copy of a bot from another: an exclusive key needs the native API at /v1";

/// What a socket of Deribit's API has beside a login.
struct shadow_state {
  std::string scope = "connection";
  bool cancels_on_disconnect = false;
  std::chrono::seconds heartbeat{}; // zero: none
  base::time_point heartbeat_due{};
  bool awaits_test = false;
  std::vector<std::weak_ptr<const topic_reader>> books;
  std::vector<std::pair<std::string, std::weak_ptr<const topic_reader>>> unproven; // channels without any data yet

  /// The session whose lease ends with the sockets that cancel on disconnect.
  [[nodiscard]] std::string socket_session() const { return "deribit/" + scope; }
};

/// One request in Deribit's API, over HTTP or a socket, on its way through a method.
struct shadow_call {
  gateway_context& context;
  std::string_view method;
  const json& given;
  params& in;
  std::optional<risk::strategy_key> key;         // none: nobody has logged in
  std::shared_ptr<client_socket> socket;         // null: over HTTP
  std::shared_ptr<shadow_state> state;           // likewise
  std::function<void(const rpc_reply&)> respond; // once, now or later

  /// After all parameters are read. True: one is wrong, and the call is answered. A parameter that nobody has read is
  /// wrong only if the method `changes_orders`.
  [[nodiscard]] bool is_faulty(bool changes_orders = false) const;

  void fail(deribit_code code, std::string_view reason = {}) const {
    respond(base::failure{deribit_error(code, reason)});
  }

  /// The key's first pool at Deribit.
  [[nodiscard]] std::optional<trading_pool> find_pool() const;
  /// The same; none: the call is answered.
  [[nodiscard]] std::optional<trading_pool> pool() const;
  /// That pool's exchange, or the node's first at Deribit; empty: there is none.
  [[nodiscard]] std::string exchange() const;
  /// True: all exchanges of the node are at other venues, and the call is answered.
  [[nodiscard]] bool lacks_exchange() const;
};

struct shadow_method {
  std::string_view name;
  method_access access;
  void (*run)(shadow_call&);
  std::int64_t cost = 1;
  bool needs_socket = false;
};

[[nodiscard]] std::span<const shadow_method> shadow_session_methods();
[[nodiscard]] std::span<const shadow_method> shadow_order_methods();
[[nodiscard]] std::span<const shadow_method> shadow_query_methods();
[[nodiscard]] std::span<const shadow_method> shadow_channel_methods();
/// Null: that is no read that may be passed on to the exchange.
[[nodiscard]] const shadow_method* find_passed_read(std::string_view name);

/// For credentials that do not open a key. A node that may not know the key yet asks for a retry instead.
[[nodiscard]] rpc_error refuse_login(gateway_context& context, deribit_code code, const login_fault& fault);

/// A sign of life of a key's bot: keeps the lease of its orders. `done` gets that lease, or 0 if the key needs none.
void touch_key(gateway_context& context, const risk::strategy_key& key, order_entry::on_lease done = {});
/// The same for the sockets that cancel on disconnect.
void touch_socket(gateway_context& context, const risk::strategy_key& key, const shadow_state& state,
                  order_entry::on_lease done = {});

/// Whether a bot is told of this pool's orders before the log has them. Only at the home: another node would not know
/// the order in the bot's next request.
[[nodiscard]] bool tells_early(gateway_context& context, const std::string& pool);
/// The order as a bot may have been told of it, which can be ahead of the log.
[[nodiscard]] std::optional<orders::order_view> newest_order(gateway_context& context, std::string_view order_id);
/// Likewise the orders of a scope that are not over. With a label it may leave out those that have another.
[[nodiscard]] std::vector<orders::order_view> newest_live_orders(gateway_context& context,
                                                                 const orders::stream_scope& scope,
                                                                 const std::optional<std::string>& label);

/// "future", "option" and so on.
[[nodiscard]] std::string_view kind_of_name(std::string_view instrument);

/// The order's average price as Deribit reckons it: that of an inverse future is the harmonic mean of its fills.
[[nodiscard]] numeric deribit_average(const gateway_context& context, const orders::order_view& order);

/// Which orders a channel or a query means.
struct order_selection {
  std::string instrument{}; // these three: empty for any
  std::string currency{};
  std::string kind{};
  std::optional<std::string> label{};
  std::vector<std::string> currencies{}; // one of these; empty: any
  std::string pair{};                    // as in BTC_USD
  std::string type{};                    // "limit", "trigger_all", or how the type of a waiting stop begins; empty: any

  [[nodiscard]] bool matches(const orders::order_view& order) const;
};

/// By the method's name: `instrument_name`, `currency`, `kind`, `type` and `label`, where it has them.
[[nodiscard]] order_selection read_selection(const shadow_call& call);

/// Whether a bot knows of this order: the exchange has confirmed it, or the bot was told that it is open.
[[nodiscard]] inline bool is_shown(const orders::order_view& order) noexcept {
  return order.status != orders::order_status::pending || order.is_in_doubt;
}

} // namespace cafnode::gateway
