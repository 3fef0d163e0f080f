#include "chaos/script/read_script.hpp"

#include "chaos/plan/venues/simulated_venue.hpp"
#include "chaos/script/map_reader.hpp"
#include "chaos/script/proxy_checks.hpp"
#include "chaos/script/read_check.hpp"
#include "chaos/script/read_step.hpp"
#include "chaos/script/script_venue.hpp"
#include "conf/scalar.hpp"
#include "runtime/base/spelling.hpp"
#include "sim/dialects/venues.hpp"

#include <boost/json/object.hpp>
#include <boost/json/serialize.hpp>
#include <fmt/format.h>

#include <set>

namespace cafnode::chaos {

using conf::document_node;
using conf::fault_code;

namespace {

constexpr std::string_view api_version = "caf-node/v1";
constexpr std::string_view script_kind = "Chaos";
constexpr std::uint64_t connections_max = 32;
constexpr std::uint64_t nodes_max = 15;
constexpr std::uint64_t stage_proxies_max = 32;
constexpr std::uint64_t accounts_max = 5; // that exchange-sim has, unless told otherwise

boost::json::value value_of(const document_node& scalar) {
  if (const auto number = conf::read_integer(scalar.text); number && !scalar.quoted)
    return number.value();
  if (const auto flag = conf::read_boolean(scalar.text); flag && !scalar.quoted)
    return flag.value();
  return boost::json::value(scalar.text);
}

void read_settings_of_exchange(const map_reader& in, script_stage& into) {
  const auto* settings = in.find("exchange");
  if (settings == nullptr)
    return;
  boost::json::object all;
  for (const auto& member : settings->members) {
    const boost::json::object one{{member.key, value_of(member.value)}};
    if (const auto wrong = sim::check_settings(sim::venue_named(conf::word_of(into.venue)), one))
      in.sink().add(fault_code::bad_value, member.at, in.path_of("exchange"), *wrong,
                    "exchange-sim --explain-settings lists them");
    all.insert(one.begin(), one.end());
  }
  into.exchange_settings = boost::json::serialize(all);
}

conf::pool_config read_pool(const document_node& from, conf::venue venue, conf::fault_sink& sink) {
  const map_reader in{from, "stage.pool", sink, {"durability", "strategy", "cover", "predict", "spares"}};
  conf::pool_config out;
  const auto read = [&in]<class Choice>(std::string_view key, Choice& into) {
    const auto& words = conf::words_of(into);
    std::string word{conf::word_of(into)};
    in.read_word(key, word, words);
    into = static_cast<Choice>(std::ranges::find(words, word) - words.begin());
  };
  read("durability", out.durability);
  read("strategy", out.strategy);
  read("cover", out.cover);
  read("predict", out.predict);
  std::uint64_t spares = 0;
  in.read("spares", spares, 0, 8);
  out.spares = static_cast<std::uint32_t>(spares);
  out.cover_instrument =
      out.cover == conf::pool_cover::each_fill ? simulated(venue).markets.front().hedge_instrument : "";
  return out;
}

void read_proxies(const map_reader& in, script_stage& into) {
  std::uint64_t proxies = 0;
  in.read("proxies", proxies, 0, stage_proxies_max);
  into.proxies = proxies;
  const auto each = default_share().sockets;
  if (proxies > 0 && into.connections > proxies * each)
    in.blame("proxies", fault_code::contradiction,
             fmt::format("a proxy carries {} connections at most, and there are {}", each, into.connections),
             fmt::format("write 'proxies: {}' or more", (into.connections + each - 1) / each));
}

script_stage read_stage(const document_node& from, conf::venue venue, conf::fault_sink& sink) {
  const map_reader in{
      from,
      "stage",
      sink,
      {"connections", "accounts", "exchange", "nodes", "distances", "placement", "pool", "proxies", "program"}};
  script_stage out;
  out.venue = venue;
  std::uint64_t connections = out.connections, accounts = out.accounts;
  in.read("connections", connections, 1, connections_max);
  in.read("accounts", accounts, 1, accounts_max);
  if (accounts > connections)
    in.blame("accounts", fault_code::contradiction, "there are more accounts than connections");
  out.connections = connections;
  out.accounts = accounts;
  std::uint64_t nodes = out.nodes;
  std::string apart{distance_words.front()};
  in.read("nodes", nodes, 1, nodes_max);
  in.read_word("distances", apart, {distance_words.begin(), distance_words.end()});
  if (nodes == 1 && in.has("distances"))
    in.blame("distances", fault_code::contradiction, "distances need more than one node", "add 'nodes: 3'");
  std::string placement = "spread";
  in.read_word("placement", placement, {"spread", "metro"});
  out.is_metro = placement == "metro";
  if (nodes < 3 && in.has("placement"))
    in.blame("placement", fault_code::contradiction, "it takes three nodes to place voters", "add 'nodes: 3'");
  if (const auto* pool = in.find("pool"))
    out.pool = read_pool(*pool, venue, sink);
  if (out.pool && (nodes < 3 || accounts > 1 || connections >= out.pool->sessions_max))
    in.blame("pool", fault_code::contradiction,
             "a pool is for three nodes or more, one account, and 15 connections at most");
  in.read("program", out.has_program);
  if (out.has_program && !out.pool)
    in.blame("program", fault_code::contradiction, "a program trades in a pool", "add 'nodes: 3' and 'pool: {}'");
  out.nodes = nodes;
  out.apart = distances_of(apart);
  read_proxies(in, out);
  read_settings_of_exchange(in, out);
  return out;
}

void read_checks(const map_reader& in, std::string_view key, std::vector<script_check>& into) {
  in.each(key, checks_max, [&](const document_node& each, const std::string& path) {
    into.push_back(read_check(each, path, in.sink()));
  });
}

/// A steady state is how things are, not how they have changed.
void refuse_rises(const std::vector<script_check>& checks, conf::fault_sink& sink) {
  for (const auto& one : checks)
    if (one.rises_at_most)
      sink.add(fault_code::contradiction, one.where, "steady_state.checks",
               "rises_at_most is for invariants and guards");
    else if (one.subject == looks_at::event)
      sink.add(fault_code::contradiction, one.where, "steady_state.checks", "an event is not a state",
               "move this check to 'invariants'");
}

script_check usual(looks_at subject, std::string name, std::string state) {
  script_check what;
  what.subject = subject;
  what.name = std::move(name);
  what.state = std::move(state);
  return what;
}

steady_state read_steady(const map_reader& top, const script_stage& stage) {
  steady_state out;
  if (const auto* from = top.find("steady_state")) {
    const map_reader in{*from, "steady_state", top.sink(), {"within", "hold", "checks"}};
    in.read("within", out.within);
    in.read("hold", out.hold);
    if (out.hold > out.within)
      in.blame("hold", fault_code::contradiction, "it has to hold for longer than the script waits for it",
               "write a longer 'within'");
    read_checks(in, "checks", out.checks);
    refuse_rises(out.checks, top.sink());
  }
  if (out.checks.empty()) {
    out.has_default_checks = true;
    out.checks = {usual(looks_at::connection, "all", "live"), usual(looks_at::actor, "all", "running"),
                  usual(looks_at::count, "orders_in_doubt", "")};
    out.checks.back().at_most = 0;
    if (stage.nodes > 1) {
      out.checks.push_back(usual(looks_at::node, "all", "up"));
      if (!stage.pool)
        out.checks.push_back(usual(looks_at::node, "node-1", "MASTER"));
    }
  }
  return out;
}

void check_header(const map_reader& in, std::string_view key, std::string_view wanted) {
  if (!base::equal_ignoring_case(in.text(key).value_or(""), wanted))
    in.blame(key, fault_code::wrong_version,
             in.has(key) ? fmt::format("{} must be {}", key, wanted) : fmt::format("{} is missing", key),
             fmt::format("write '{}: {}'", key, wanted));
}

void read_what_happens(const map_reader& in, script& into) {
  in.each("steps", steps_max, [&](const document_node& each, const std::string& path) {
    into.steps.push_back(read_step(each, path, in.sink()));
  });
  if (const auto* random = in.find("random"))
    into.random = read_random(*random, "random", in.sink());
  if (const auto* load = in.find("workload"))
    into.workload = read_workload(*load, "workload", in.sink());
  if (const auto* sweep = in.find("each_actor")) {
    into.sweep = read_sweep(*sweep, "each_actor", in.sink());
    if (in.has("steps") || in.has("random"))
      in.blame("each_actor", fault_code::contradiction, "each_actor makes the steps of its script",
               "make two scripts of it");
  } else if (in.has("steps") == in.has("random") && in.map().kind == conf::node_kind::map)
    in.blame(in.has("random") ? "random" : "", fault_code::missing_key,
             in.has("random") ? "a script has steps, or random ones" : "nothing happens in this script",
             in.has("random") ? "make two scripts of it" : "add 'steps:' or 'random:'");
}

std::chrono::milliseconds longest(const script_step& step) {
  auto span = step.wait;
  for (const auto& fault : step.faults)
    span = std::max(span, fault.what.lasts);
  for (const auto& expects : step.expects)
    span = std::max(span, expects.span);
  return span;
}

/// How long the steps go on when each expectation takes all the time that it has.
std::chrono::microseconds longest(const script& made) {
  std::chrono::microseconds in_turn{0};
  auto latest = std::chrono::microseconds{made.random.lasts};
  for (const auto& step : made.steps)
    if (step.at)
      latest = std::max<std::chrono::microseconds>(latest, *step.at + longest(step));
    else
      in_turn += longest(step);
  if (!made.workload.operations.empty())
    latest = std::max(latest, made.workload.operations.back().at);
  return std::max(in_turn, latest);
}

/// What a timeout cuts off can neither hold nor fail.
void check_time(const script& made, const map_reader& top) {
  if (const auto needed = longest(made); needed > made.timeout)
    top.blame("timeout", fault_code::contradiction,
              fmt::format("the steps may take {}, and the timeout is {}",
                          conf::write_duration(std::chrono::ceil<std::chrono::milliseconds>(needed)),
                          conf::write_duration(made.timeout)),
              "write a longer 'timeout:'");
}

bool fills_disks(const script& made) {
  const auto fills = [](const script_fault& one) { return one.what.type == "disk_fills"; };
  return std::ranges::any_of(made.steps, [&](const auto& step) { return std::ranges::any_of(step.faults, fills); }) ||
         std::ranges::any_of(made.random.faults, [&](const auto& one) { return fills(one.what); });
}

script read_top(const document_node& root, std::optional<conf::venue> venue, conf::fault_sink& sink) {
  const map_reader in{root,
                      "",
                      sink,
                      {"apiVersion", "kind", "name", "description", "seed", "timeout", "venue", "stage", "guard",
                       "steady_state", "invariants", "workload", "steps", "random", "each_actor", "heal"}};
  script out;
  check_header(in, "apiVersion", api_version);
  check_header(in, "kind", script_kind);
  if (!in.has("name") && root.kind == conf::node_kind::map)
    in.blame("", fault_code::missing_key, "the script has no name", "add 'name: what-it-shows'");
  in.read_name("name", out.name);
  in.read("description", out.description);
  in.read("seed", out.seed, 0, UINT64_MAX);
  in.read("timeout", out.timeout);
  std::string written{conf::word_of(out.stage.venue)};
  in.read_word("venue", written, conf::words_of(out.stage.venue));
  const auto own_venue = venue_named(written).value_or(out.stage.venue);
  out.stage.venue = venue.value_or(own_venue);
  if (const auto* stage = in.find("stage"))
    out.stage = read_stage(*stage, out.stage.venue, sink);
  read_checks(in, "guard", out.guard);
  read_checks(in, "invariants", out.invariants);
  out.steady = read_steady(in, out.stage);
  read_what_happens(in, out);
  out.stage.has_small_disks = fills_disks(out);
  if (const auto* heal = in.find("heal"))
    map_reader{*heal, "heal", sink, {"within"}}.read("within", out.heal_within);
  check_time(out, in);
  rename_exchange(out, own_venue);
  return out;
}

/// Gives every step and check an id, so that a report can name it; one that is there twice is a fault.
class namer {
public:
  explicit namer(conf::fault_sink& sink) : sink_{sink} {}

