#include "chaos/world/virtual_node.hpp"

#include "actors/session/wanted.hpp"
#include "chaos/proxies/proxy_network.hpp"
#include "chaos/world/memory_http.hpp"
#include "chaos/world/virtual_gateway.hpp"
#include "runtime/base/invariant.hpp"
#include "runtime/cluster/links/actor_link.hpp"
#include "runtime/process/tell.hpp"
#include "supervisors/tuning_registry.hpp"

#include <utility>
#include <variant>

namespace cafnode::chaos {

/// What the node says, for as long as it lives.
class virtual_node::mouth final : public session::notice_sink, public supervision::event_sink {
public:
  mouth(virtual_node& node, told_log& told) : node_{node}, told_{&told} {}

  [[nodiscard]] std::shared_ptr<supervision::tuning_registry> tunings() const override { return tunings_; }

  void publish(session::notice happened) override {
    if (told_ != nullptr)
      told_->tell(std::move(happened));
  }

  void publish(const supervision::event& happened) override {
    if (told_ == nullptr)
      return;
    ++told_->transitions;
    const bool is_root = happened.supervisor.find('/') == std::string::npos;
    if (is_root && happened.what == supervision::transition::supervisor_stopped && !node_.is_ending_ &&
        happened.supervisor != node_.config_.start.read.config.region)
      process::ask_to_stop(node_.root_); // a real node ends with any of its roots
    if (told_->on_transition)
      told_->on_transition(happened);
  }

  void publish(const control::config_news& happened) {
    if (told_ != nullptr)
      told_->tell(happened);
  }

  void publish(observe::event happened) {
    if (told_ != nullptr)
      told_->tell(std::move(happened));
  }

  void shut() noexcept { told_ = nullptr; }

private:
  virtual_node& node_;
  told_log* told_;
  std::shared_ptr<supervision::tuning_registry> tunings_ = std::make_shared<supervision::tuning_registry>();
};

/// Where one connection runs: the one home that there is, and links to the virtual exchange.
class virtual_node::seat final : public session::connection_seat {
public:
  seat(virtual_node& node, std::string name)
      : node_{node},
        name_{std::move(name)},
        http_{std::make_shared<memory_http>(node.around_.exchange, node.around_.io, node.around_.weather,
                                            dial_origin{node.config_.start.read.config.name, name_})} {
    std::erase_if(node.http_, [](const auto& each) { return each.second.expired(); });
    node.http_.emplace(name_, http_);
  }

  seat(const seat&) = delete;
  seat& operator=(const seat&) = delete;

  ~seat() override { http_->sever(); }

  process::home& home() override { return node_.world_.home(); }

  std::unique_ptr<net::ws_link> make_link(net::dial_options options, net::link_limits limits,
                                          net::ws_link_handler& handler) override {
    const auto path = options.path;
    auto made = link_for(name_, std::move(options), limits, handler);
    node_.latest_[name_][path] = node_.links_.back();
    return made;
  }

  std::unique_ptr<net::ws_link> make_side_link(net::dial_options options, net::link_limits limits,
                                               net::ws_link_handler& handler) override {
    return link_for({}, std::move(options), limits, handler);
  }

  std::unique_ptr<net::http_ask> ask_http(net::http_ask_options options, net::http_question question,
                                          std::function<void(net::http_outcome)> done) override {
    if (node_.around_.weather.sealed)
      http_->sever();
    else if (node_.member_ && question.method == "POST")
      node_.member_->note_post(name_, question.target);
    return http_->ask(std::move(options), std::move(question), std::move(done));
  }

  void close_idle_http() override { http_->close_idle(); }

  void pass_to(const std::string& connection) override {
    node_.latest_[connection] = std::exchange(node_.latest_[name_], {});
    name_ = connection;
  }

private:
  std::unique_ptr<net::ws_link> link_for(std::string connection, net::dial_options options, net::link_limits limits,
                                         net::ws_link_handler& handler) {
    auto& around = node_.around_;
    auto made =
        std::make_unique<memory_link>(around.exchange, around.io, around.weather, std::move(options), limits, handler,
                                      dial_origin{node_.config_.start.read.config.name, std::move(connection)});
    std::erase_if(node_.links_, [](const auto& link) { return link.expired(); });
    node_.links_.push_back(made->handle());
    return made;
  }

