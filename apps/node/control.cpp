#include "apps/node/control.hpp"

#include "apps/node/listeners.hpp"
#include "control/cluster/relay.hpp"
#include "control/config/config_version.hpp"
#include "control/dashboard/dashboard_inputs.hpp"
#include "control/http_api.hpp"
#include "runtime/host/last_words.hpp"
#include "runtime/net/post_gate.hpp"
#include "runtime/observe/log.hpp"

#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/steady_timer.hpp>

#include <csignal>
#include <mutex>
#include <new>
#include <pthread.h>
#include <thread>
#include <unistd.h>

namespace cafnode::node {

namespace {

const observe::channel log{"control"};

constexpr std::chrono::milliseconds kill_delay{100}; // for the answer to leave
constexpr std::chrono::seconds reads_reviewed_every{1};

/// By the configured name, which the certificate is made for. A wildcard address is reached as localhost.
std::string page_url_of(const net::http_server_options& options, std::uint16_t port) {
  auto host = options.names.empty() ? options.address : options.names.front();
  if (host == "0.0.0.0" || host == "::")
    host = "localhost";
  if (host.find(':') != std::string::npos)
    host = "[" + host + "]";
  return (options.tls ? "https://" : "http://") + host + ":" + std::to_string(port) + "/";
}

class control_thread final : public control_server {
public:
  control_thread(control::access_rules rules, control::node_views views, control::control_actions actions,
                 conf::control_config key_files, std::string config_file)
      : key_files_{std::move(key_files)},
        config_file_{std::move(config_file)},
        dashboard_{views.dashboard},
        api_{with_thread(std::move(views)), with_kill(std::move(actions)), std::move(rules)} {}

  ~control_thread() override {
    // First nobody posts any more; then the servers end on the thread that they live on, where no connection of theirs
    // is in the middle of something; what its queue still holds goes with io_, which outlives all that refers to it.
    gate_->shut();
    if (!thread_.joinable())
      return;
    const auto end = [this] {
      server_.reset();
      local_.reset();
      health_.reset();
      io_.stop();
    };
    // Queued twice, to come after the answer to a request that is being handled: that may be what ends the node.
    boost::asio::post(io_, [this, end] { boost::asio::post(io_, end); });
    thread_.join();
  }

  base::result<bool, control_failure> open(net::http_server_options options, std::optional<net::local_socket> socket) {
    options.is_urgent = control::is_health;
    options.on_accept_failed = [](const std::string& why) {
      log.error("a client of the control API could not be accepted", {observe::kv("err", why)});
    };
    auto made = net::make_http_server(io_, options, api_.handler());
    if (!made)
      return base::failure{
          control_failure{exit_code::temporary,
                          made.fault() + "; --control-port and --control-address say where the control API listens"}};
    server_ = std::move(made).value();
    address_ = options.address.find(':') == std::string::npos ? options.address : "[" + options.address + "]";
    address_ += ":" + std::to_string(server_->port());
    if (dashboard_)
      dashboard_->page_url = page_url_of(options, server_->port());
    if (!socket)
      return true;
    path_ = socket->path();
    options.tls = nullptr;
    options.body_bytes_max =
        control::version_text_max; // a configuration; over TCP anybody could make it hold that much
    local_options_ = std::move(options);
    serve_at(std::move(*socket));
    return true;
  }

  base::result<bool, control_failure> open_health_port(const net::http_server_options& options) {
    auto made = net::make_http_server(io_, options, health_port_handler(api_.handler()));
    if (!made)
      return base::failure{control_failure{exit_code::temporary, "control.health.port: " + made.fault()}};
    health_ = std::move(made).value();
    return true;
  }

  void serve() override {
    repeat([this] {
      api_.review_reads();
      return reads_reviewed_every;
    });
    thread_ = std::thread{[this] { run(); }};
  }

  [[nodiscard]] base::result<bool, std::string> read_keys_again() override {
    const std::lock_guard guard{keys_mutex_};
    return load_keys();
  }

  [[nodiscard]] base::result<bool, std::string> use_token_files(const conf::control_config& config) override {
    const std::lock_guard guard{keys_mutex_};
    auto files = std::tie(key_files_.read_token, key_files_.operate_token, key_files_.trade_token);
    const auto wanted = std::tie(config.read_token, config.operate_token, config.trade_token);
    if (files == wanted)
      return false;
    files = wanted;
    return load_keys();
  }

  [[nodiscard]] base::result<bool, std::string> mend_socket(const conf::node_config& config) override {
    if (path_.empty() || is_reached())
      return false;
    auto made = take_socket(config);
    if (!made)
      return base::failure{made.fault().text};
    path_ = made.value().path();
    gate_->post([this, socket = std::move(made).value()]() mutable { serve_at(std::move(socket)); });
    return true;
  }

