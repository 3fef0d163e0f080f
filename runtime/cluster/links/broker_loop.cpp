#include "runtime/cluster/links/broker_loop.hpp"

#include "runtime/process/system_config.hpp"

#include <caf/io/datagram_servant.hpp>
#include <caf/io/doorman.hpp>
#include <caf/io/scribe.hpp>
#include <caf/scheduler/abstract_coordinator.hpp>

namespace cafnode::cluster {

class broker_loop::turn final : public runnable {
public:
  explicit turn(broker_loop& loop) : loop_{loop} {}

  resume_result resume(caf::execution_unit*, std::size_t) override {
    loop_.try_run_once();
    return done;
  }

private:
  broker_loop& loop_;
};

broker_loop::~broker_loop() {
  while (!ready_.empty())
    for (auto* left : std::exchange(ready_, {}))
      caf::intrusive_ptr_release(left);
}

void broker_loop::move_to(process::home* where) {
  const std::lock_guard guard{mutex_};
  home_ = where;
  if (home_ != nullptr && !ready_.empty())
    home_->exec_later(new turn{*this});
}

bool broker_loop::has_home() {
  const std::lock_guard guard{mutex_};
  return home_ != nullptr;
}

void broker_loop::exec_later(caf::resumable* what) {
  if (const auto kind = what->subtype(); kind != caf::resumable::io_actor && kind != caf::resumable::function_object)
    return system().scheduler().enqueue(what); // an actor that the broker has woken
  const std::lock_guard guard{mutex_};
  ready_.push_back(what);
  if (home_ != nullptr && ready_.size() == 1)
    home_->exec_later(new turn{*this});
}

bool broker_loop::try_run_once() {
  running_.clear();
  {
    const std::lock_guard guard{mutex_};
    running_.swap(ready_);
  }
  for (auto* next : running_)
    if (next->resume(this, process::system_config::throughput_max) == caf::resumable::resume_later)
      exec_later(next);
    else
      caf::intrusive_ptr_release(next);
  return !running_.empty();
}

caf::io::scribe_ptr broker_loop::new_scribe(socket) {
  return nullptr;
}

caf::expected<caf::io::scribe_ptr> broker_loop::new_tcp_scribe(const std::string&, std::uint16_t) {
  return caf::sec::cannot_connect_to_node;
}

caf::io::doorman_ptr broker_loop::new_doorman(socket) {
  return nullptr;
}

caf::expected<caf::io::doorman_ptr> broker_loop::new_tcp_doorman(std::uint16_t, const char*, bool) {
  return caf::sec::cannot_open_port;
}

broker_loop::servant broker_loop::new_datagram_servant(socket) {
  return nullptr;
}

broker_loop::servant broker_loop::new_datagram_servant_for_endpoint(socket, const caf::io::network::ip_endpoint&) {
  return nullptr;
}

caf::expected<broker_loop::servant> broker_loop::new_remote_udp_endpoint(const std::string&, std::uint16_t) {
  return caf::sec::cannot_connect_to_node;
}

caf::expected<broker_loop::servant> broker_loop::new_local_udp_endpoint(std::uint16_t, const char*, bool) {
  return caf::sec::cannot_open_port;
}

} // namespace cafnode::cluster
