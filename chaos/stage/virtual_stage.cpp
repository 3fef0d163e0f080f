#include "chaos/stage/virtual_stage.hpp"

#include "actors/pool/pool_board.hpp"
#include "chaos/script/layout.hpp"
#include "chaos/script/node_targets.hpp"
#include "chaos/script/stage_plan.hpp"
#include "control/telemetry/to_event.hpp"
#include "supervisors/words.hpp"

#include <algorithm>
#include <limits>
#include <utility>

namespace cafnode::chaos {

namespace {

constexpr std::int64_t step_us = 5'000; // how exactly the starts and ends of processes are seen
constexpr std::int64_t between_lists_us = 1'000'000;

/// The script has the requests and the faults.
run_plan empty_plan(const script_stage& wanted, std::uint64_t seed) {
  run_plan plan;
  plan.seed = seed;
  plan.world = plan_of(wanted, seed);
  plan.takes_rare_branches = false;
  return plan;
}

std::vector<seen_actor> actors_in(const control::tree_view& tree, computer& host, base::time_point now) {
  std::vector<seen_actor> actors;
  if (const auto page = tree.page("", "", std::numeric_limits<std::size_t>::max(), host.clock().at(now).steady))
    for (const auto& row : page->rows)
      actors.push_back({row.path, std::string{supervision::to_string(row.state)},
                        row.strategy == supervision::strategy::simple_one_for_one, row.restarts_in_window,
                        row.intensity});
  return actors;
}

} // namespace

virtual_stage::virtual_stage(const script_stage& wanted, std::uint64_t seed)
    : wanted_{wanted}, run_{empty_plan(wanted, seed)}, world_{run_.world()} {
  for (const auto& each : world_.computers())
    follow(*each);
}

virtual_stage::~virtual_stage() {
  for (const auto& one : nodes_)
    one->who->told().on_transition = {};
}

void virtual_stage::follow(computer& who) {
  auto made = std::make_unique<followed>();
  made->who = &who;
  made->tree = std::make_unique<control::tree_view>();
  made->region = region_names[world_.plan().nodes[nodes_.size()].region];
  who.told().on_transition = [this, one = made.get()](const supervision::event& happened) {
    if (std::exchange(one->tree_start, one->who->starts()) != one->who->starts()) {
      see_starts(*one); // the old process's end comes before the new process's events
      one->tree = std::make_unique<control::tree_view>();
    }
    one->tree->publish(happened);
    news_.push_back({now_us(), one->who->name(), control::to_event(happened)});
  };
  who.serve_strategies(); // the gateway's actors are in the tree, too
  nodes_.push_back(std::move(made));
}

// -- time -------------------------------------------------------------------------------------------------------------

void virtual_stage::wait_until(std::int64_t at_us) {
  while (now_us() < at_us) {
    world_.time().pass(std::chrono::microseconds{std::min(step_us, at_us - now_us())});
    for (const auto& one : nodes_)
      see_starts(*one);
    if (now_us() - looked_us_ >= between_lists_us) {
      looked_us_ = now_us();
      run_.observer().look();
    }
  }
}

void virtual_stage::note(const std::string& node, std::string kind) {
  told_event told;
  told.at_us = now_us();
  told.node = node;
  told.what.kind = std::move(kind);
  told.what.subject = node;
  news_.push_back(std::move(told));
}

void virtual_stage::see_starts(followed& one) {
  const bool is_up = one.who->node() != nullptr;
  const bool is_other = one.who->starts() != one.starts;
  if (one.is_up && (!is_up || is_other)) {
    note(one.who->name(), "node_down");
    run_.observer().note({"kill_node", one.who->name()}); // whoever struck what, it is gone
  }
  if (is_up && (!one.is_up || is_other) && one.starts != 0)
    note(one.who->name(), "node_up");
  one.is_up = is_up;
  one.starts = one.who->starts();
}

// -- what is seen -----------------------------------------------------------------------------------------------------

std::vector<told_event> virtual_stage::news() {
  for (const auto& one : nodes_) {
    const auto& told = one->who->told();
    for (; one->notices < told.notices.size(); ++one->notices) {
      const auto& notice = told.notices[one->notices];
      news_.push_back({told.us(notice.at.steady), one->who->name(), session::to_event(notice)});
    }
    for (; one->of_cluster < told.of_cluster.size(); ++one->of_cluster) {
      const auto& happened = told.of_cluster[one->of_cluster];
      news_.push_back({told.us(happened.at.steady), one->who->name(), happened});
    }
    for (; one->config < told.config.size(); ++one->config) {
      const auto& happened = told.config[one->config];
      news_.push_back({told.us(happened.at.steady), one->who->name(), control::to_event(happened)});
    }
    for (auto& happened : news_)
      if (nodes_.size() > 1 && happened.node == one->who->name())
        place_event(happened, one->region);
  }
  std::ranges::stable_sort(news_, {}, &told_event::at_us);
  return std::exchange(news_, {});
}

void virtual_stage::look_into(const followed& one, sight& into) {
  auto* node = one.who->node();
  const auto& name = one.who->name();
  const bool is_cluster = nodes_.size() > 1;
  if (is_cluster)
    add_tree(into, {name, one.region}, actors_in(*one.tree, *one.who, world_.time().now()), node == nullptr);
  if (node == nullptr || one.who->is_frozen(world_.time().now()))
    return;
  if (!is_cluster)
    into.actors = actors_in(*one.tree, *one.who, world_.time().now());
  into.nodes.push_back(name);
  add_members(into.members, *one.who);
  for (const auto& record : node->board().all()) {
    const auto view = record->view();
    if (!wanted_.pool)
      into.connections.push_back({record->name(), is_cluster ? name + ":/" + view.path : view.path,
                                  std::string{session::to_string(view.phase)}});
    into.orders_in_doubt += record->counters.orders_in_doubt.load();
    into.orders_open += record->counters.orders_open.load();
  }
}

/// A connection is in the phase that its owner shows, but takes no orders before its pool says so.
void virtual_stage::look_at_pool(sight& into) {
  const auto* picture = picture_of(world_);
  for (std::size_t place = 0; place < wanted_.connections; ++place) {
    const auto name = pool_connection(place);
    auto& shown =
        into.connections.emplace_back(seen_connection{name, std::string{sessions_path} + "/" + name, "closed"});
    const auto* row = picture != nullptr ? pool::row_of(picture->tables().connections, name) : nullptr;
    if (row == nullptr)
      continue;
    into.orders_in_doubt += unsettled_of(*picture, name);
    for (const auto& owner : world_.computers())
      if (const auto record =
              owner->name() == row->node && owner->node() != nullptr ? owner->node()->board().find(name) : nullptr)
        shown.phase = session::to_string(record->view().phase);
    if (shown.phase == "live" && !row->takes_orders())
      shown.phase = "reconciling";
  }
  into.orders_in_doubt += run_.users().is_idle() && picture != nullptr ? picture->tables().covers.size() : 1;
}

sight virtual_stage::look() {
  sight seen;
  for (const auto& one : nodes_)
    look_into(*one, seen);
  seen.faults = run_.faults().active();
  if (wanted_.pool)
    look_at_pool(seen);
  return seen;
}

// -- what is done -----------------------------------------------------------------------------------------------------

base::result<begun_fault, std::string> virtual_stage::begin(const fault_order& order) {
  auto struck = run_.strike(order);
  if (struck.hits.empty())
    return base::failure{std::move(struck.trouble)};
  for (const auto& one : nodes_)
    see_starts(*one);
  return begun_fault{struck.id, now_us(), std::move(struck.hits)};
}

std::string virtual_stage::heal(std::uint64_t fault) {
  static_cast<void>(run_.faults().heal(fault)); // false: it was over already
  return {};
}

void virtual_stage::ask(std::size_t index, const user_operation& wanted) {
  run_.ask(index, wanted);
}

testimony virtual_stage::told() {
  run_.observer().look();
  return run_.observer().told();
}

bool virtual_stage::copy_history(run_history& into) {
  run_.observer().look();
  into = run_.history();
  if (into.pool) // a script does not wait for the pool to come to rest
    into.pool->rest_us = into.written.told.rest_us;
  return true;
}

std::string virtual_stage::audit() {
  return std::string{world_.exchange().audit()};
}

} // namespace cafnode::chaos
