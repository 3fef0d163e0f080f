#pragma once

#include "sim/dialects/okx/order_gateway.hpp"

#include <string>

namespace cafnode::sim::okx {

/// Places, amends and cancels algo orders. They have no deadline, and the answer tells what the engine did.
class algo_gateway {
public:
  static constexpr std::size_t cancels_max = 10;

  algo_gateway(host_services& host, backend& exchange, access_control& access)
      : host_{host}, exchange_{exchange}, access_{access} {}

  /// The tag's method is order-algo, amend-algos or cancel-algos.
  void serve(const order_call& call);

private:
  /// The algo order's id, or why nothing was done.
  using outcome = base::result<std::string, api_status>;

  [[nodiscard]] api_status admit(const order_call& call);
  [[nodiscard]] order_answer execute(order_call call, order_answer answer);
  [[nodiscard]] outcome act(const request_tag& by, params& given);
  [[nodiscard]] outcome place(const request_tag& by, params& given, const instrument_row& on);
  [[nodiscard]] outcome amend(const request_tag& by, params& given, const algo_row& row, order& open);

  host_services& host_;
  backend& exchange_;
  access_control& access_;
};

} // namespace cafnode::sim::okx
