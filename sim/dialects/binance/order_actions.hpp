#pragma once

#include "sim/dialects/binance/api_reply.hpp"
#include "sim/dialects/binance/order_params.hpp"
#include "sim/host/delivery.hpp"

namespace cafnode::sim::binance {

/// Who asks the engine, and until when it may act.
struct order_sender {
  request_tag tag;
  std::optional<std::int64_t> deadline_ms{};
};

/// What an order request does once it has reached the engine, and what it is then answered.
class order_actions {
public:
  order_actions(host_services& host, backend& exchange)
      : host_{host}, exchange_{exchange}, options_{settings_of(host)} {}

  /// Without `wants_result`, the answer shows the order as it was before it could trade.
  [[nodiscard]] api_reply place(const order_sender& by, const order_row& row, bool wants_result);
  [[nodiscard]] api_reply modify(const order_sender& by, const order_name& named, const order_change& change);
  [[nodiscard]] api_reply cancel(const order_sender& by, const order_name& named);
  [[nodiscard]] api_reply cancel_all(const order_sender& by, const symbol_row& on, bool of_algos);
  [[nodiscard]] api_reply place_algo(const order_sender& by, const algo_row& row);
  [[nodiscard]] api_reply cancel_algo(const order_sender& by, const order_name& named);

private:
  [[nodiscard]] api_status check_new(const order_request& asked, const order_row& row);
  [[nodiscard]] api_status check_value(numeric qty, numeric price) const;
  [[nodiscard]] api_status check_change(const order& open, const order_change& change) const;
  [[nodiscard]] order* find_open(const std::string& account, const order_name& named);
  [[nodiscard]] order_row row_of(const order& known);
  [[nodiscard]] api_reply answer_with(const order_row& row) const;

  host_services& host_;
  backend& exchange_;
  const settings& options_;
};

} // namespace cafnode::sim::binance
