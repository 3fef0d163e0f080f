#pragma once

#include "sim/dialects/common/order_pipeline.hpp"
#include "sim/dialects/okx/access_control.hpp"

namespace cafnode::sim::okx {

/// The answer to an order request, the same over REST and on a socket.
struct order_answer {
  api_status outcome{}; // 1: every order was refused, 2: some were
  std::string rows{};
  std::int64_t in_us = 0;
  int cause = 0; // the code that the HTTP status follows

  /// Sets `outcome`.
  void count_refusals(std::size_t refused, std::size_t orders);

  /// The members `code`, `msg`, `data`, `inTime` and `outTime`.
  [[nodiscard]] std::string members(const host_services& host) const;
};

/// An order request of a known account. The tag's method is order, amend-order or cancel-order, also for a batch.
struct order_call {
  static constexpr std::size_t batch_max = 20;

  request_tag tag;
  std::vector<params> orders;
  std::optional<std::int64_t> deadline_ms; // expTime
  std::function<void(client&, const order_answer&)> answer;
};

/// The objects of a list of 1 to `count_max`; empty if it is anything else.
[[nodiscard]] std::vector<params> read_objects(const boost::json::value* list, std::size_t count_max);

/// Checks order requests and answers "taken". The engine acts later, and only the orders channel tells how it went.
class order_gateway {
public:
  order_gateway(host_services& host, backend& exchange, access_control& access);

  void serve(order_call call);

private:
  using pipeline = order_pipeline<order_row>;

  /// What the gateway has decided of one order: a refusal, or its ids and the engine's work.
  struct decision {
    api_status outcome{};
    std::string id{};
    std::string label{};
    std::function<void()> execute{};
    std::function<void()> fail_late{};
  };

  /// The order that an amend or a cancel names.
  struct target {
    order_row row;
    std::weak_ptr<pipeline::in_flight> under_way{};
  };

  /// An amend that was taken. The engine's work owns it.
  struct amendment {
    request_tag by;
    order_row row;
    edit_request asked{};
    std::string request_id{};
    bool cancels_on_failure = false;
  };

  void note_request(const order_call& call, const params& given);
  [[nodiscard]] decision decide(const order_call& call, params& given);
  [[nodiscard]] decision place(const order_call& call, params& given, const instrument_row& on);
  [[nodiscard]] decision amend(const order_call& call, params& given, const target& named);
  [[nodiscard]] check_result check_new(const order_request& asked, const order_row& row);
  [[nodiscard]] std::optional<target> find_target(const order_call& call, params& given, const instrument_row& on);
  [[nodiscard]] std::int64_t amends_under_way(const order_row& row);
  [[nodiscard]] order_answer answer_of(const order_call& call, const std::vector<decision>& decided) const;
  [[nodiscard]] order_answer unknown_answer(const order_call& call);
  [[nodiscard]] std::function<void()> sender_of(const order_call& call, order_answer answer);
  void cancel_now(const request_tag& by, const order_row& row);
  void amend_now(const amendment& taken);
  void fail_amend(const amendment& taken, const api_status& why);

  host_services& host_;
  backend& exchange_;
  access_control& access_;
  const settings& options_;
  pipeline pipeline_;
  std::vector<std::weak_ptr<const amendment>> amends_;
};

} // namespace cafnode::sim::okx
