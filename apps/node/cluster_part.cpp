#include "apps/node/cluster_part.hpp"

#include "apps/assembly/node_assembly.hpp"
#include "apps/node/asker.hpp"
#include "apps/node/cluster_news.hpp"
#include "apps/node/machine_watch.hpp"
#include "apps/node/master_part.hpp"
#include "apps/node/remembered_nodes.hpp"
#include "apps/node/rollout_part.hpp"
#include "runtime/base/resource_limits.hpp"
#include "runtime/cluster/agent_messages.hpp"
#include "runtime/cluster/links/actor_link.hpp"
#include "runtime/cluster/master/lease_clock.hpp"
#include "runtime/cluster/members/life_id.hpp"
#include "runtime/cluster/node_ports.hpp"
#include "runtime/cluster/remote_name.hpp"
#include "runtime/observe/log.hpp"

namespace cafnode::node {

namespace {

using control::action_failure;
using control::action_fault;

const observe::channel log{"cluster"};

const base::clock_source& machine_lease_clock() {
  static const cluster::lease_clock of_machine;
  return of_machine;
}

/// What an operator has to do about the certificate, before it ends or while it is not taken.
std::string trouble_of(identity::link_tls_source& tls, const base::clock_source& clock) {
  constexpr std::chrono::days soon{14};
  const auto now = clock.now().wall;
  const auto used = tls.current(now);
  if (!used)
    return "no other node will accept this node: " + used.fault().message + "; " + used.fault().hint;
  if (const auto why = tls.trouble(); !why.message.empty())
    return "this node's new certificate files are unusable, so it keeps the previous certificate: " + why.message;
  if (used.value()->until - now < soon)
    return "this node's certificate ends at " + identity::utc_text(used.value()->until) +
           ": renew it with `cafctl tls renew`";
  return {};
}

class running_part final : public cluster_part {
public:
  explicit running_part(cluster_inputs inputs) : inputs_{std::move(inputs)} {}

  base::result<bool, control_failure> open() {
    const auto& config = *inputs_.config;
    if (inputs_.board->is_insecure())
      log.warn("the cluster has no certificates: every user of this machine can join it, and control its nodes",
               {observe::kv("flag", "--insecure-dev")});
    else
      tls_ = std::make_shared<identity::link_tls_source>(identity_of(config.cluster));
    cluster_parts parts;
    parts.cluster_name = cluster_name_of(config.cluster);
    parts.agent = agent_inputs();
    parts.log_seed = cluster::draw_life_id();
    parts.pool_seed = cluster::draw_life_id();
    parts.cores = base::usable_cores();
    parts.lease_clock = &machine_lease_clock();
    parts.open = std::bind_front(&running_part::open_ports, this);
    parts.publish = [told = inputs_.sight->told](observe::event happened) {
      told->publish_beside_log(std::move(happened));
    };
    parts.alert = std::bind_front(&control::telemetry::alert, inputs_.sight->told);
    parts.on_log_failure = [end = inputs_.end_node](const std::string&) { end(); };
    parts.tree_events = inputs_.sight->told;
    parts.rollout = rollout_parts_of(inputs_);
    parts.failovers = inputs_.sight->views.failovers;
    const auto joined = inputs_.core->join(std::move(parts));
    if (!joined)
      return base::failure{
          control_failure{joined.fault().lasts ? exit_code::bad_config : exit_code::temporary, joined.fault().text}};
    log_ = joined.value();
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

  void ask_master(consensus::wish wanted, consensus::on_answer answered) override {
    log_->ask(std::move(wanted), std::move(answered));
  }

  void watch_log(cluster::log_watch wanted) override { log_->watch(std::move(wanted)); }

  [[nodiscard]] cluster::cluster_log& cluster_log() override { return *log_; }

private:
  base::result<cluster_ports, join_fault> open_ports(cluster::log_inputs wanted) {
    const auto& where = inputs_.config->cluster;
    auto desk = open_log_desk(inputs_, std::move(wanted));
    if (!desk)
      return base::failure{desk.fault()};
    auto* opened = desk.value().get();
    auto ports =
        cluster::node_ports::open(*inputs_.host, {where.address, where.port, life_id_, tls_, std::move(desk).value(),
                                                  where.heartbeat_interval, where.heartbeat_timeout});
    if (!ports)
      return base::failure{join_fault{false, ports.fault()}};
    ports_ = std::move(ports).value();
    return cluster_ports{opened, &ports_->links(), &ports_->beats(), &ports_->home(), &ports_->streams()};
  }

  cluster::agent_inputs agent_inputs() {
    cluster::agent_inputs wanted;
    wanted.self = describe(*inputs_.config, inputs_.host->clock().now().wall, life_id_);
    const remembered_nodes known{inputs_.state_folder};
    wanted.seeds = seeds_of(inputs_.config->cluster);
    wanted.remembered = known.read();
    wanted.seed = inputs_.seed;
    wanted.feel = [this, board = inputs_.sight->board, machine = machine_watch{inputs_.state_folder}]() mutable {
      auto how = machine.look();
      how.lateness_us = ports_->beats().figures().lateness_us;
      add_connections(how, *board);
      return how;
    };
    if (tls_)
      wanted.trouble = [tls = tls_, clock = &inputs_.host->clock()] { return trouble_of(*tls, *clock); };
    wanted.answer = [control = inputs_.control](const std::string& question,
                                                std::function<void(std::string)> answered) {
      control->answer(question, std::move(answered));
    };
    wanted.remember = [known](const std::vector<std::string>& addresses) { known.write(addresses); };
    return wanted;
  }

  template<class Question>
  void ask_agent(Question question, std::chrono::milliseconds deadline,
                 std::function<void(cluster::node_answer)> done) {
    const auto agent = cluster::find_agent(inputs_.host->system());
    if (!agent)
      return done({{}, "this node's part of the cluster has crashed and is restarting: try again"});
    ask_once<cluster::node_answer>(inputs_.host->system(), agent, "this node's part of the cluster",
                                   std::move(question), deadline, [done](const auto& said) {
                                     done(said ? said.value() : cluster::node_answer{{}, said.fault().text});
                                   });
  }

  cluster_inputs inputs_;
  std::uint64_t life_id_ = cluster::draw_life_id();
  std::shared_ptr<identity::link_tls_source> tls_;
  std::unique_ptr<cluster::node_ports> ports_;
  cluster::cluster_log* log_ = nullptr; // of those
};

} // namespace

std::shared_ptr<cluster::master_board> make_master_board() {
  return std::make_shared<cluster::master_board>(machine_lease_clock());
}

void prepare_cluster(process::system_config& config) {
  cluster::prepare_actor_links(config, cluster::draw_life_id());
}

void add_cluster(control::control_actions& actions, caf::actor_system& system,
                 const std::unique_ptr<cluster_part>& part) {
  add_cluster_config(actions, system);
  actions.change_member = [&part](cluster::member_wish wish, std::chrono::milliseconds deadline, const auto& finish) {
    part->change(std::move(wish), deadline, finish);
  };
  actions.ask_master = [&part](auto wanted, auto answered) {
    part->ask_master(std::move(wanted), std::move(answered));
  };
  actions.watch_log = [&part](auto wanted) { part->watch_log(std::move(wanted)); };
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
