#include "apps/node/app.hpp"

#include "actors/session/io_seats.hpp"
#include "apps/node/actions.hpp"
#include "apps/node/backup_service.hpp"
#include "apps/node/cluster_part.hpp"
#include "apps/node/config_desk.hpp"
#include "apps/node/egress_events.hpp"
#include "apps/node/end_limit.hpp"
#include "apps/node/gateway_part.hpp"
#include "apps/node/history_part.hpp"
#include "apps/node/order_archive.hpp"
#include "apps/node/own_machine.hpp"
#include "apps/node/service_loop.hpp"
#include "conf/proxy_variables.hpp"
#include "control/telemetry/trading_metrics.hpp"
#include "runtime/host/signals.hpp"
#include "runtime/observe/log.hpp"

#include <cstdio>

namespace cafnode::node {

namespace {

const observe::channel log{"node"};

// A stop never takes longer than drain_timeout and two seconds: the first for what is left to be killed, the second
// for whatever hangs then.
constexpr std::chrono::milliseconds kill_grace{1500};
constexpr std::chrono::milliseconds end_grace{1900};

void tell_rule_news(control::telemetry& told, observe::event happened) {
  const bool needs_person = risk::happened::needs_person(happened.kind) || risk::happened::is_host_alert(happened.kind);
  if (const auto level = needs_person ? observe::level::error : observe::level::info; observe::channel::enabled(level))
    log.write(level, happened.kind, {observe::kv("subject", happened.subject), observe::kv("cause", happened.cause)});
  told.publish_beside_log(happened);
  if (needs_person || risk::happened::is_alert(happened.kind))
    told.alert(std::move(happened));
}

void tell_faulty_keys(const base::result<bool, std::string>& read) {
  if (!read)
    log.error("a file of the control API is faulty: its token is revoked, or its previous certificate stays",
              {observe::kv("err", read.fault())});
}

/// What a node is made of. The order of its end is end()'s; docs/internals/architecture.md says why.
class running_node {
public:
  running_node(const conf::loaded& file, const node_options& options)
      : options_{options},
        opened_{open_config(options, file, clock_)},
        config_{opened_.chosen.start.read.config},
        drain_{config_.drain_timeout} {}

  exit_code run();

private:
  [[nodiscard]] bool is_clustered() const { return options_.insecure_dev || !config_.cluster.identity.empty(); }

  bool open_log();
  void make_host();
  void allow_chaos();
  std::optional<exit_code> open_records();
  bool assemble();
  std::optional<exit_code> join();
  bool start_tree();
  std::optional<exit_code> listen_for_control();
  std::optional<exit_code> listen_for_strategies(control::control_actions& actions);
  exit_code serve();
  exit_code end(news why);
  void hurry();
  void read_again();
  void tell_log_fails(const std::string& why);
  void tell_beside_log(std::string_view kind, std::string why);

