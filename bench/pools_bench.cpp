#include "bench/pools_bench.hpp"

#include "actors/pool/plan/node_selector.hpp"
#include "bench/bulk_bench.hpp"
#include "bench/contest.hpp"
#include "bench/edits_bench.hpp"
#include "bench/flatten_bench.hpp"
#include "bench/home_lost_bench.hpp"
#include "bench/idle_node_bench.hpp"
#include "bench/pool_bed.hpp"
#include "bench/program_lost_bench.hpp"
#include "bench/stop_bench.hpp"
#include "chaos/plan/world_plan.hpp"
#include "chaos/script/scene.hpp"

#include <fmt/format.h>

#include <set>

namespace cafnode::bench {

using namespace std::chrono_literals;
using chaos::list_in;
using chaos::number_in;
using chaos::text_in;

namespace {

constexpr std::size_t resting = 12;
constexpr std::size_t big_rounds_max = 3; // each has a cluster of its own
constexpr auto refill = 5500ms;           // of all credits
constexpr auto demand_ends = 11s;         // a node that was busy gives the others their quotas back

double quantile(std::vector<double> all, std::size_t percent) {
  std::ranges::sort(all);
  return all[std::min(all.size() - 1, all.size() * percent / 100)];
}

double ms_of(std::int64_t us) {
  return static_cast<double>(us) / 1000;
}

bool has_spares(const std::string& name) {
  return name == "node_killed" || name == "node_killed_prompt" || name == "node_killed_prompt_rested" ||
         name == "node_killed_spares_continents";
}

chaos::script_stage stage_for(const std::string& name) {
  chaos::script_stage stage;
  stage.nodes = name.starts_with("region") ? 5 : 3;
  stage.apart = name.ends_with("continents") ? chaos::distances::continents : chaos::distances::metro;
  const auto& venues = conf::words_of(conf::venue{});
  if (const auto named = std::ranges::find(venues, name.substr(0, name.find('_'))); named != venues.end())
    stage.venue = static_cast<conf::venue>(named - venues.begin());
  if (name.find("prompt") != std::string::npos)
    stage.exchange_settings = R"({"cod_delay_max_ms":0})";
  stage.pool.emplace().rebalance = false;
  if (has_spares(name))
    stage.pool->spares = 2;
  return stage;
}

/// Gives their labels.
std::vector<std::string> fill_book(pool_bed& bed) {
  bed.rest(refill);
  std::vector<std::string> labels;
  while (labels.size() < resting)
    labels.push_back(bed.place("node-1", chaos::pool_connection(labels.size() % 4)));
  return labels;
}

/// Gives what has come back its part again, as a pool does by itself after 10 s. The orders are placed anew there: the
/// next loss would not cancel adopted ones.
void even_out(pool_bed& bed, std::vector<std::string>& labels) {
  bed.rest(2s); // a node is heard before it has enrolled anew
  const auto pool = bed.pool();
  const auto& members = list_in(pool, "connections");
  std::map<std::string, int> in_region;
  for (const auto& each : members)
    ++in_region[text_in(each, "region")];
  if (in_region.size() == 3)
    return;
  const auto crowded = static_cast<std::size_t>(
      std::ranges::max_element(members, {}, [&](const auto& each) { return in_region[text_in(each, "region")]; }) -
      members.begin());
  const auto name = chaos::pool_connection(crowded);
  bed.ask("node-1", "POST", "/api/v1/connections/" + name + "/move");
  for (auto each = crowded; each < resting; each += 4) {
    bed.rest(1s);
    bed.ask("node-1", "DELETE", "/api/v1/orders?id=" + labels[each]);
    labels[each] = bed.place("node-1", name);
  }
}

/// A node or a region that has connections, and is master or not as the case wants it.
std::string choose_victim(pool_bed& bed, const std::string& name, std::size_t round) {
  bed.rest({});
  const auto pool = bed.pool();
  const auto& member = list_in(pool, "connections")[round % 4];
  const auto node = text_in(member, "node");
  if (name.starts_with("master") || (name.find("node_") != std::string::npos && text_in(pool, "coordinator") == node))
    bed.wait_for("another node is master", [&] {
      return static_cast<bool>(chaos::json_caller{bed.stage().address_of(0)}.call(
          "POST", "/api/v1/master/transfer" + (name.starts_with("master") ? "?to=" + node : "")));
    });
  return name.starts_with("region") ? text_in(member, "region") : node;
}

/// The node that is called `victim`, or all nodes of the region that is called so.
std::set<std::string> nodes_of(pool_bed& bed, const std::string& victim) {
  std::set<std::string> names;
  const auto listed = bed.ask("node-1", "GET", "/api/v1/nodes");
  for (const auto& each : list_in(listed, "nodes"))
    if (text_in(each, "name") == victim || text_in(each, "region") == victim)
      names.insert(text_in(each, "name"));
  require(!names.empty(), fmt::format("no node or region is called '{}'", victim));
  return names;
}

struct loss_times {
  std::vector<double> proven, live_again;
  std::size_t spares_taken = 0;
};

/// By the stage's clock.
struct recovery {
  std::int64_t proven_us = 0;
  std::int64_t live_again_us = 0;
  std::size_t spares_taken = 0;
};

recovery wait_for_restoration(pool_bed& bed, std::int64_t at) {
  auto& stage = bed.stage();
  std::int64_t proven = at, placed = at;
  std::size_t spares_taken = 0;
  bed.wait_for("all orders live again", [&] {
    for (const auto& each : stage.news())
      if (each.what.kind == "order_changed" && chaos::text_field(each.what, "source") == "query")
        proven = std::max(proven, each.at_us);
      else if (each.what.cause.starts_with("takes the socket of"))
        ++spares_taken;
    std::size_t live = 0;
    for (const auto& [id, order] : chaos::read_audit(stage.audit()).orders) {
      live += order.lives() ? 1 : 0;
      placed = std::max(placed, order.placed_us);
    }
    return live == resting && proven > at && placed > at; // or the log has not shown the loss yet
  });
  return {proven, std::max(placed, proven), spares_taken};
}

/// Where orders go on resting, they are live again when each of the `lost` connections is live at its new owner.
recovery wait_for_adoption(pool_bed& bed, std::set<std::string> lost) {
  recovery done;
  bed.wait_for("all orders are adopted", [&] {
    for (const auto& each : bed.stage().news()) {
      const auto& event = each.what;
      const auto connection = lost.find(event.subject.substr(event.subject.rfind('/') + 1));
      if (connection != lost.end() && event.kind == "reconciled")
        done.proven_us = std::max(done.proven_us, each.at_us);
      if (connection != lost.end() && event.kind == "phase_changed" && chaos::text_field(event, "to") == "live") {
        done.live_again_us = std::max(done.live_again_us, each.at_us);
        lost.erase(connection);
      }
    }
    return lost.empty();
  });
  return done;
}

/// Edits each order, and checks that the exchange has seen that, and no new order since `at`.
void check_adopted(pool_bed& bed, const std::vector<std::string>& labels, const std::string& node, std::int64_t at) {
  const auto price = 30'000 + at / chaos::log_second % 10'000; // another in each round
  for (const auto& label : labels)
    bed.ask(node, "PATCH", "/api/v1/orders", fmt::format(R"({{"id":"{}","price":"{}"}})", label, price));
  bed.wait_for("the exchange has edited every order", [&] {
    std::size_t edited = 0;
    for (const auto& [id, order] : chaos::read_audit(bed.stage().audit()).orders) {
      if (order.placed_us > at)
        throw std::runtime_error{"the order " + id + " was placed again instead of being adopted"};
      edited += order.lives() && order.steps.back().at_us > at ? 1 : 0;
    }
    return edited == resting;
  });
}

void lose(pool_bed& bed, const std::string& victim, const std::vector<std::string>& labels, loss_times& ours,
          loss_times& stated) {
  auto& stage = bed.stage();
  const auto before = bed.pool();
  for (const auto& each : list_in(before, "losses"))
    if (text_in(each, "name") == victim && text_in(each, "why_not").empty()) {
      stated.proven.push_back(static_cast<double>(number_in(each, "proven_ms")));
      stated.live_again.push_back(static_cast<double>(number_in(each, "live_again_ms")));
    }
  if (stated.proven.size() == ours.proven.size()) // a false alarm has just changed things
    return;
  const auto nodes = nodes_of(bed, victim);
  std::set<std::string> lost;
  for (const auto& each : list_in(before, "connections"))
    if (nodes.contains(text_in(each, "node")))
      lost.insert(text_in(each, "name"));
  const bool adopts = before.at("orders_outlive_node").as_bool();
  static_cast<void>(stage.news());
  const auto at = stage.now_us();
  for (const auto& node : nodes)
    stage.kill(node);
  const auto done = adopts ? wait_for_adoption(bed, lost) : wait_for_restoration(bed, at);
  ours.proven.push_back(ms_of(done.proven_us - at));
  ours.live_again.push_back(ms_of(done.live_again_us - at));
  ours.spares_taken += done.spares_taken;
  if (adopts)
    check_adopted(bed, labels, text_in(before, "coordinator"), at);
  for (const auto& node : nodes)
    stage.restart(node);
}

bench_case loss_case(const std::string& name, const pools_options& options) {
  pool_bed bed{stage_for(name), options.folder};
  auto labels = fill_book(bed);
  loss_times ours, stated;
  for (std::size_t round = 0; ours.proven.size() < options.rounds; ++round) {
    if (round > 2 * options.rounds + 2)
      throw std::runtime_error{"no bound is stated"};
    progress("rounds", ours.proven.size(), options.rounds);
    if (!name.ends_with("again"))
      even_out(bed, labels);
    const auto victim = choose_victim(bed, name, round);
    bed.rest(name.ends_with("rested") ? demand_ends + refill : refill);
    lose(bed, victim, labels, ours, stated);
  }
  const auto figures_of = [](const loss_times& of) -> figures {
    return {{"proven_p50_ms", quantile(of.proven, 50)},
            {"proven_p99_ms", quantile(of.proven, 99)},
            {"live_again_p50_ms", quantile(of.live_again, 50)},
            {"live_again_p99_ms", quantile(of.live_again, 99)}};
  };
  bench_case done{name,
                  figures_of(ours),
                  {{"bound", figures_of(stated)}},
                  {{"proven_p99_ms", "proven"}, {"live_again_p99_ms", "live_again"}},
                  {{"bound", "live_again", 1.15}, {{}, "worst_round_percent", 115}}};
  if (name == "node_killed" || name == "node_killed_prompt")
    done.aims.push_back({{}, "live_again_p50_ms", 100});
  if (has_spares(name) && ours.spares_taken == 0)
    throw std::runtime_error{"no connection took the socket of a spare"};
  if (has_spares(name))
    done.ours.emplace_back("spares_taken", static_cast<double>(ours.spares_taken));
  std::ranges::transform(ours.live_again, stated.live_again, ours.live_again.begin(), std::divides{});
  done.ours.emplace_back("worst_round_percent", 100 * quantile(ours.live_again, 100)); // each beside its own bound
  return done;
}

/// An order that the exchange has done nothing to since it came has its place in the queue.
bench_case move_case(const pools_options& options) {
  pool_bed bed{stage_for("move"), options.folder};
  fill_book(bed);
  std::vector<double> gaps;
  for (std::size_t round = 0; round < options.rounds; ++round) {
    progress("rounds", round, options.rounds);
    bed.rest(2500ms);
    const auto owner = [&bed, round] { return text_in(list_in(bed.pool(), "connections").at(round % 4), "node"); };
    const auto before = owner();
    const auto at = bed.stage().now_us();
    bed.ask("node-1", "POST", "/api/v1/connections/" + chaos::pool_connection(round % 4) + "/move");
    gaps.push_back(ms_of(bed.stage().now_us() - at));
    bed.wait_for("the connection is on another node", [&] { return owner() != before; });
  }
  bed.rest(1s);
  const auto all = chaos::read_audit(bed.stage().audit()).orders;
  const auto lost =
      static_cast<double>(std::ranges::count_if(all, [](const auto& each) { return each.second.steps.size() > 1; }));
  return {"move",
          {{"gap_p50_ms", quantile(gaps, 50)},
           {"gap_p99_ms", quantile(gaps, 99)},
           {"orders_lost", lost},
           {"queue_position_kept", resting - lost}},
          {},
          {},
          {{{}, "orders_lost", 0}}};
}

bench_case placement_case(const pools_options& options) {
  pool::pool_tables tables;
  std::vector<pool::linked_node> links;
  auto& spec = tables.pools["quotes"].spec = {"quotes", "deribit", "deribit/main", 1000};
  spec.rules.node_max = 100;
  for (std::uint32_t each = 0; each < 15; ++each) {
    auto& node = tables.nodes[links.emplace_back(pool::linked_node{fmt::format("node-{}", each), true}).node];
    node.is = {std::string{chaos::region_names[each % 3]}, fmt::format("10.0.0.{}", each), {spec}};
    node.said.reaches = {{"deribit", 1000 + 9000 * each, 300 * each}};
  }
  pool::lookout seen;
  seen.look(tables, links, {});
  std::vector<double> times;
  while (times.size() < options.rounds) {
    const auto began = base::clock::now();
    pool::node_selector nodes{tables, seen, spec};
    for (std::uint32_t each = 0; each < spec.count; ++each)
      nodes.add(nodes.best()->node, 1);
    times.push_back(ms_of((base::clock::now() - began) / 1us));
  }
  return {
      "placement", {{"p50_ms", quantile(times, 50)}, {"p99_ms", quantile(times, 99)}}, {}, {}, {{{}, "p99_ms", 50}}};
}

/// On the node that has the connection, which is made master: the times of orders and of bare commits, in microseconds.
std::pair<std::vector<double>, std::vector<double>> place_times(conf::pool_durability durability, std::size_t rounds,
                                                                const std::string& folder) {
  auto wanted = stage_for({});
  wanted.connections = 1;
  wanted.pool->durability = durability;
  pool_bed bed{wanted, folder};
  const auto node = choose_victim(bed, "master", 0);
  bed.place(node, "quotes"); // a block of labels is for what has been traded
  bed.rest(refill);
  std::map<std::string, std::int64_t> asked;
  std::vector<double> orders, commits;
  while (asked.size() < rounds) {
    progress("rounds", asked.size(), rounds);
    bed.rest(210ms);
    const auto before = bed.stage().now_us();
    bed.ask(node, "POST", "/api/v1/log/value?key=user/bench", R"({"value":"1"})");
    const auto between = bed.stage().now_us();
    bed.ask(node, "GET", "/api/v1/log/value?key=user/bench"); // the same way, without a commit
    commits.push_back(static_cast<double>(2 * between - before - bed.stage().now_us()));
    bed.rest(210ms);
    const auto at = bed.stage().now_us();
    asked[bed.place(node, "quotes")] = at;
  }
  bed.rest(1s);
  const auto logged = chaos::read_audit(bed.stage().audit());
  for (const auto& [label, at] : asked)
    orders.push_back(static_cast<double>(logged.orders.at(logged.ids_by_label.at(label).front()).placed_us - at));
  return {orders, commits};
}

bench_case run_pools_case(const std::string& name, const pools_options& options) {
  const auto few_rounds = std::min(options.rounds, big_rounds_max);
  if (name == "move")
    return move_case(options);
  if (name == "placement")
    return placement_case(options);
  if (name == "big_takeover")
    return big_takeover_case(few_rounds, options.folder);
  if (name == "edits")
    return edits_case(options.folder);
  if (name == "idle_node")
    return idle_node_case(options.folder);
  if (name == "cancel_all")
    return cancel_all_case(options.folder);
  if (name == "halt" || name == "halt_exclusive")
    return halt_case(name == "halt_exclusive", options.rounds, options.folder);
  if (name == "cancel_alone")
    return cancel_alone_case(few_rounds, options.folder);
  if (name == "flatten")
    return flatten_case(options.rounds, options.folder);
  if (name == "bad_day")
    return bad_day_case(options.folder);
  if (name == "home_lost")
    return home_lost_case(few_rounds, options.folder);
  if (name == "home_lost_near")
    return home_lost_near_case(few_rounds, options.folder);
  if (name == "program_lost")
    return program_lost_case(few_rounds, options.folder);
  return loss_case(name, options);
}

} // namespace

report run_pools(const pools_options& options) {
  report out{"pools", {}};
  for (const auto& name : options.cases) {
    progress(name);
    out.cases.push_back(run_pools_case(name, options));
  }
  return out;
}

bench_case place_quorum_case(std::size_t rounds, const std::string& folder) {
  std::vector<double> ours, commits, ahead, stand_in;
  run_in_drawn_order({[&] { std::tie(ours, commits) = place_times(conf::pool_durability::quorum, rounds, folder); },
                      [&] { ahead = place_times(conf::pool_durability::direct, rounds, folder).first; },
                      [&] { stand_in = place_times(conf::pool_durability::direct, rounds, folder).first; }});
  return {"place_quorum",
          percentiles(ours),
          {{"direct", percentiles(ahead)},
           {"commit", percentiles(commits)},
           {"bound", {{"p50_us", quantile(ahead, 50) + quantile(commits, 50)}}}},
          {{"p50_us", "p50"}},
          {{"bound", "p50", 1.15}},
          control_run{"direct", percentiles(stand_in), percentiles(ahead), run_tolerance}};
}

} // namespace cafnode::bench