  void answer(const std::string& question, std::function<void(std::string)> answered) override {
    auto reply = control::reply_to_node(std::move(answered));
    auto request = control::read_question(question);
    if (!request)
      return reply->send(control::to_response(control::bad_request("the question of another node cannot be read")));
    gate_->post([this, request = std::move(*request), reply = std::move(reply)] { api_.handle(request, reply); });
  }

  void repeat(std::function<base::duration()> work) override {
    gate_->post([this, work = std::move(work)] { run_after(work(), [this, work] { repeat(work); }); });
  }

  [[nodiscard]] std::string address() const override { return address_; }

  [[nodiscard]] const std::string& socket() const override { return path_; }

private:
  /// Under `keys_mutex_`, so that the latest reading reaches the control thread last.
  base::result<bool, std::string> load_keys() {
    auto keys = read_keys(key_files_);
    add_metrics_token(keys.tokens, config_file_);
    gate_->post([this, tokens = std::move(keys.tokens), tls = std::move(keys.tls)] {
      api_.know(tokens);
      if (tls)
        server_->use_tls(tls);
    });
    if (keys.faults.empty())
      return true;
    std::string all;
    for (const auto& each : keys.faults)
      all.append(all.empty() ? "" : "; ").append(each);
    return base::failure{std::move(all)};
  }

  void serve_at(net::local_socket socket) {
    local_ = net::make_local_http_server(io_, std::move(socket), local_options_, api_.handler());
  }

  /// Whether the socket's file leads to this process, or to one that cannot be told.
  [[nodiscard]] bool is_reached() const {
    const auto who = net::listener_at(path_);
    return who && (who->process == ::getpid() || who->process == 0);
  }

  /// The gate may outlive this: whoever publishes an event keeps it for as long as that takes.
  control::node_views with_thread(control::node_views views) {
    views.post = [gate = gate_](const std::function<void()>& work) { gate->post(work); };
    if (dashboard_)
      dashboard_->post_after = [this](base::duration delay, auto work) { run_after(delay, std::move(work)); };
    return views;
  }

  control::control_actions with_kill(control::control_actions actions) {
    actions.kill_node = [this] {
      log.warn("an operator kills this node");
      run_after(kill_delay, [] { ::kill(::getpid(), SIGKILL); });
    };
    return actions;
  }

  void run_after(base::duration delay, std::function<void()> work) {
    const auto timer = std::make_shared<boost::asio::steady_timer>(io_, delay);
    timer->async_wait([timer, work = std::move(work)](const boost::system::error_code&) { work(); });
  }

  void run() {
    pthread_setname_np(pthread_self(), "control");
    while (!io_.stopped()) {
      try {
        io_.run();
      } catch (const std::bad_alloc&) {
        host::end_out_of_memory();
      } catch (const std::exception& escaped) {
        log.error("an exception left a callback of the control thread", {observe::kv("err", escaped.what())});
      }
    }
  }

  std::mutex keys_mutex_; // of `key_files_`
  conf::control_config key_files_;
  const std::string config_file_;
  std::string address_;
  std::string path_;
  net::http_server_options local_options_;
  boost::asio::io_context io_{1};
  std::shared_ptr<net::post_gate> gate_ = std::make_shared<net::post_gate>(io_);
  std::shared_ptr<control::dashboard_inputs> dashboard_; // may be null
  control::http_api api_;
  boost::asio::executor_work_guard<boost::asio::io_context::executor_type> work_{io_.get_executor()};
  std::unique_ptr<net::http_server> server_;
  std::unique_ptr<net::http_server> local_;
  std::unique_ptr<net::http_server> health_;
  std::thread thread_;
};

} // namespace

base::result<std::unique_ptr<control_server>, control_failure>
open_control(const conf::node_config& config, std::size_t connections_max, control::node_views views,
             control::control_actions actions, const node_options& options) {
  auto listening = prepare_listeners(config, options);
  if (!listening)
    return base::failure{listening.fault()};
  auto& parts = listening.value();
  parts.tcp.connections_max = connections_max;
  auto made = std::make_unique<control_thread>(std::move(parts.rules), std::move(views), std::move(actions),
                                               config.control, options.config_file);
  const auto opened = made->open(std::move(parts.tcp), std::move(parts.local));
  if (!opened)
    return base::failure{opened.fault()};
  if (const auto health = parts.health ? made->open_health_port(*parts.health) : true; !health)
    return base::failure{health.fault()};
  return std::unique_ptr<control_server>{std::move(made)};
}

} // namespace cafnode::node
