#pragma once

#include "runtime/net/http_server.hpp"
#include "supervisors/supervisor.hpp"

#include <memory>
#include <string>
#include <vector>

namespace cafnode::gateway {

class gateway;
struct gateway_inputs;

/// What outlives the gateway's actors. It starts them for their supervisor, and hands each request to the server that
/// runs now. So the port stays open through a restart. Of the gateway's thread, as that supervisor is.
class gateway_service : public std::enable_shared_from_this<gateway_service> {
public:
  /// How long a request waits for the server's restart, before it gets a 503.
  static constexpr std::chrono::milliseconds server_wait_max{500};

  explicit gateway_service(gateway_inputs inputs);
  gateway_service(const gateway_service&) = delete;
  gateway_service& operator=(const gateway_service&) = delete;
  ~gateway_service();

  /// Where clients reach it: "ws://127.0.0.1:7610". Before the server starts.
  void set_url(std::string url) { url_ = std::move(url); }

  /// Starts the actor that owns the sockets of strategies. Only one may run at a time.
  [[nodiscard]] caf::actor spawn_server(process::process_base& parent, std::string label);
  /// Starts the supervisor of the connections for market data and reads. `plan` has no children.
  [[nodiscard]] supervision::start_outcome start_connections(process::process_base& parent,
                                                             supervision::supervisor_plan plan);

  /// Starts the supervisor of the programs that runners offer at this node. `plan` has no children.
  [[nodiscard]] supervision::start_outcome start_programs(caf::actor_system& system, process::home* home,
                                                          supervision::supervisor_plan plan);

  /// A client's request.
  void serve(const net::http_request& request, std::shared_ptr<net::http_reply> reply);
  /// A request of the control API.
  void answer(const net::http_request& request, std::shared_ptr<net::http_reply> reply);
  /// The node is stopping: clients are sent to other nodes, and their leases go on.
  void drain();

private:
  class server;

  struct open_request {
    net::http_request request;
    std::shared_ptr<net::http_reply> reply;
    bool is_from_operator = false;
  };

  void accept(open_request open);
  void deliver(const open_request& open);
  void deliver_waiting();

  std::unique_ptr<gateway_inputs> inputs_;
  std::string url_;
  gateway* running_ = nullptr;        // the server's; null while none runs
  std::vector<open_request> waiting_; // at most one for each connection to a port
  std::uint64_t waits_ended_ = 0;
  bool is_draining_ = false;
};

} // namespace cafnode::gateway
