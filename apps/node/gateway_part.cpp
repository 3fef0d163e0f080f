#include "apps/node/gateway_part.hpp"

#include "apps/assembly/gateway_parts.hpp"
#include "apps/node/cluster_settings.hpp"
#include "control/readiness.hpp"
#include "gateway/gateway_service.hpp"
#include "gateway/rpc/request.hpp"
#include "runtime/host/actor_host.hpp"
#include "runtime/host/io_engine.hpp"
#include "runtime/host/io_unit.hpp"
#include "runtime/net/http_pool.hpp"
#include "runtime/net/post_gate.hpp"
#include "runtime/net/tls_context.hpp"
#include "runtime/observe/log.hpp"

#include <boost/asio/steady_timer.hpp>

#include <future>
#include <thread>
#include <vector>

namespace cafnode::node {

namespace {

const observe::channel gateway_log{"gateway"};

using tls_result = base::result<std::shared_ptr<const net::tls_context>, std::string>;

tls_result tls_of(const conf::gateway_config& config) {
  return config.tls_certificate.empty() ? tls_result{nullptr}
                                        : net::make_tls_server(config.tls_certificate, config.tls_key);
}

std::string host_in(const std::string& host_and_port) {
  return host_and_port.substr(0, host_and_port.rfind(':'));
}

/// A gateway on every address is reached where the cluster's other nodes reach this one.
std::string url_of(const conf::node_config& config, std::uint16_t port) {
  const auto& own = config.gateway;
  const std::string scheme = own.tls_certificate.empty() ? "ws://" : "wss://";
  if (!own.advertise.empty())
    return scheme + own.advertise;
  const bool is_everywhere = own.address == "0.0.0.0" || own.address == "::";
  const auto host = is_everywhere                                ? host_in(describe(config, {}, 0).address)
                    : own.address.find(':') == std::string::npos ? own.address
                                                                 : "[" + own.address + "]";
  return scheme + host + ":" + std::to_string(port);
}

void publish_warning(const std::shared_ptr<control::telemetry>& to, observe::event happened) {
  auto fields = happened.fields;
  fields.push_back(observe::kv("subject", happened.subject));
  fields.push_back(observe::kv("cause", happened.cause));
  gateway_log.write(observe::level::warn, happened.kind, std::move(fields));
  to->publish_beside_log(std::move(happened));
}

class gateway_thread final : public gateway_part {
public:
  explicit gateway_thread(const gateway_part_inputs& inputs)
      : config_{*inputs.config},
        unit_{inputs.host->engine().trading_thread()},
        core_{*inputs.core},
        gateway_{
            &core_.open_gateway({CAFNODE_VERSION, event_loop_of(*inputs.host), &unit_,
                                 std::bind_front(&gateway_thread::run_and_wait, this), inputs.ask_node,
                                 [views = inputs.sight->views](std::string_view pool) {
                                   return control::readiness_of(views, pool).is_ready();
                                 },
                                 inputs.sight->views.is_gateway_full,
                                 std::bind_front(publish_warning, inputs.sight->told), inputs.sight->views.history})} {}

  gateway_thread(const gateway_thread&) = delete;
  gateway_thread& operator=(const gateway_thread&) = delete;

  ~gateway_thread() override {
    gate_->shut();
    unit_.stop();
    server_.reset();
    core_.close_gateway();
  }

  base::result<bool, control_failure> listen() {
    std::packaged_task<base::result<bool, control_failure>()> opening{[this] { return open_port(); }};
    auto opened = opening.get_future();
    gate_->post([opening = std::move(opening)]() mutable { opening(); });
    return opened.get();
  }

