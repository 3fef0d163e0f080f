#pragma once

#include "sim/dialects/binance/order_actions.hpp"
#include "sim/dialects/common/order_pipeline.hpp"

namespace cafnode::sim::binance {

/// An order request of a known account that is within its window and its limits. The tag's method is order.place,
/// order.modify, order.cancel, order.cancel-batch or order.cancel-all; or algoOrder.place, .cancel or .cancel-all.
struct order_call {
  request_tag tag;
  request_params given;
  std::int64_t deadline_ms = 0;
  reply_sender answer;
};

/// Reads order requests and passes them to the engine. The answer waits for the engine, unless a fault hides it.
class order_gateway {
public:
  /// `publish` sends the events that the engine has caused.
  order_gateway(host_services& host, backend& exchange, std::function<void()> publish)
      : host_{host},
        exchange_{exchange},
        actions_{host, exchange},
        pipeline_{host, settings_of(host).engine_delay_ms, std::move(publish)} {}

  void serve(order_call call);

private:
  using pipeline = order_pipeline<order_row>;
  using outcome_sink = std::function<void(const api_reply&)>;

  /// The engine's work, which gives its outcome to `done`. Empty after a mistake in the parameters.
  [[nodiscard]] std::function<void()> prepare(order_call& call, const outcome_sink& done);
  [[nodiscard]] std::function<void()> prepare_place(order_call& call, const order_sender& by, const outcome_sink& done);
  [[nodiscard]] std::function<void()> prepare_batch(order_call& call, const order_sender& by, const outcome_sink& done);
  [[nodiscard]] std::function<void()> prepare_algo(order_call& call, const outcome_sink& done);
  [[nodiscard]] std::weak_ptr<pipeline::in_flight> under_way(order_call& call, const order_name& named);
  [[nodiscard]] api_status unknown_outcome(const request_tag& tag);

  host_services& host_;
  backend& exchange_;
  order_actions actions_;
  pipeline pipeline_;
};

} // namespace cafnode::sim::binance
