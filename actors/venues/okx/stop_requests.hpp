#pragma once

#include "actors/venues/okx/rest_client.hpp"
#include "actors/venues/rest/order_calls.hpp"

#include <functional>
#include <string>

namespace cafnode::okx {

/// Places, amends and cancels stops, which OKX takes by REST only. They have no tag, so no cancel timer takes them.
/// Their news would need a third socket: each answer is turned into a report instead.
class stop_requests {
public:
  using request_id = venues::request_id;

  stop_requests(rest_client& rest, venues::rest::order_calls& calls) : rest_{rest}, link_{rest.link()}, calls_{calls} {}

  /// 0: there is no room, or `valid_until_ms` is over.
  request_id place(const venues::order_request& stop);
  request_id amend(const venues::edit_request& change);
  request_id cancel(const venues::order_ref& stop);

private:
  /// `on_success` gets the stop's id.
  void post(venues::rest::call what, std::function<void(std::string)> on_success);
  void tell_waiting(request_id id, venues::order_report stop);
  void tell_cancelled(request_id id, const std::string& stop_id, const std::string& label);

  rest_client& rest_;
  connection& link_;
  venues::rest::order_calls& calls_;
};

} // namespace cafnode::okx
