// What the control API wants of pools goes to this node's keeper or controller, whichever node has the connection.
#include "actors/pool/pool_board.hpp"
#include "actors/pool/pool_messages.hpp"
#include "apps/node/actions.hpp"
#include "apps/node/asker.hpp"
#include "runtime/process/system_config.hpp"
#include "trading/strategy_pools.hpp"

namespace cafnode::node {

namespace {

using std::chrono::milliseconds;

/// Asks the keeper or the controller. `read` makes the result of what was done.
template<class Value, class Request, class Read>
void ask_pools(caf::actor_system& system, std::string_view whom, Request wanted, milliseconds deadline,
               control::completion<Value> finish, Read read) {
  using control::action_fault;
  const auto fail = [finish](action_fault fault, const std::string& text) {
    finish(base::failure{control::action_failure{
        fault, text,
        fault == action_fault::timed_out ? "" : "`cafctl pool ls` and `order ls` show the current state"}});
  };
  const auto found = process::services_of(system).names().whereis(whom);
  if (!found)
    return fail(action_fault::unavailable, "the pools of this node do not run now: this request has sent nothing");
  wanted.until =
      base::clock::now() + deadline - std::min(deadline / 4, milliseconds{100}); // it says why better than a timeout
  ask_once<session::order_outcome>(
      system, found->holder, std::string{whom}, std::move(wanted), deadline,
      [finish, fail, read](const base::result<session::order_outcome, control::action_failure>& said) {
        if (!said) // one that was killed says nothing in its last moment
          return fail(action_fault::timed_out, "the pools of this node did not answer");
        if (!said.value().is_done())
          return fail(control::action_failure_of(said.value()).fault, said.value().text);
        finish(read(said.value()));
      });
}

} // namespace

void add_pools(control::control_actions& actions, caf::actor_system& system, const control::node_views& views) {
  const auto for_sessions = [&](auto& action, pool::order_wish wish) {
    action = [own = std::move(action), &system, &views, wish](const std::string& name, milliseconds deadline,
                                                              auto finish) {
      if (views.board->find(name))
        return own(name, deadline, std::move(finish));
      ask_pools(system, pool::keeper_name, pool::pool_request{name, wish}, deadline, std::move(finish),
                [](const auto&) { return control::done{}; });
    };
  };
  for_sessions(actions.reconcile, pool::reconcile_wish{});
  for_sessions(actions.close_connection, pool::close_wish{});
  actions.rotate_pool_key = [&system](const std::string& name, bool by_force, milliseconds deadline, auto finish) {
    ask_pools(system, pool::controller_name, pool::rotate_request{name, by_force}, deadline, std::move(finish),
              [](const auto& what) { return what.text; });
  };
  actions.move_connection = [&system](const std::string& name, std::string node, bool by_force, milliseconds deadline,
                                      auto finish) {
    ask_pools(system, pool::controller_name, pool::move_request{name, std::move(node), by_force}, deadline,
              std::move(finish), [](const auto& what) { return what.text; });
  };
}

decltype(control::node_views::strategy_pools) strategy_pools_of(const std::shared_ptr<session::depot>& sessions,
                                                                std::shared_ptr<const pool::pool_board> pools) {
  return [known = std::weak_ptr{sessions}, pools = std::move(pools)] {
    return trading::strategy_pools(pools.get(), known.lock().get());
  };
}

decltype(control::node_views::instruments) instruments_of(const std::shared_ptr<session::depot>& sessions,
                                                          std::shared_ptr<const pool::pool_board> pools) {
  return [known = std::weak_ptr{sessions}, pools = std::move(pools)] {
    std::map<std::string, std::shared_ptr<const orders::instrument_book>> all;
    if (const auto depot = known.lock())
      all = depot->instruments();
    if (pools)
      pools->read([&all](const pool::pool_picture& picture) {
        all.insert(picture.instruments.begin(), picture.instruments.end());
      });
    return all;
  };
}

} // namespace cafnode::node
