#pragma once

#include "actors/venues/bybit/encode.hpp"
#include "actors/venues/bybit/rest_client.hpp"
#include "actors/venues/rest/cancel_batches.hpp"

namespace cafnode::bybit {

/// Place, amend and cancel, on the trade lane or else by REST.
class order_requests final : public venues::rest::order_calls {
public:
  using request_id = venues::request_id;

  explicit order_requests(rest_client& rest);

  /// 0: there is no room, or `valid_until_ms` is over.
  request_id place(const venues::order_request& order);
  request_id amend(const venues::edit_request& change);
  request_id cancel(const venues::order_ref& order);

  void on_answer(const frame_head& head) { on_answer(head.request_id(), head); }

  /// Sends the cancels that were gathered for a batch. Due at once while `has_batches`.
  void send_batches();

  [[nodiscard]] bool has_batches() const noexcept { return batches_.has_unsent(); }

private:
  [[nodiscard]] std::optional<trade_request> begin(venues::endpoint kind, std::string_view instrument,
                                                   std::int64_t valid_until_ms);
  void send(venues::endpoint kind, const trade_request& head, const std::string& frame);
  void on_rest_answer(request_id id, const rest_outcome& answer);
  void on_answer(request_id id, const frame_head& head);
  void on_batch_answer(const std::vector<request_id>& ids, const frame_head& head);
  void on_error(const frame_head& head);

  rest_client& rest_;
  connection& link_;
  venues::rest::cancel_batches batches_{*this};
  bool has_told_ending_ = false;
};

} // namespace cafnode::bybit
