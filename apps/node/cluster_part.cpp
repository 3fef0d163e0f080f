#include "apps/node/cluster_part.hpp"

#include "apps/node/cluster_news.hpp"
#include "apps/node/machine_watch.hpp"
#include "apps/node/remembered_nodes.hpp"
#include "runtime/cluster/links/actor_link.hpp"
#include "runtime/cluster/node_agent.hpp"
#include "runtime/identity/credential.hpp"
#include "runtime/process/ask.hpp"
#include "runtime/process/spawn.hpp"
#include "runtime/process/tell.hpp"
#include "supervisors/supervisor.hpp"

#include <fmt/format.h>

#include <cstdlib>
#include <mutex>
#include <optional>
#include <random>
#include <utility>

namespace cafnode::node {

namespace {

using control::action_failure;
using control::action_fault;

constexpr std::size_t crashes_max = 10; // a minute

/// Where the threads of links and heartbeats find the agent.
class agent_place {
public:
  void put(const caf::actor& agent) {
    const std::lock_guard guard{mutex_};
    agent_ = caf::actor_cast<caf::actor_addr>(agent);
  }

  /// Null: it has ended, and is started again soon.
  [[nodiscard]] caf::actor find() const {
    const std::lock_guard guard{mutex_};
    return caf::actor_cast<caf::actor>(agent_);
  }

  template<class Message>
  void tell(Message what) const {
    if (const auto agent = find())
      process::tell_anonymous(agent, std::move(what));
  }

private:
  mutable std::mutex mutex_;
  caf::actor_addr agent_;
};

/// Asks the agent once for the control API.
template<class Question>
class agent_asker final : public process::process_base {
public:
  using finish_function = std::function<void(cluster::node_answer)>;

  agent_asker(caf::actor_config& config, caf::actor agent, Question question, std::chrono::milliseconds deadline,
              finish_function finish)
      : process_base{config, "cluster_asker"},
        agent_{std::move(agent)},
        question_{std::move(question)},
        deadline_{deadline},
        finish_{std::move(finish)} {}

protected:
  caf::behavior behave() override {
    process::ask(
        *this, agent_, deadline_, question_, [this](const cluster::node_answer& answer) { end(answer); },
        [this](const caf::error&) {
          end({{}, "this node's part of the cluster did not answer in time"});
        });
    return {[](caf::unit_t) {}};
  }

private:
  void end(cluster::node_answer answer) {
    finish_(std::move(answer));
    stop({});
  }

