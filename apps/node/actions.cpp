#include "apps/node/actions.hpp"

#include "actors/session/messages.hpp"
#include "apps/node/asker.hpp"
#include "apps/node/node_faults.hpp"
#include "control/tree/restart_answer.hpp"
#include "runtime/process/ask.hpp"
#include "runtime/process/spawn.hpp"
#include "runtime/process/tell.hpp"

#include <caf/sec.hpp>
#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace cafnode::node {

namespace {

using control::action_failure;
using control::action_fault;
using control::completion;
using std::chrono::milliseconds;

template<class Value>
void fail(const completion<Value>& finish, action_fault fault, std::string text) {
  finish(base::failure{action_failure{fault, std::move(text)}});
}

/// What every question needs.
struct node_access {
  caf::actor_system* system;
  process::services* services;
  std::shared_ptr<session::board> board;
  std::shared_ptr<const control::tree_view> tree;

  template<class Answer, class Question>
  void ask(caf::actor whom, std::string name, Question question, milliseconds deadline,
           completion<Answer> finish) const {
    ask_once<Answer>(*system, std::move(whom), std::move(name), std::move(question), deadline, finish);
  }

  [[nodiscard]] caf::actor find(const std::string& path) const { return find_process(*tree, *services, path); }

  [[nodiscard]] bool kill(const std::string& path, control::kill_how how) const {
    const auto found = find(path);
    if (found && how == control::kill_how::brutal)
      process::kill(found);
    else if (found)
      process::ask_to_stop(found);
    return static_cast<bool>(found);
  }

  void restart(control::restart_command wanted, milliseconds deadline, completion<control::restart_done> finish) const {
    auto supervisor = find(wanted.supervisor);
    if (!supervisor)
      return finish(base::failure{action_failure{action_fault::unavailable, wanted.supervisor + " does not run now",
                                                 "try again when it is up"}});
    supervision::replace_child command{wanted.child, wanted.how};
    ask<supervision::management_report>(
        std::move(supervisor), wanted.supervisor, std::move(command), deadline,
        [wanted, finish](base::result<supervision::management_report, action_failure> answered) {
          if (answered)
            finish(control::outcome_of(wanted, answered.value()));
          else
            finish(base::failure{
                action_failure{answered.fault().fault, answered.fault().text,
                               answered.fault().fault == action_fault::unavailable ? "try again when it is up" : ""}});
        });
  }
};

void close(const session::board& board, const std::string& connection, const completion<control::done>& finish) {
  const auto record = board.find(connection);
  if (!record)
    return fail(finish, action_fault::not_found, "no connection has the name " + connection);
  const auto client = record->client();
  if (!client)
    return fail(finish, action_fault::unavailable, connection + " is down already, waiting for its next attempt");
  process::tell_anonymous(client, session::close_connection{"asked for through the control API"});
  finish(control::done{});
}

void look_at_orders(const session::board& board, const std::string& connection,
                    const completion<control::done>& finish) {
  const auto record = board.find(connection);
  const auto gate = record ? record->gate() : caf::actor{};
  if (!gate)
    return finish(base::failure{action_failure{action_fault::unavailable, connection + " is down",
                                               "before it is live again it asks the exchange about every order"}});
  process::tell_anonymous(gate, session::look_now{});
  finish(control::done{});
}

/// What to do where the keeper of the configuration gave no answer.
std::string hint_of(action_fault fault, bool changes) {
  if (fault == action_fault::unavailable)
    return "the node is ending: its next start says which version it runs";
  return changes ? "it may go on: cafctl config status shows how far it is"
                 : "nothing was touched: ask again, and give it longer (--timeout)";
}

} // namespace

caf::actor find_process(const control::tree_view& tree, process::services& services, const std::string& path) {
  if (auto found = tree.process_at(path))
    return found;
  if (const auto named = services.names().whereis(path))
    return named->holder;
  for (auto& live : services.live())
    if (live.label == path)
      return std::move(live.handle);
  return {};
}

std::shared_ptr<faults::fault_desk> open_to_faults(caf::actor_system& system, const std::string& root,
                                                   std::shared_ptr<control::telemetry> told) {
  faults::desk_options wanted;
  wanted.root = root;
  wanted.of_node = node_faults();
  wanted.on_news = [told = std::move(told)](const faults::fault_view& fault, base::moment at) {
    told->publish(fault, at);
  };
  return faults::fault_desk::open(system, std::move(wanted));
}

void add_config(control::control_actions& actions, caf::actor_system& system, caf::actor keeper) {
  const node_access node{&system, nullptr, nullptr, nullptr};
  actions.config = [node, keeper = std::move(keeper)](control::config_wish wish, milliseconds deadline,
                                                      completion<control::config_answer> finish) {
    const bool changes =
        wish.what == control::config_question::apply || wish.what == control::config_question::rollback;
    const completion<control::config_answer> with_hint =
        [changes, finish = std::move(finish)](base::result<control::config_answer, action_failure> answered) {
          if (answered)
            return finish(std::move(answered));
          auto failed = answered.fault();
          failed.hint = hint_of(failed.fault, changes);
          finish(base::failure{std::move(failed)});
        };
    node.ask(keeper, "the configuration manager", std::move(wish), deadline, with_hint);
  };
}

control::control_actions make_actions(caf::actor_system& system, process::services& services,
                                      std::shared_ptr<session::board> board,
                                      std::shared_ptr<const control::tree_view> tree,
                                      const std::shared_ptr<trading::order_service>& orders) {
  const node_access node{&system, &services, board, std::move(tree)};
  control::control_actions actions;
  actions.kill = [node](const std::string& path, control::kill_how how) { return node.kill(path, how); };
  actions.restart = [node](control::restart_command wanted, milliseconds deadline,
                           completion<control::restart_done> finish) {
    node.restart(std::move(wanted), deadline, std::move(finish));
  };
  actions.close_connection = [board](const std::string& connection, milliseconds, completion<control::done> finish) {
    close(*board, connection, finish);
  };
  actions.reconcile = [board](const std::string& connection, milliseconds, completion<control::done> finish) {
    look_at_orders(*board, connection, finish);
  };
  actions.orders =
      orders ? orders : std::make_shared<trading::order_service>(system, trading::service_inputs{{}, board});
  return actions;
}

} // namespace cafnode::node