  base::result<bool, control_failure> open_port() {
    const auto& wanted = config_.gateway;
    auto tls = tls_of(wanted);
    if (!tls)
      return base::failure{control_failure{exit_code::bad_config, "gateway.tls: " + tls.fault()}};
    net::http_server_options options;
    options.address = wanted.address == "localhost" ? "127.0.0.1" : wanted.address;
    options.port = wanted.port != 0 ? wanted.port : conf::gateway_config::usual_port;
    options.names = {host_in(wanted.advertise.empty() ? describe(config_, {}, 0).address : wanted.advertise)};
    options.tls = std::move(tls).value();
    options.body_bytes_max = gateway::request_bytes_max;
    options.websockets_max = wanted.sockets_max;
    options.connections_max = 2 * std::size_t{wanted.sockets_max};
    const auto serve = [this](const net::http_request& request, std::shared_ptr<net::http_reply> reply) {
      when_serving([this, request, reply = std::move(reply)] { gateway_->serve(request, reply); });
    };
    auto made = net::make_http_server(unit_.context(), options, serve);
    if (!made && wanted.port == 0) {
      options.port = 0;
      made = net::make_http_server(unit_.context(), options, serve);
    }
    if (!made)
      return base::failure{control_failure{exit_code::temporary, "gateway: " + made.fault()}};
    server_ = std::move(made).value();
    url_ = url_of(config_, server_->port());
    gateway_->set_url(url_);
    return true;
  }

  void serve() override {
    gate_->post([this] {
      is_serving_ = true;
      for (const auto& each : std::exchange(early_requests_, {}))
        each();
    });
  }

  base::result<bool, std::string> read_certificate_again() override {
    auto tls = tls_of(config_.gateway);
    if (!tls)
      return base::failure{tls.fault()};
    return gate_->post([this, context = std::move(tls).value()] { server_->use_tls(context); });
  }

  net::http_handler operator_handler() override {
    return [this, gate = gate_](net::http_request request, std::shared_ptr<net::http_reply> reply) {
      gate->post([this, request = std::move(request), reply = std::move(reply)] {
        when_serving([this, request, reply] { gateway_->answer(request, reply); });
      });
    };
  }

  [[nodiscard]] const std::string& url() const override { return url_; }

private:
  gateway::event_loop event_loop_of(host::actor_host& host) {
    gateway::event_loop loop{&host.clock(), {}, {}, {}, {}};
    loop.post = [gate = gate_](std::function<void()> work) { gate->post(std::move(work)); };
    gate_->post([thread = thread_] { thread->store(std::this_thread::get_id()); });
    loop.is_here = [thread = thread_] { return thread->load() == std::this_thread::get_id(); };

    loop.post_after = [this](base::duration delay, std::function<void()> work) {
      const auto timer = std::make_shared<boost::asio::steady_timer>(unit_.context(), delay);
      timer->async_wait([timer, work = std::move(work)](const boost::system::error_code&) { work(); });
    };
    loop.make_link = [this](net::dial_options options, net::link_limits limits, net::ws_link_handler& handler) {
      return net::make_ws_link(unit_.context(), std::move(options), limits, handler);
    };
    loop.ask_http = [pool = std::make_shared<net::http_pool>(unit_.context())](
                        net::http_ask_options options, net::http_question question,
                        std::function<void(net::http_outcome)> done) {
      return pool->ask(std::move(options), std::move(question), std::move(done));
    };
    return loop;
  }

  void when_serving(std::function<void()> request) {
    if (is_serving_)
      request();
    else
      early_requests_.push_back(std::move(request));
  }

  void run_and_wait(std::function<void()> work) {
    const auto done = std::make_shared<std::promise<void>>();
    gate_->post([work = std::move(work), done] {
      work();
      done->set_value();
    });
    done->get_future().wait_for(std::chrono::seconds{1}); // a stop must not hang on this thread
  }

  const conf::node_config& config_;
  host::io_unit& unit_;
  std::shared_ptr<net::post_gate> gate_ = std::make_shared<net::post_gate>(unit_.context());
  std::shared_ptr<std::atomic<std::thread::id>> thread_ = std::make_shared<std::atomic<std::thread::id>>();
  assembled_node& core_;
  gateway::gateway_service* gateway_; // of `core_`
  std::unique_ptr<net::http_server> server_;
  std::string url_;
  bool is_serving_ = false;
  std::vector<std::function<void()>> early_requests_; // at most one for each connection to a port
};

} // namespace

base::result<std::unique_ptr<gateway_part>, control_failure> open_gateway(const gateway_part_inputs& inputs) {
  auto part = std::make_unique<gateway_thread>(inputs);
  if (const auto listening = part->listen(); !listening)
    return base::failure{listening.fault()};
  return std::unique_ptr<gateway_part>{std::move(part)};
}

} // namespace cafnode::node
