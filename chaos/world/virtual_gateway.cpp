#include "chaos/world/virtual_gateway.hpp"

#include "apps/assembly/gateway_parts.hpp"
#include "gateway/gateway_service.hpp"
#include "runtime/base/rng.hpp"

#include <fmt/format.h>

#include <map>
#include <utility>

namespace cafnode::chaos {

namespace {

/// Answers a client's handshake.
class handshake_reply final : public net::http_reply {
public:
  explicit handshake_reply(std::shared_ptr<memory_socket> socket) : socket_{std::move(socket)} {}

  void send(net::http_response response) override { socket_->refuse(fmt::format("HTTP {}", response.status)); }

  std::shared_ptr<net::http_stream> stream(int status, std::string) override {
    send({status, {}, {}});
    return nullptr;
  }

  void upgrade(net::ws_upgrade how) override { socket_->accept(std::move(how.handler)); }

private:
  std::shared_ptr<memory_socket> socket_;
};

net::http_request handshake() {
  net::http_request request;
  request.method = "GET";
  request.path = request.target = "/v1";
  request.headers = {{"upgrade", "websocket"},
                     {"connection", "Upgrade"},
                     {"sec-websocket-version", "13"},
                     {"sec-websocket-key", "dGhlIHNhbXBsZSBub25jZQ=="}};
  return request;
}

} // namespace

/// The agenda outlives the process, and what a task holds must not: so the agenda only has its number.
class virtual_gateway::task_table : public std::enable_shared_from_this<task_table> {
public:
  explicit task_table(sim::agenda& io) : io_{io} {}

  void post(base::duration delay, std::function<void()> work) {
    if (is_shut_)
      return;
    waiting_.emplace(++last_, std::move(work));
    io_.at(io_.now().steady + delay, [self = shared_from_this(), number = last_] {
      if (const auto task = self->waiting_.extract(number))
        task.mapped()();
    });
  }

  void shut() {
    is_shut_ = true;
    std::exchange(waiting_, {}).clear();
  }

private:
  sim::agenda& io_;
  std::map<std::uint64_t, std::function<void()>> waiting_;
  std::uint64_t last_ = 0;
  bool is_shut_ = false;
};

virtual_gateway::virtual_gateway(node::assembled_node& core, virtual_time::virtual_world& world, sim::agenda& io,
                                 std::uint64_t seed)
    : core_{core}, tasks_{std::make_shared<task_table>(io)} {
  node::gateway_parts parts;
  parts.version = "simulated";
  auto& loop = parts.loop;
  loop.clock = &world.home().timers();
  loop.post_after = std::bind_front(&task_table::post, tasks_);
  loop.post = std::bind_front(&task_table::post, tasks_, base::duration{});
  loop.random_hex = [chance = std::make_shared<base::rng>(seed)](std::size_t bytes) {
    std::string hex;
    while (hex.size() < 2 * bytes)
      hex += fmt::format("{:02x}", chance->between(0, 255));
    return hex;
  };
  parts.home = &world.home();
  parts.run_and_wait = [](const std::function<void()>& work) { work(); };
  gateway_ = &core.open_gateway(std::move(parts));
  gateway_->set_url("ws://simulated");
}

virtual_gateway::~virtual_gateway() {
  seal();
  core_.close_gateway();
}

void virtual_gateway::accept(const std::shared_ptr<memory_socket>& socket) {
  std::erase_if(sockets_, [](const auto& each) { return !each->has_handler(); });
  sockets_.push_back(socket);
  gateway_->serve(handshake(), std::make_shared<handshake_reply>(socket));
}

void virtual_gateway::seal() {
  tasks_->shut();
  for (const auto& each : std::exchange(sockets_, {}))
    each->sever();
}

} // namespace cafnode::chaos