  void name(std::string& id, std::string_view usual, std::size_t place, conf::position where) {
    if (id.empty())
      id = fmt::format("{}-{}", usual, place + 1);
    if (!seen_.insert(id).second)
      sink_.add(fault_code::not_unique, where, {}, fmt::format("the id '{}' is there twice", id));
  }

private:
  conf::fault_sink& sink_;
  std::set<std::string> seen_;
};

void name_all(std::vector<script_check>& checks, std::string_view usual, conf::fault_sink& sink) {
  namer names{sink};
  for (std::size_t i = 0; i < checks.size(); ++i)
    names.name(checks[i].id, usual, i, checks[i].where);
}

void name_all(script& made, conf::fault_sink& sink) {
  name_all(made.guard, "guard", sink);
  name_all(made.invariants, "invariant", sink);
  name_all(made.steady.checks, "check", sink);
  namer steps{sink};
  for (std::size_t i = 0; i < made.steps.size(); ++i) {
    auto& step = made.steps[i];
    steps.name(step.id, "step", i, step.where);
    namer expects{sink};
    for (std::size_t k = 0; k < step.expects.size(); ++k)
      expects.name(step.expects[k].what.id, "expect", k, step.expects[k].what.where);
  }
}

} // namespace

std::optional<script> read_script(const conf::source& from, conf::fault_sink& sink, std::optional<conf::venue> venue) {
  const auto root = conf::parse_document(from, sink, "see conf/chaos/kill-one-actor.yaml for a short example");
  if (!root)
    return std::nullopt;
  auto made = read_top(*root, venue, sink);
  name_all(made, sink);
  made.text = from.text();
  return made;
}

} // namespace cafnode::chaos