  end_limit limit_; // first, so that it watches over the end of all the others
  const node_options& options_;
  host::machine_clock clock_;
  opened_config opened_;
  conf::node_config config_; // what it began with
  std::atomic<std::chrono::milliseconds> drain_;
  std::size_t control_connections_ = 0;
  ending_bell bell_;
  std::unique_ptr<node_sight> sight_;
  std::shared_ptr<faults::fault_desk> chaos_; // null: not allowed
  std::unique_ptr<host::actor_host> host_;
  std::unique_ptr<control_server> control_;
  std::shared_ptr<cluster::cluster_board> nodes_; // null: the node is in no cluster
  std::shared_ptr<cluster::master_board> master_ = is_clustered() ? make_master_board() : nullptr;
  std::unique_ptr<cluster_part> cluster_; // likewise
  std::shared_ptr<orders::order_records> records_;
  std::optional<assembled_node> core_;    // goes before the host: its seats are of the engine
  std::unique_ptr<gateway_part> gateway_; // null: it is turned off
  std::optional<history_part> history_;   // none until the records are open
  caf::actor root_;
};

bool running_node::open_log() {
  observe::log_options wanted;
  wanted.time = &clock_;
  wanted.identity = {config_.name, config_.region};
  wanted.least = static_cast<observe::level>(config_.log_level);
  wanted.format = static_cast<observe::log_format>(config_.log_format);
  wanted.file = config_.log_file;
  wanted.on_failing = [this](const std::string& why) { tell_log_fails(why); };
  const auto started = observe::start_log(wanted);
  if (!started)
    std::fprintf(stderr, "caf-node: %s\n", started.fault().c_str());
  return started.has_value();
}

void running_node::make_host() {
  host::host_options host;
  host.io_threads = io_threads_of(config_);
  if (config_.io_wait == conf::io_wait::spin) {
    host.spin_for = config_.io_spin_for;
    host.spin_cores = spin_cores_of(config_);
  }
  host.kill_grace = kill_grace;
  host.on_process_end = [this](const std::string& label, const caf::error&) {
    if (assembled_node::is_root(label, config_.region))
      bell_.ring(news::tree_gone, base::clock::now());
  };
  host.on_escape = [](std::string_view text) {
    log.error("an exception left a callback of an I/O thread", {observe::kv("err", text)});
  };
  if (is_clustered())
    host.configure = prepare_cluster;
  host_ = std::make_unique<host::actor_host>(std::move(host));
  sight_->look_at(host_->services());
  sight_->look_at(host_->engine());
}

void running_node::allow_chaos() {
  if (!options_.allow_chaos)
    return sight_->look_at(std::shared_ptr<faults::fault_desk>{});
  chaos_ = open_to_faults(host_->system(), config_.region, sight_->told);
  sight_->look_at(chaos_);
  log.warn("chaos is allowed: any operator of this node can kill, freeze and slow down its actors",
           {observe::kv("flag", "--allow-chaos")});
}

std::optional<exit_code> running_node::open_records() {
  auto opened = open_orders(
      options_, config_.name, seed_of(config_, clock_), base::to_unix_ms(clock_.now().wall),
      [this](std::string_view text) { tell_beside_log(control::telemetry::journal_alarm, std::string{text}); });
  if (!opened) {
    const auto& why = opened.fault();
    std::fprintf(stderr, "caf-node: %s%s%s\n", why.message.c_str(), why.hint.empty() ? "" : ": ", why.hint.c_str());
    return why.lasts ? exit_code::bad_config : exit_code::temporary;
  }
  records_ = std::move(opened).value();
  sight_->look_at(records_);
  recall_alarms(*sight_, *records_);
  history_.emplace(
      *sight_,
      housekeeping_inputs{
          .state_folder = options_.state_folder,
          .keep_days = config_.history_keep_days,
          .is_config_final = [is_alone = !is_clustered(),
                              status = opened_.of_cluster] { return is_alone || status->is_final; },
          .tell = [told = sight_->told](observe::event happened) { tell_rule_news(*told, std::move(happened)); }});
  return std::nullopt;
}

bool running_node::assemble() {
  if (const auto lacks = what_connections_lack(config_)) {
    std::fprintf(stderr, "caf-node: %s\n", lacks->c_str());
    return false;
  }
  if (is_clustered())
    sight_->look_at(nodes_ = std::make_shared<cluster::cluster_board>(options_.insecure_dev), master_);
  auto start = opened_.chosen.start;
  start.read.config.name = config_.name; // the host's, where none is configured
  const auto use = [this](const conf::node_config& wanted) {
    drain_ = wanted.drain_timeout;
    if (control_)
      tell_faulty_keys(control_->use_token_files(wanted.control));
  };
  core_.emplace(
      host_->system(),
      node_parts{{session::seats_on(host_->engine()),
                  &host_->clock(),
                  sight_->board,
                  sight_->told,
                  sight_->told,
                  seed_of(config_, clock_),
                  records_,
                  {},
                  sight_->risk,
                  sight_->egress},
                 config_outside_of({host_.get(), sight_.get(), &opened_, &options_, config_.name, use, records_,
                                    history_ ? history_->housekeeping() : nullptr}),
                 std::move(start),
                 &host_->aside(),
                 {nodes_, master_, sight_->pools},
                 [told = sight_->told](observe::event happened) { tell_rule_news(*told, std::move(happened)); },
                 egress_publisher(sight_->told),
                 &sight_->metrics,
                 &host_->engine().trading_thread()});
  // Only now, since the rules have a part of the positions. A version that was pushed has had its pools checked.
  auto mixed = why_positions_would_mix(*records_, config_);
  if (!mixed && opened_.chosen.start.version.source == control::version_source::file_at_start)
    mixed = why_pools_could_mix(*records_, config_);
  if (mixed) {
    std::fprintf(stderr, "caf-node: %s\n", mixed->c_str());
    return false;
  }
  note_markets(*records_, config_);
  tell_left_behind(*records_, base::to_unix_ms(clock_.now().wall));
  return true;
}

bool running_node::start_tree() {
  root_ = core_->start();
  if (!root_)
    std::fprintf(stderr, "caf-node: the supervisor tree could not be started\n");
  return static_cast<bool>(root_);
}

std::optional<exit_code> running_node::join() {
  if (const auto wrong = why_no_cluster(config_, options_.insecure_dev)) {
    std::fprintf(stderr, "caf-node: %s\n", wrong->c_str());
    return exit_code::bad_config;
  }
  if (!nodes_)
    return std::nullopt;
  auto joined = join_cluster(
      {host_.get(), &config_, options_.state_folder, seed_of(config_, clock_), nodes_, sight_.get(), control_.get(),
       master_, [this] { bell_.ring(news::log_lost, base::clock::now()); }, &options_, &*core_, opened_.of_cluster});
  if (!joined) {
    std::fprintf(stderr, "caf-node: %s\n", joined.fault().text.c_str());
    return joined.fault().code;
  }
  cluster_ = std::move(joined).value();
  return std::nullopt;
}

std::optional<exit_code> running_node::listen_for_strategies(control::control_actions& actions) {
  actions.strategies = core_->strategies();
  actions.guard = core_->guard();
  if (!config_.gateway.enabled)
    return std::nullopt;
  auto opened = open_gateway({host_.get(), &config_, sight_.get(), &*core_, actions.ask_node});
  if (!opened) {
    std::fprintf(stderr, "caf-node: %s\n", opened.fault().text.c_str());
    return opened.fault().code;
  }
  gateway_ = std::move(opened).value();
  actions.ask_gateway = gateway_->operator_handler();
  sight_->views.gateway_url = gateway_->url();
  return std::nullopt;
}

std::optional<exit_code> running_node::listen_for_control() {
  auto actions = make_actions(host_->system(), host_->services(), sight_->board, sight_->tree, core_->orders());
  add_config(actions, host_->system(), core_->config());
  if (is_clustered()) {
    sight_->views.why_not_configured = [status = opened_.of_cluster] { return status->why_not_ready(); };
    sight_->views.why_config_refused = [status = opened_.of_cluster] { return status->why_refused(); };
    add_cluster(actions, host_->system(), cluster_); // it answers only once the node has joined
    add_pools(actions, host_->system(), sight_->views);
  }
  history_->use_cluster(actions.ask_node);
  if (const auto refused = listen_for_strategies(actions))
    return refused;
  backup_source saved{config_.name, config_.region, CAFNODE_VERSION, &clock_, records_, {}, sight_->views.history};
  if (is_clustered())
    saved.log = [this]() -> cluster::cluster_log& { return cluster_->cluster_log(); };
  saved.config = [latest = opened_.for_backups] { return *latest->load(); };
  actions.backup = make_backup_service(std::move(saved));
  auto views = sight_->views;
  views.records = records_;
  views.instruments = instruments_of(core_->sessions(), sight_->pools);
  views.strategy_pools = strategy_pools_of(core_->sessions(), sight_->pools);
  control::add_trading_metrics(sight_->metrics, views);
  auto control = open_control(config_, control_connections_, std::move(views), std::move(actions), options_);
  if (!control) {
    std::fprintf(stderr, "caf-node: %s\n", control.fault().text.c_str());
    return control.fault().code;
  }
  control_ = std::move(control).value();
  return std::nullopt;
}

/// On the thread of the signals: only rings, and starts the clock of the stop, since the main thread may be what hangs.
void running_node::hurry() {
  // Somebody who asks twice does not want to wait.
  if (bell_.ring(news::asked, base::clock::now()))
    std::_Exit(static_cast<int>(exit_code::temporary));
  const bool is_up = sight_->stage->load() != control::node_stage::starting;
  limit_.begin(drain_.load() + end_grace, is_up ? end_limit::hangs::stop : end_limit::hangs::start);
}

exit_code running_node::run() {
  if (config_.name.empty())
    config_.name = host_name();
  const auto control_connections = share_files(config_, is_clustered());
  if (!control_connections)
    return exit_code::bad_config;
  control_connections_ = *control_connections;
  if (!has_threads(config_, is_clustered())) // before CAF, which cannot be ended when half of its threads were refused
    return exit_code::internal;
  sight_ = std::make_unique<node_sight>(config_, clock_);
  // Before the log: who sees its file may ask for the end.
  const host::signals signals{{[this] { hurry(); }, [this] { bell_.ring(news::reload, base::clock::now()); }}};
  const auto code = open_log() ? serve() : exit_code::temporary;
  observe::stop_log(); // however it ended: the log's thread refers to this
  bell_.silence();
  return code;
}

/// On the thread of the log.
void running_node::tell_log_fails(const std::string& why) {
  if (!config_.log_file.empty())
    std::fprintf(stderr, "caf-node: log file %s cannot be written: %s; lines are lost until it can\n",
                 config_.log_file.c_str(), why.c_str());
  tell_beside_log(control::telemetry::log_failing, why);
}

void running_node::tell_beside_log(std::string_view kind, std::string why) {
  observe::event happened;
  happened.at = clock_.now();
  happened.kind = kind;
  happened.subject = config_.region;
  happened.cause = std::move(why);
  sight_->told->publish_beside_log(std::move(happened));
}

void running_node::read_again() {
  if (const auto opened = observe::reopen_log(); !opened) {
    log.error("logging continues in the file that is already open", {observe::kv("err", opened.fault())});
    std::fprintf(stderr, "caf-node: %s; logging continues in the file that is already open\n", opened.fault().c_str());
  }
  // Before the configuration: these are files that it names, and a faulty one does not make them old.
  tell_faulty_keys(control_->read_keys_again());
  if (const auto mended = control_->mend_socket(config_); !mended)
    log.error("the control API's unix socket was removed, and cannot be created again",
              {observe::kv("err", mended.fault())});
  else if (mended.value())
    log.warn("the control API's unix socket was removed, and has been created again",
             {observe::kv("socket", control_->socket())});
  if (const auto read = gateway_ ? gateway_->read_certificate_again() : true; !read)
    log.error("the gateway keeps its previous certificate", {observe::kv("err", read.fault())});
  reread(core_->config());
}

exit_code running_node::serve() {
  if (const auto unused = conf::unused_proxy_variables(config_); !unused.empty())
    log.warn(unused + ": " + std::string{conf::proxy_variables_advice});
  sight_->open_alerts(config_);
  if (const auto refused = open_records()) // before there is any thread that could dial
    return *refused;
  for (const auto& note : opened_.chosen.notes) // a folder that is in use needs no word on its versions
    log.warn(note);
  make_host();
  allow_chaos();
  if (!assemble())
    return exit_code::bad_config;
  // Before the exchange is dialled: a node that nobody can ask must not begin.
  if (const auto refused = listen_for_control())
    return *refused;
  if (const auto refused = join())
    return *refused;
  if (!start_tree())
    return exit_code::bad_config;
  store_alarms(*sight_, records_);
  history_->start(records_, seed_of(config_, clock_));
  control_->serve();
  if (gateway_)
    gateway_->serve();
  sight_->stage->store(control::node_stage::serving);
  log.info("the node is up",
           {observe::kv("control", control_->address()), observe::kv("socket", control_->socket()),
            observe::kv("gateway", sight_->views.gateway_url), observe::kv("state", options_.state_folder),
            observe::kv("version", CAFNODE_VERSION), observe::kv("pid", own_pid())});
  return end(serve_until_end({*host_, root_, *control_, *sight_, drain_}, bell_, [this] { read_again(); }));
}

exit_code running_node::end(news why) {
  const auto drain = drain_.load();
  limit_.begin(drain + end_grace);
  sight_->stage->store(control::node_stage::draining);
  if (why == news::asked)
    log.info("asked to stop: draining", {observe::kv("within_ms", drain.count())});
  else if (why == news::tree_gone)
    log.error("the supervisor tree gave up: the node ends");
  if (chaos_)
    chaos_->close(); // what is frozen could not end
  core_->end_strategies();
  const auto within = why == news::asked ? drain / 2 : std::chrono::milliseconds{};
  const auto waited = wait_while([this] { return core_->is_flattening(); }, within);
  if (core_->is_flattening())
    log.error("the node stops before a flatten is done, and goes on with it at its next start: look at the positions");
  core_->stop();
  const auto report = host_->end_processes(std::move(root_), drain - waited);
  for (const auto& label : report.killed)
    log.warn("did not end in time and was killed", {observe::kv("actor", label)});
  for (const auto& label : report.stuck)
    log.error("is stuck in a handler", {observe::kv("actor", label)});
  // It asks processes and reads what the host counts: it ends before the host, and answers until then.
  control_.reset();
  if (report.stuck.empty()) { // all three wait for the trading thread
    history_.reset();
    gateway_.reset();
    cluster_.reset();
  }
  sight_->alerts.reset(); // while the log can still tell of those that it drops
  if (report.stuck.empty())
    host_->shutdown({}, std::chrono::milliseconds{0});
  log.info("the node has stopped");
  observe::stop_log();
  // What is stuck may touch anything: no destructor runs.
  if (!report.stuck.empty())
    std::_Exit(static_cast<int>(exit_code::internal));
  return why == news::asked ? exit_code::clean : why == news::log_lost ? exit_code::temporary : exit_code::internal;
}

} // namespace

exit_code run_node(const conf::loaded& file, const node_options& options) {
  // Before there is any other thread: only that of `signals` hears them, and what is left when it has gone does not.
  host::hold_signals();
  return running_node{file, options}.run();
}

} // namespace cafnode::node
