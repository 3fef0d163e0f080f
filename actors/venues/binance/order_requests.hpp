#pragma once

#include "actors/venues/binance/countdown.hpp"
#include "actors/venues/binance/decode_answer.hpp"
#include "actors/venues/binance/encode.hpp"
#include "actors/venues/binance/socket_weight.hpp"
#include "actors/venues/rest/cancel_batches.hpp"

#include <map>
#include <vector>

namespace cafnode::binance {

/// The requests for orders on the trade lane, from their frame to their one outcome. None is signed or sent twice.
class order_requests {
public:
  using request_id = venues::request_id;

  explicit order_requests(rest_client& rest);

  /// 0: there is no room, or `valid_until_ms` is over. An order waits for the countdown of its symbol, if there is one.
  request_id place(const venues::order_request& order);
  request_id modify(const venues::edit_request& change);
  /// When the socket's weight is spent, cancels go in batches by REST.
  request_id cancel(const venues::order_ref& order);

  /// From the answer to a request of the trade lane that was sent at that time.
  void heard_weight(limit_use told, base::time_point sent_at);

  /// See venues::machine.
  [[nodiscard]] std::string why_no_orders(base::time_point now) const;

  void on_answer(const answer_frame& answer, reader& in);

  void take_deadlines() { calls_.take_deadlines(); }

  /// True if a request ran into its deadline.
  bool tick();
  [[nodiscard]] std::optional<base::time_point> next_due() const;

  /// Fails all that have no answer yet.
  void abandon();

  [[nodiscard]] std::size_t pending() const noexcept { return calls_.pending(); }

  [[nodiscard]] const venues::traffic& traffic() const noexcept { return calls_.traffic(); }

private:
  struct waiting_order {
    request_id id = 0;
    venues::order_request order;
    base::time_point due{};
  };

  struct sent_edit {
    venues::edit_request change;
    base::time_point due{};
    bool changed_nothing = false; // so the order is being asked for, to answer with
  };

  [[nodiscard]] std::string frame_of(request_id id, std::string_view method, parameters all,
                                     std::int64_t valid_until_ms) const;
  void send(request_id id, std::string_view method, parameters all, std::int64_t valid_until_ms);
  void not_sent(request_id id, std::string why, venues::refusal_reason reason = venues::refusal_reason::none);
  bool refuse_if_held(request_id id);
  void release(const std::string& symbol, const std::optional<venues::request_failed>& failure);
  void cancel_stop(request_id id, const venues::order_ref& stop);
  /// `result` is null with a failure.
  void tell_stop_outcome(request_id id, venues::endpoint kind, std::optional<venues::request_failed> failure,
                         reader* result);
  void send_batches();
  void on_batch_answer(request_id first, const rest_outcome& answer);
  bool ask_if_unchanged(const answer_frame& answer);
  void tell_result(request_id id, venues::endpoint kind, bool may_cancel, reader& in,
                   std::optional<base::time_point> sent_at = {});
  void check_clock(std::int64_t placed_ms, base::time_point sent_at);
  void tell_order_counts(const answer_frame& answer, const venues::rest::order_calls::taken& request);

  rest_client& rest_;
  connection& link_;
  venues::rest::order_calls calls_;
  venues::rest::cancel_batches batches_{calls_};
  socket_weight weight_;
  countdown countdown_;
  std::vector<waiting_order> waiting_; // for a countdown; each is one of `calls_`
  std::map<request_id, sent_edit> edits_;
  std::map<request_id, std::string> stops_; // the labels of those of `calls_` that are for stops
  base::time_point clock_checked_until_{};
};

} // namespace cafnode::binance
