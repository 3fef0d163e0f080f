#pragma once

#include "gateway/shadow/shadow_call.hpp"

#include <set>

namespace cafnode::gateway::deribit_orders {

// Orders. Deribit has no state "in doubt", and a bot takes an error for final, so a response waits until the ledger
// knows what has happened.

using orders::order_status;
using orders::order_view;
using shadow_responder = std::function<void(const rpc_reply&)>;

inline constexpr std::chrono::seconds answer_patience{8}; // ccxt waits for 10 s
inline constexpr std::chrono::seconds socket_patience{60};

/// A request for one order, from its outcome to its response.
struct order_response {
  gateway_context* context = nullptr;
  shadow_responder respond;
  std::string pool;
  std::string key;
  std::string keyed_id;
  bool is_on_socket = false;
  base::time_point asked{};
  std::set<std::string> earlier_trades{}; // of the order, before the request
  bool is_bare = false;                   // the order alone, as for a cancel

  [[nodiscard]] std::optional<order_view> order() const {
    context->early.refresh(context->loop.now());
    return context->early.newest(context->early.order_id_of(keyed_id), context->names.find_order(pool, keyed_id));
  }

  void take(const session::order_outcome& outcome) const {
    context->early.refresh(context->loop.now());
    if (outcome.view)
      context->early.take(*outcome.view, context->loop.now());
  }

  [[nodiscard]] std::vector<orders::shared_event> fills_of(const order_view& view) const {
    const auto stream = view.filled.is_zero() ? nullptr : context->stream();
    auto fills = stream ? stream->fills(key) : std::vector<orders::shared_event>{};
    std::erase_if(fills, [&view](const auto& each) { return each->order.order_id != view.order_id; });
    context->early.add_fills(view.order_id, fills);
    return fills;
  }

  void succeed(const order_view& view) const {
    json_writer out;
    if (is_bare) {
      write_deribit_order(out, view, deribit_average(*context, view));
      return respond(std::move(out).take());
    }
    write_deribit_order(out.open_object().key("order"), view, deribit_average(*context, view));
    out.key("trades").open_array();
    for (const auto& each : fills_of(view))
      if (!earlier_trades.contains(each->fill->what.trade_id))
        write_deribit_trade(out, *each);
    respond(std::move(out.close_array().close_object()).take());
  }

  /// Calls `then` with the order once it is as `holds` wants it, or with what is known when the time is up.
  void await(std::function<bool(const order_view&)> holds, base::duration patience,
             std::function<void(const order_response&, const std::optional<order_view>&)> then) const {
    context->waits.add(
        keyed_id,
        [self = *this, holds = std::move(holds)] {
          const auto view = self.order();
          return view && holds(*view);
        },
        asked + patience, [self = *this, then = std::move(then)](bool) { then(self, self.order()); });
  }

  [[nodiscard]] base::duration patience() const { return is_on_socket ? socket_patience : answer_patience; }

  void fail_unknown(const std::string& why) const {
    respond(base::failure{deribit_error(deribit_code::temporarily_unavailable,
                                        "it is not known yet what has become of this request: " + why)});
  }
};

[[nodiscard]] order_response response_to(const shadow_call& call, std::string pool, std::string keyed_id);

/// Whether the ledger has all that the exchange's response has said.
[[nodiscard]] bool has_caught_up(const order_view& view, const session::order_outcome& outcome);

/// Refuses a parameter unless it says what happens anyway.
void allow_only(params& in, std::string_view name, bool usual);

[[nodiscard]] std::optional<numeric> read_amount(shadow_call& call, const std::string& instrument);

/// The parameter `trigger`.
[[nodiscard]] std::optional<venues::price_source> read_price_source(params& in);

/// True: the request may have waited through a stall of this node, and the call is answered.
[[nodiscard]] bool is_stale(const shadow_call& call);

} // namespace cafnode::gateway::deribit_orders
