#pragma once

#include "sim/dialects/bybit/access_control.hpp"
#include "sim/dialects/bybit/backend.hpp"
#include "sim/dialects/common/order_pipeline.hpp"

#include <functional>
#include <memory>

namespace cafnode::sim::bybit {

/// An order request of a known account, over REST or the trade socket. The tag's method is order.create, order.amend,
/// order.cancel, order.cancel-batch or order.cancel-all.
struct order_call {
  request_tag tag;
  params given;
  std::int64_t timestamp_ms = 0;
  std::int64_t window_ms = default_window_ms;
  std::function<void(client&, const admission&, const std::string& result)> answer;
};

/// Checks order requests and answers "taken". The engine acts later, and only the streams tell how it went.
class order_gateway {
public:
  order_gateway(host_services& host, backend& exchange, access_control& access);

  void serve(client& from, order_call call);

private:
  using pipeline = order_pipeline<order_row>;

  /// What the gateway has decided: a refusal, or the answer and the engine's work.
  struct decision {
    status outcome{};
    std::string result = "{}";
    std::function<void()> execute{};
    std::function<void()> fail_late{};
  };

  /// The order that an amend or a cancel names.
  struct target {
    order_row row;
    std::weak_ptr<pipeline::in_flight> under_way{};
  };

  void serve_batch(client& from, const order_call& call);
  [[nodiscard]] decision decide(order_call& call);
  [[nodiscard]] decision create(order_call& call);
  [[nodiscard]] decision amend(order_call& call, const target& named);
  [[nodiscard]] decision cancel(const order_call& call, const target& named);
  [[nodiscard]] decision cancel_all(order_call& call);
  [[nodiscard]] status check_new(const order_request& asked, const order_row& row);
  [[nodiscard]] base::result<target, status> find_target(order_call& call);
  [[nodiscard]] bool is_label_used(const std::string& account, const std::string& label);

  [[nodiscard]] order* in_engine(const order_row& row) {
    return exchange_.core().orders().find(row.id, row.on->number);
  }

  void pass_on(const order_call& call, const admission& admitted, decision decided);
  void arrive(const order_request& asked, const order_row& row);
  void amend_now(const request_tag& by, const order_row& row, edit_request asked);
  void push_unchanged(const std::string& account, const order_row& row, std::string_view reason);

  host_services& host_;
  backend& exchange_;
  access_control& access_;
  const settings& options_;
  pipeline pipeline_;
};

} // namespace cafnode::sim::bybit
