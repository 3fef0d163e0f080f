#pragma once

#include "gateway/rpc/request.hpp"

#include <memory>
#include <string>
#include <vector>

namespace cafnode::gateway {

class client_socket;

/// The responses to a batch. They are sent as one array, in the order of the requests.
struct batch_responses {
  std::vector<std::string> texts; // empty for a notification
  std::size_t missing = 0;
};

/// Where the response to one request goes. It or a copy is called once, now or later, on the gateway's thread.
struct rpc_responder {
  void operator()(const rpc_reply& reply) const;

  std::weak_ptr<client_socket> socket;
  std::shared_ptr<batch_responses> batch{}; // null: the request came alone
  std::size_t place = 0;                    // in that batch
  std::string id{};                         // JSON; empty: a notification, which gets no response
  std::shared_ptr<void> open{};             // of client_socket::open_request
  bool is_long_list = false;                // its result is refused if the sockets' backlogs have no room for it
};

} // namespace cafnode::gateway