  caf::actor agent_;
  Question question_;
  std::chrono::milliseconds deadline_;
  finish_function finish_;
};

std::uint64_t drawn_id() {
  std::random_device chance;
  return ((std::uint64_t{chance()} << 32U) | chance()) | 1U;
}

std::vector<std::string> parts_of(const std::string& list) {
  std::vector<std::string> parts;
  for (std::size_t from = 0; from <= list.size();) {
    const auto to = std::min(list.find(',', from), list.size());
    if (to > from)
      parts.push_back(list.substr(from, to - from));
    from = to + 1;
  }
  return parts;
}

std::string authority_of(const conf::cluster_config& config) {
  if (!config.authority.empty())
    return config.authority;
  const auto slash = config.identity.rfind('/');
  return (slash == std::string::npos ? std::string{} : config.identity.substr(0, slash + 1)) + "ca.crt";
}

cluster::member describe(const conf::node_config& config, const base::moment& now, std::uint64_t id) {
  cluster::member self;
  self.node = config.name;
  self.region = config.region;
  const auto& where = config.cluster;
  const bool is_v6 = where.address.find(':') != std::string::npos;
  self.address = !where.advertise.empty()
                     ? where.advertise
                     : fmt::format("{}{}{}:{}", is_v6 ? "[" : "", where.address, is_v6 ? "]" : "", where.port);
  self.version = CAFNODE_VERSION;
  self.life = {static_cast<std::uint64_t>(base::to_unix_ms(now.wall)), id};
  return self;
}

/// Whether only this machine is reached there.
bool is_local(const std::string& host) {
  return host.starts_with("127.") || host == "localhost" || host == "::1" || host == "[::1]";
}

/// What no restart mends.
std::optional<std::string> why_not(const conf::node_config& config) {
  const auto& where = config.cluster;
  const auto own = identity::load_credential(where.identity);
  if (!own)
    return own.fault().message + "; " + own.fault().hint;
  const auto name = identity::parse_node_name(own.value().shown.uris.empty() ? "" : own.value().shown.uris.front());
  if (!name)
    return where.identity + ": " + name.fault().message;
  if (name.value().node != config.name || name.value().region != config.region)
    return fmt::format("{} is the certificate of {} in {}, and this node is {} in {}: start it with --name {} --region "
                       "{}, or give it a certificate of its own",
                       where.identity, name.value().node, name.value().region, config.name, config.region,
                       name.value().node, name.value().region);
  if (where.advertise.empty() && (where.address == "0.0.0.0" || where.address == "::"))
    return "cluster.address " + where.address +
           " is every address of this machine: cluster.advertise has to say which one the others dial";
  for (const auto& seed : parts_of(where.seeds)) {
    const auto colon = seed.rfind(':');
    const auto port = colon == std::string::npos ? 0 : std::strtoul(seed.c_str() + colon + 1, nullptr, 10);
    if (colon == 0 || port == 0 || port > 65'535 || seed.find('/') != std::string::npos)
      return "cluster.seeds: '" + seed + "' is no HOST:PORT";
    if (where.advertise.empty() && is_local(where.address) && !is_local(seed.substr(0, colon)))
      return "the node at " + seed + " cannot reach this one at " + where.address +
             ": cluster.address has to be one that the others can dial";
  }
  return std::nullopt;
}

/// What an operator has to do about the certificate, before it ends or while it is not taken.
std::string trouble_of(identity::link_tls_source& tls, const base::clock_source& clock) {
  constexpr std::chrono::days soon{14};
  const auto now = clock.now().wall;
  const auto used = tls.current(now);
  if (!used)
    return "no other node takes this one: " + used.fault().message + "; " + used.fault().hint;
  if (const auto why = tls.trouble(); !why.message.empty())
    return "the files of this node's certificate are not taken, and it goes on with what it had: " + why.message;
  if (used.value()->until - now < soon)
    return "this node's certificate ends at " + identity::utc_text(used.value()->until) +
           ": renew it with `cafctl tls renew`";
  return {};
}

class running_part final : public cluster_part {
public:
  explicit running_part(cluster_inputs inputs)
      : inputs_{std::move(inputs)},
        tls_{std::make_shared<identity::link_tls_source>(
            identity::identity_files{inputs_.config->cluster.identity, authority_of(inputs_.config->cluster)})} {}

  base::result<bool, control_failure> open() {
    const auto& config = *inputs_.config;
    if (auto wrong = why_not(config))
      return base::failure{control_failure{exit_code::bad_config, std::move(*wrong)}};
    const auto now = inputs_.host->clock().now();
    static_cast<void>(tls_->current(now.wall)); // what is wrong with it is told by the agent
    const auto& where = config.cluster;
    const auto id = drawn_id();
    auto beats = cluster::make_beat_thread(
        where.address, where.port, id, [place = place_](const auto& news) { place->tell(cluster::beats_heard{news}); });
    if (!beats)
      return base::failure{control_failure{exit_code::temporary, beats.fault()}};
    beats_ = std::move(beats).value();
    auto links = cluster::make_link_desk({where.address, where.port, tls_, &inputs_.host->clock()}, calls());
    if (!links)
      return base::failure{control_failure{exit_code::temporary, links.fault()}};
    links_ = std::move(links).value();
    start(describe(config, now, id));
    return true;
  }

  void change(cluster::member_wish wish, std::chrono::milliseconds deadline,
              const control::completion<control::done>& finish) override {
    ask_agent(std::move(wish), deadline, [finish](const cluster::node_answer& answer) {
      if (answer.fault.empty())
        finish(control::done{});
      else
        finish(base::failure{action_failure{action_fault::refused, answer.fault}});
    });
  }

  void ask(const std::string& node, std::string question, std::chrono::milliseconds deadline,
           const control::completion<std::string>& finish) override {
    ask_agent(cluster::node_question{node, std::move(question)}, deadline, [finish, node](cluster::node_answer answer) {
      if (answer.fault.empty())
        finish(std::move(answer.text));
      else
        finish(base::failure{
            action_failure{action_fault::unavailable, node + ": " + answer.fault, "`cafctl node ls` shows how it is"}});
    });
  }

  void leave() override { process::ask_to_stop(std::exchange(root_, nullptr)); }

private:
  cluster::link_desk::calls calls() {
    return {[place = place_](cluster::dial_outcome how) {
              place->tell(cluster::dial_ended{std::make_shared<cluster::dial_outcome>(std::move(how))});
            },
            [place = place_](std::uint64_t visit, const cluster::member& who) {
              place->tell(cluster::visitor_came{visit, who});
            },
            [place = place_](std::shared_ptr<cluster::new_link> link) {
              place->tell(cluster::visitor_welcomed{std::move(link)});
            }};
  }

  void start(cluster::member self) {
    cluster::agent_inputs wanted;
    wanted.self = std::move(self);
    const remembered_nodes known{inputs_.state_folder};
    wanted.seeds = parts_of(inputs_.config->cluster.seeds);
    for (auto& each : known.read())
      wanted.seeds.push_back(std::move(each));
    wanted.seed = inputs_.seed;
    wanted.links = links_.get();
    wanted.beats = beats_.get();
    wanted.board = inputs_.board;
    wanted.feel = [beats = beats_.get(), board = inputs_.sight->board,
                   machine = machine_watch{inputs_.state_folder}]() mutable {
      auto how = machine.look();
      how.lateness_us = beats->figures().lateness_us;
      add_connections(how, *board);
      return how;
    };
    wanted.trouble = [tls = tls_, clock = &inputs_.host->clock()] { return trouble_of(*tls, *clock); };
    wanted.answer = [control = inputs_.control](const std::string& question,
                                                std::function<void(std::string)> answered) {
      control->answer(question, std::move(answered));
    };
    wanted.on_change = [told = inputs_.sight->told, clock = &inputs_.host->clock()](const auto& row, auto before) {
      tell_member(*told, row, before, clock->now());
    };
    wanted.remember = [known](const std::vector<std::string>& addresses) { known.write(addresses); };
    supervise(std::move(wanted));
  }

  /// An agent that crashes begins anew, and so do its links.
  void supervise(cluster::agent_inputs wanted) {
    supervision::supervisor_plan plan;
    plan.path = "cluster";
    plan.flags.intensity = crashes_max;
    plan.flags.period = std::chrono::minutes{1};
    plan.flags.on_exhausted = supervision::exhausted::open_circuit;
    plan.events = inputs_.sight->told;
    supervision::child_spec agent;
    agent.id = "agent";
    agent.start = [place = place_, where = &inputs_.host->aside(),
                   wanted = std::move(wanted)](process::process_base& parent) -> supervision::start_outcome {
      auto made = process::try_spawn_process<cluster::node_agent>(parent.system(), where, wanted);
      if (!made)
        return supervision::start_failed{made.fault()};
      place->put(made.value());
      return supervision::started{made.value()};
    };
    plan.children.push_back(std::move(agent));
    const auto outcome = supervision::start_supervisor(inputs_.host->system(), nullptr, std::move(plan));
    if (const auto* up = std::get_if<supervision::started>(&outcome))
      root_ = up->child;
  }

  template<class Question>
  void ask_agent(Question question, std::chrono::milliseconds deadline,
                 std::function<void(cluster::node_answer)> done) {
    const auto agent = place_->find();
    if (!agent)
      return done({{}, "this node's part of the cluster has crashed and begins anew: try again"});
    const auto asked = process::try_spawn_process<agent_asker<Question>>(inputs_.host->system(), nullptr, agent,
                                                                         std::move(question), deadline, done);
    if (!asked)
      done({{}, process::text_of(asked.fault())});
  }

  cluster_inputs inputs_;
  std::shared_ptr<identity::link_tls_source> tls_;
  std::shared_ptr<agent_place> place_ = std::make_shared<agent_place>();
  std::unique_ptr<cluster::beat_thread> beats_;
  std::unique_ptr<cluster::link_desk> links_;
  caf::actor root_;
};

} // namespace

bool is_clustered(const conf::node_config& config) noexcept {
  return !config.cluster.identity.empty();
}

std::function<void(process::system_config&)> cluster_setup(const conf::node_config& config) {
  return is_clustered(config) ? cluster::prepare_actor_links : std::function<void(process::system_config&)>{};
}

void add_cluster(control::control_actions& actions, const std::unique_ptr<cluster_part>& part) {
  actions.change_member = [&part](cluster::member_wish wish, std::chrono::milliseconds deadline, const auto& finish) {
    part->change(std::move(wish), deadline, finish);
  };
  actions.ask_node = [&part](const std::string& node, std::string question, std::chrono::milliseconds deadline,
                             const auto& finish) { part->ask(node, std::move(question), deadline, finish); };
}

base::result<std::unique_ptr<cluster_part>, control_failure> join_cluster(cluster_inputs inputs) {
  auto part = std::make_unique<running_part>(std::move(inputs));
  if (const auto opened = part->open(); !opened)
    return base::failure{opened.fault()};
  return std::unique_ptr<cluster_part>{std::move(part)};
}

} // namespace cafnode::node
