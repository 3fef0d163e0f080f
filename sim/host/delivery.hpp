#pragma once

#include "sim/host/host_services.hpp"

#include <chrono>
#include <functional>
#include <optional>
#include <string>

namespace cafnode::sim {

/// One request, as faults choose it.
struct request_tag {
  std::uint64_t connection = 0; // the line that it came on, also over HTTP
  std::string account;
  std::string method;    // as a fault's `method` names it
  bool is_order = false; // places, edits or cancels
  bool over_http = false;
  bool lists_instruments = false;
};

/// Uses one strike of the first fault of `type` that hits the request, if its `method` is this one or "any". A fault
/// without a `method` is for order requests.
std::optional<fault_spec> strike_request(host_services& host, fault_type type, const request_tag& request);

/// Sends one frame to one session. Faults: mute, delay.
void deliver(host_services& host, client& to, frame_text frame, bool flush_now = true);

/// Sends an account's own event. Faults: lose_events, duplicate_events, delay_events, reorder_events, and the above.
void deliver_event(host_services& host, client& to, std::string_view account, const frame_text& frame);

/// Has `send` answer the request, if its line is still there. Faults: late_instruments, drop_acks,
/// duplicate_replies; setting shuffle_ms.
void deliver_reply(host_services& host, const request_tag& request, const std::function<void(client&)>& send);

/// Draws whether the events of an order request leave before its reply: setting events_before_reply_percent.
[[nodiscard]] bool events_go_first(host_services& host);

/// The steps of an order request that the gateway has checked and accepted. Each is called at most once.
struct order_steps {
  std::function<void()> execute;        // in the engine, at the time of the call; publishes the events
  std::function<void()> answer_taken;   // through `deliver_reply`
  std::function<void()> answer_unknown; // the venue's timeout or internal error
  std::function<void()> fail_late{};    // of an edit, in place of `execute`: the engine refuses what was taken
};

/// Takes an order request from the gateway to the engine, for venues that answer "taken" and no more. Faults:
/// hold_orders, execute_late, unknown_outcome, fail_edits; setting events_before_reply_percent.
void pass_to_engine(host_services& host, const request_tag& request, order_steps steps);

/// Serves a query. `read` is given how stale its view is to be (for `order_store::set_query_lag`), and returns what
/// sends the answer. Faults: query_lag, delay_queries, and those of `deliver_reply`.
using query_reader = std::function<std::function<void(client&)>(std::chrono::milliseconds lag)>;
void serve_query(host_services& host, const request_tag& request, query_reader read);

/// An order request as it arrived, before any check but the login.
struct order_request_record {
  std::string_view op; // place, edit, cancel or cancel_all
  std::string instrument{};
  std::string label{};
  std::string order_id{};
  std::optional<std::int64_t> deadline_ms{}; // Unix time after which the exchange is to refuse it
  std::string tag{};                         // of a cancel timer
};

/// Logs `order_requested`, where requests are logged. Empty fields are left out. To be called from within
/// `dialect::on_message` or `on_call`: `message` counts the texts of the connection.
void note_order_request(host_services& host, const request_tag& request, const order_request_record& asked);

} // namespace cafnode::sim
