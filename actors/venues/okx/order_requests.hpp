#pragma once

#include "actors/venues/okx/cancel_timer.hpp"
#include "actors/venues/okx/decode_frame.hpp"
#include "actors/venues/okx/instrument_codes.hpp"
#include "actors/venues/rest/cancel_batches.hpp"

#include <deque>
#include <string>
#include <unordered_map>

namespace cafnode::okx {

/// Place, amend and cancel on the private lane, or by REST. A request is held back for a short while if its
/// instrument's code is being asked for, and a new order also until the cancel timer is set. What lowers risk goes by
/// REST if its code is missing, since REST takes the instrument's name.
class order_requests {
public:
  using request_id = venues::request_id;

  static constexpr std::size_t edits_max = 4096;

  order_requests(rest_client& rest, instrument_codes& codes, cancel_timer& timer);

  /// 0: there is no room, or `valid_until_ms` is over.
  request_id place(const venues::order_request& order);
  request_id amend(const venues::edit_request& change);
  request_id cancel(const venues::order_ref& order);

  /// An answer, or an error that names a request.
  void on_answer(const decoded_frame& frame) { on_answer(number_in(frame.head.request), frame); }

  /// Tells the failure of an edit that was taken, once, and only of the order's latest one. True: the row confirms that
  /// edit.
  [[nodiscard]] bool on_update(const order_row& row);

  /// Sends what need not be held back any more, and refuses what was for too long.
  void release();

  /// True if a request ran into its deadline.
  bool tick();
  [[nodiscard]] std::optional<base::time_point> next_due() const;

  /// Fails all that have no answer yet; what was never sent is told as that.
  void abandon();

  [[nodiscard]] venues::rest::order_calls& calls() noexcept { return calls_; }

  [[nodiscard]] const venues::rest::order_calls& calls() const noexcept { return calls_; }

private:
  struct operation {
    request_id id = 0;
    venues::endpoint kind = venues::endpoint_place;
    std::string instrument, label, arguments;
    std::int64_t valid_until_ms = 0;
    bool lowers_risk = true;
    bool needs_timer = false;
    std::optional<base::time_point> held_until{};
  };

  request_id submit(operation what);

  /// False: it has to wait.
  bool settle(const operation& what);
  void send_by_rest(request_id id, venues::endpoint kind, std::string body, std::int64_t valid_until_ms);
  void on_answer(request_id id, const decoded_frame& frame);
  void refuse(request_id id, venues::disposition how, venues::refusal_reason why, std::string text);
  /// `result` is null if the answer has none for this request. In a batch, only its own code counts.
  void on_result(request_id id, const frame_head& head, const result_row* result, bool is_of_batch = false);
  void on_failure(const venues::rest::order_calls::taken& request, venues::request_failed failure);

  rest_client& rest_;
  connection& link_;
  instrument_codes& codes_;
  cancel_timer& timer_;
  venues::rest::order_calls calls_;
  venues::rest::cancel_batches batches_{calls_};
  std::deque<operation> held_;                         // each has its place in `calls_`
  std::unordered_map<std::string, std::string> edits_; // the `reqId` by label, until its result has come
};

} // namespace cafnode::okx
