#pragma once

#include "runtime/process/home.hpp"

#include <caf/io/network/multiplexer.hpp>

#include <atomic>
#include <cstdint>
#include <mutex>
#include <vector>

namespace cafnode::cluster {

/// Runs CAF's broker on a home, real or virtual, in place of CAF's own thread and its sockets: a process of that home
/// talks to another node without a thread hop. Without a home, what there is to do waits.
class broker_loop final : public caf::io::network::multiplexer {
public:
  using multiplexer::multiplexer;
  ~broker_loop() override;

  /// Null: the home runs nothing any more, and is about to go. Any thread.
  void move_to(process::home* where);

  [[nodiscard]] bool has_home();

  std::atomic<std::int64_t> last_line{0};
  std::atomic<std::uint64_t> too_long{0}; // messages that were not sent for that

  // -- what CAF calls -------------------------------------------------------------------------------------------------

  void exec_later(caf::resumable* what) override;
  bool try_run_once() override;

private:
  class turn;

  template<class Made>
  using maybe = caf::expected<Made>;
  using socket = caf::io::network::native_socket;
  using servant = caf::io::datagram_servant_ptr;

  // Nothing of CAF opens a socket, or has a thread.
  caf::io::scribe_ptr new_scribe(socket) override;
  maybe<caf::io::scribe_ptr> new_tcp_scribe(const std::string&, std::uint16_t) override;
  caf::io::doorman_ptr new_doorman(socket) override;
  maybe<caf::io::doorman_ptr> new_tcp_doorman(std::uint16_t, const char*, bool) override;
  servant new_datagram_servant(socket) override;
  servant new_datagram_servant_for_endpoint(socket, const caf::io::network::ip_endpoint&) override;
  maybe<servant> new_remote_udp_endpoint(const std::string&, std::uint16_t) override;
  maybe<servant> new_local_udp_endpoint(std::uint16_t, const char*, bool) override;

  supervisor_ptr make_supervisor() override { return nullptr; }

  void run_once() override { try_run_once(); }

  void run() override {}

  std::vector<caf::resumable*> running_;
  std::mutex mutex_; // of what follows
  process::home* home_ = nullptr;
  std::vector<caf::resumable*> ready_; // while there are any, the home has a turn of ours
};

} // namespace cafnode::cluster