  virtual_node& node_;
  std::string name_;
  std::shared_ptr<memory_http> http_;
};

virtual_node::virtual_node(kept_config config, std::shared_ptr<orders::order_records> orders, node_birth birth,
                           node_surroundings around)
    : config_{std::move(config)},
      drain_{config_.start.read.config.drain_timeout},
      around_{around},
      mouth_{std::make_shared<mouth>(*this, around.told)},
      world_{std::move(birth.order), birth.now,
             [&](process::system_config& wanted) {
               if (around.cluster.network != nullptr)
                 cluster::prepare_actor_links(wanted, birth.seed | 1U);
             }},
      faults_{faults::fault_desk::open(world_.system(), {config_.start.read.config.region})},
      seed_{birth.seed} {
  world_.home().set_messages_per_turn(birth.messages_per_turn);
  session::depot_inputs inputs;
  inputs.seats = [this](const std::string& connection, session::seat_use) {
    return std::make_shared<seat>(*this, connection);
  };
  inputs.clock = &world_.home().timers();
  inputs.board = board_;
  inputs.notices = mouth_;
  inputs.events = mouth_;
  inputs.seed = birth.seed;
  inputs.records = std::move(orders);
  if (around_.cluster.network != nullptr)
    make_member(birth);
  const auto tell_egress = [told = mouth_](observe::event happened, bool) { told->publish(std::move(happened)); };
  core_.emplace(world_.system(), node::node_parts{std::move(inputs),
                                                  config_outside(),
                                                  config_.start,
                                                  &world_.home(),
                                                  member_ ? member_->boards() : node::cluster_boards{},
                                                  {},
                                                  tell_egress});
  if (member_)
    member_->join(*core_, birth.seed, mouth_);
  start_tree();
}

void virtual_node::make_member(const node_birth& birth) {
  cluster::member self;
  self.node = self.address = config_.start.read.config.name;
  self.region = config_.start.read.config.region;
  self.life = {static_cast<std::uint64_t>(base::to_unix_ms(birth.now.wall)), birth.seed | 1U};
  member_ = std::make_unique<virtual_member>(world_, around_.cluster, config_.start.read.config, std::move(self),
                                             around_.io, around_.told);
  around_.weather.tap = [this](const sent_message& sent) { member_->note_sent(sent, *board_); };
}

void virtual_node::open_gateway() {
  if (!gateway_ && !is_ending_)
    gateway_ = std::make_unique<virtual_gateway>(*core_, world_, around_.io, seed_);
}

bool virtual_node::accept(const std::shared_ptr<memory_socket>& socket) {
  if (gateway_)
    gateway_->accept(socket);
  return gateway_ != nullptr;
}

control::config_outside virtual_node::config_outside() {
  control::config_outside outside;
  outside.store = config_.store;
  outside.store_place = config_.place;
  outside.find = [this](const std::string& path) { return find(path); };
  outside.read = read_config;
  outside.read_file = [](std::string& why) {
    why = "nobody edits the file of a virtual node";
    return std::optional<std::string>{};
  };
  outside.why_not = [](const conf::node_config& wanted) { return session::depot::why_not(session::wanted_of(wanted)); };
  outside.use = [this](const conf::node_config& wanted) { drain_ = wanted.drain_timeout; };
  outside.show = [](std::uint64_t, bool) {};
  outside.is_ending = [this] { return is_ending_; };
  outside.tell = [told = mouth_](const control::config_news& happened) { told->publish(happened); };
  return outside;
}

void virtual_node::start_tree() {
  root_ = core_->start();
  CAFNODE_INVARIANT(static_cast<bool>(root_), "a virtual node could not be started");
  static_cast<void>(world_.spawn_function("end", [this](process::process_base& self) -> caf::behavior {
    self.watch(root_, [this](const caf::error&) { over_ = true; });
    return {[](caf::unit_t) {}};
  }));
}

/// First nothing can be heard or said any more; then CAF takes it down, which runs what was pending.
virtual_node::~virtual_node() {
  mouth_->shut();
  if (gateway_)
    gateway_->seal();
  if (member_)
    member_->seal();
  around_.told.hang_up();
  around_.weather.tap = {};
  around_.weather.sealed = true;
  for (const auto& link : links_)
    if (const auto open = link.lock())
      (*open)->sever();
  for (const auto& [connection, requests] : http_)
    if (const auto open = requests.lock())
      open->sever();
  if (around_.weather.proxies != nullptr)
    around_.weather.proxies->note_process_end(config_.start.read.config.name);
  faults_->close();
  world_.end();
  around_.weather.sealed = false;
}

std::vector<memory_link*> virtual_node::lanes_of(const std::string& connection) {
  std::vector<memory_link*> open;
  for (const auto& [path, latest] : latest_[connection])
    if (const auto link = latest.lock(); link && (*link)->is_open())
      open.push_back(*link);
  return open;
}

std::shared_ptr<memory_http> virtual_node::http_of(const std::string& connection) {
  const auto [first, last] = http_.equal_range(connection);
  return first == last ? nullptr : std::prev(last)->second.lock();
}

caf::actor virtual_node::find(const std::string& path) {
  for (const auto& live : world_.services().live())
    if (live.label == path)
      return live.handle;
  return {};
}

void virtual_node::stop() {
  is_ending_ = true;
  faults_->close();
  core_->stop();
  process::ask_to_stop(root_);
}

void virtual_node::push(std::string text) {
  control::config_wish wish;
  wish.what = control::config_question::apply;
  wish.text = std::move(text);
  wish.by_owner = true;
  wish.who = "an operator";
  if (core_->config())
    process::tell_anonymous(core_->config(), std::move(wish));
}

} // namespace cafnode::chaos
