#include "control/view_json.hpp"

#include "actors/orders/order_records.hpp"
#include "actors/risk/risk_board.hpp"
#include "control/egress/egress_json.hpp"
#include "control/egress/egress_summary.hpp"
#include "control/events/alarm_tally.hpp"
#include "control/generated/connections.hpp"
#include "control/generated/node.hpp"
#include "control/orders/order_holders.hpp"
#include "control/pools/pool_summary.hpp"
#include "control/readiness.hpp"
#include "control/strategies/strategy_json.hpp"
#include "control/tree/services_root.hpp"
#include "runtime/cluster/cluster_board.hpp"
#include "runtime/cluster/master/master_board.hpp"
#include "runtime/faults/fault_desk.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::control {

namespace {

using session::phase;

constexpr std::size_t dead_letters_shown = 10; // the latest samples

constexpr std::array phases{phase::idle,        phase::dialing, phase::authenticating, phase::subscribing,
                            phase::reconciling, phase::live,    phase::draining,       phase::closed};

/// What all connections of a node add up to.
struct totals {
  std::array<std::uint64_t, phases.size()> in_phase{};
  std::uint64_t connections = 0;
  std::uint64_t asked = 0, answered = 0, missed = 0, by_client = 0;
  std::uint64_t orders_sent = 0, orders_open = 0, orders_in_doubt = 0;
  std::vector<std::string> obstacles; // of the node's own connections; pools tell of theirs

  [[nodiscard]] std::uint64_t live() const { return in_phase[static_cast<std::size_t>(phase::live)]; }
};

totals total_of(const session::board& board) {
  totals sum;
  for (const auto& record : board.all()) {
    const auto& counted = record->counters;
    ++sum.connections;
    const auto view = record->view();
    ++sum.in_phase[static_cast<std::size_t>(view.phase)];
    if (view.has_own_orders && view.phase == phase::live && !view.obstacle.empty())
      sum.obstacles.push_back(fmt::format("{} can send no order: {}", view.name, view.obstacle));
    if (auto trouble = setup_trouble(view); !trouble.empty())
      sum.obstacles.push_back(std::move(trouble));
    sum.asked += counted.heartbeats_asked.load(std::memory_order_relaxed);
    sum.answered += counted.heartbeats_answered.load(std::memory_order_relaxed);
    sum.missed += counted.heartbeats_missed.load(std::memory_order_relaxed);
    sum.by_client += counted.heartbeats_by_client.load(std::memory_order_relaxed);
    sum.orders_sent += counted.orders_sent.load(std::memory_order_relaxed);
    sum.orders_open += counted.orders_open.load(std::memory_order_relaxed);
    sum.orders_in_doubt += counted.orders_in_doubt.load(std::memory_order_relaxed);
  }
  return sum;
}

std::string config_refusal(const node_views& views) {
  return views.why_config_refused ? views.why_config_refused() : std::string{};
}

/// No connection or pool shows that a service is down, such as the guard of the loss limits.
void add_waiting_services(std::vector<std::string>& troubles, const node_views& views) {
  constexpr std::size_t rows_max = 100;
  const auto root = services_root(views.facts.region);
  if (const auto page = views.tree->page(root, {}, rows_max, views.clock->now().steady))
    for (const auto& row : page->rows)
      if (row.state == supervision::child_state::waiting)
        troubles.push_back(row.path + " is down, and waits for its restart");
}

/// Such an actor may hold a thread, and the cause of its stall may strike again.
void add_zombies(std::vector<std::string>& troubles, const node_views& views) {
  auto paths = views.tree->zombie_paths();
  paths.resize(std::min(paths.size(), stall_table::named_max));
  for (const auto& path : paths)
    troubles.push_back(path + " was replaced, and the old actor is still stuck: restart the node if that lasts");
}

/// What is not as it should be, in sentences for the operator; none: all is well.
std::vector<std::string> what_is_wrong(const node_views& views, const totals& sum, const tree_counts& tree) {
  auto all = views.tree->stalls().sentences();
  if (auto refusal = config_refusal(views); !refusal.empty())
    all.push_back(std::move(refusal));
  if (auto refuses = why_no_orders(views); !refuses.empty())
    all.push_back("no new order is taken: " + refuses);
  else
    all.insert(all.end(), sum.obstacles.begin(), sum.obstacles.end());
  if (views.is_gateway_full->load())
    all.emplace_back(gateway_is_full);
  if (sum.live() != sum.connections)
    all.push_back(fmt::format("{} of {} connections are not live", sum.connections - sum.live(), sum.connections));
  if (const auto view = views.cluster ? views.cluster->latest() : nullptr; view && !view->trouble.empty())
    all.push_back(view->trouble);
  const auto log = views.master ? views.master->latest() : consensus::log_status{};
  if (!log.why_not.empty())
    all.push_back("no master is known here: " + log.why_not);
  if (!log.why_not.ends_with(log.trouble))
    all.push_back(log.trouble);
  if (views.pools)
    std::ranges::move(pool_troubles(*views.pools, views.clock->now().steady), std::back_inserter(all));
  std::ranges::move(egress_troubles(view_of(views.egress.get())), std::back_inserter(all));
  std::ranges::move(risk_troubles(views), std::back_inserter(all));
  if (auto trouble = history_trouble(views); !trouble.empty())
    all.push_back(std::move(trouble));
  if (tree.waiting != 0)
    add_waiting_services(all, views);
  if (tree.zombies != 0)
    add_zombies(all, views);
  if (tree.gave_up != 0)
    all.push_back(fmt::format("{} supervisors gave up", tree.gave_up));
  return all;
}

/// Connections of a node that is not heard are not known to be live, and others may have them by now.
api::cluster_counts describe_cluster(const node_views& views) {
  const auto& board = *views.cluster;
  const auto log = views.master->latest();
  std::uint64_t nodes = 0, up = 0, connections = 0, live = 0;
  const auto view = board.latest();
  for (const auto& row : view->rows) {
    if (row.state == cluster::member_state::left)
      continue;
    ++nodes;
    const auto moved = views.pools && !cluster::is_heard(row.state) ? taken_from(*views.pools, row.about.node) : 0;
    connections += row.about.health.connections - std::min<std::uint64_t>(moved, row.about.health.connections);
    up += cluster::is_heard(row.state) ? 1 : 0;
    live += cluster::is_heard(row.state) ? row.about.health.live : 0;
  }
  return {.nodes = nodes,
          .up = up,
          .connections = connections,
          .role = word_of(log.role),
          .epoch = log.term,
          .master = api::unless_empty(log.master),
          .live = live,
          .insecure = board.is_insecure()};
}

node_health health_from(node_stage stage, bool is_well) {
  if (stage == node_stage::draining)
    return node_health::draining;
  if (stage == node_stage::starting)
    return node_health::starting;
  return is_well ? node_health::ok : node_health::degraded;
}

std::int64_t milliseconds_between(base::time_point from, base::time_point to) {
  return std::max<std::int64_t>(0, std::chrono::duration_cast<std::chrono::milliseconds>(to - from).count());
}

api::node_facts describe_node(const node_facts& facts, base::moment now) {
  return {.name = facts.name,
          .region = facts.region,
          .version = facts.version,
          .pid = facts.pid,
          .started = facts.started.wall,
          .uptime_ms = milliseconds_between(facts.started.steady, now.steady)};
}

api::phase_counts describe_phases(const totals& sum) {
  const auto count = [&sum](phase which) { return sum.in_phase[static_cast<std::size_t>(which)]; };
  return {.idle = count(phase::idle),
          .dialing = count(phase::dialing),
          .authenticating = count(phase::authenticating),
          .subscribing = count(phase::subscribing),
          .reconciling = count(phase::reconciling),
          .live = count(phase::live),
          .draining = count(phase::draining),
          .closed = count(phase::closed)};
}

api::supervision_counts describe_tree_counts(const tree_counts& counted) {
  return {.supervisors = counted.supervisors,
          .workers = counted.workers,
          .running = counted.running,
          .waiting = counted.waiting,
          .restarts = counted.restarts,
          .gave_up = counted.gave_up,
          .circuits_open = counted.circuits_open,
          .zombies = counted.zombies,
          .dropped = counted.dropped};
}

api::dead_letters describe_dead_letters(const process::dead_letter_report& report) {
  using kind = process::dead_letter_kind;
  static_assert(process::dead_letter_kinds == 5, "each kind needs a field in the table");
  const auto count = [&report](kind which) { return report.counts[static_cast<std::size_t>(which)]; };
  std::uint64_t total = 0;
  for (const auto each : report.counts)
    total += each;
  api::list<api::dead_letter> samples;
  const auto first = report.samples.size() - std::min(report.samples.size(), dead_letters_shown);
  for (auto each = first; each < report.samples.size(); ++each) {
    const auto& letter = report.samples[each];
    samples.add(api::dead_letter{.at = letter.at.wall,
                                 .kind = process::to_string(letter.kind),
                                 .receiver = letter.receiver,
                                 .content = letter.content});
  }
  return {.unexpected = count(kind::unexpected),
          .error_answer = count(kind::error_answer),
          .fenced = count(kind::fenced),
          .overflow = count(kind::overflow),
          .closed_mailbox = count(kind::closed_mailbox),
          .total = total,
          .samples = samples};
}

api::heartbeat_times describe_histogram(const session::duration_histogram& spans) {
  return {.count = spans.count(), .p50 = spans.quantile_us(500), .p99 = spans.quantile_us(990), .max = spans.max_us()};
}

std::optional<api::connection_close> describe_close(const session::last_close& closed) {
  if (closed.cause.empty())
    return std::nullopt;
  return api::connection_close{.cause = closed.cause, .code = closed.code, .text = closed.text, .at = closed.at.wall};
}

api::protocol_fault_counts describe_protocol_faults(const session::connection_counters& counted) {
  using kind = venues::fault_kind;
  static_assert(venues::fault_kinds == 8, "each kind needs a field in the table");
  const auto count = [&counted](kind which) {
    return api::unless_zero(counted.faults_by_kind.at(static_cast<std::size_t>(which)).load());
  };
  return {.not_json = count(kind::not_json),
          .wrong_shape = count(kind::wrong_shape),
          .unknown_reply = count(kind::unknown_reply),
          .foreign_channel = count(kind::foreign_channel),
          .bad_number = count(kind::bad_number),
          .unsolicited_error = count(kind::unsolicited_error),
          .unknown_message = count(kind::unknown_message),
          .unknown_word = count(kind::unknown_word)};
}

api::connection_heartbeats describe_heartbeats(const session::connection_counters& counted) {
  return {.base = api::heartbeat_counts{.asked = counted.heartbeats_asked.load(),
                                        .answered = counted.heartbeats_answered.load(),
                                        .missed = counted.heartbeats_missed.load(),
                                        .answered_by_client = counted.heartbeats_by_client.load()},
          .probes = counted.probes_sent.load(),
          .answer_us = describe_histogram(counted.answer_time),
          .round_trip_us = describe_histogram(counted.round_trip)};
}

api::connection_order_counts describe_order_counts(const session::connection_counters& counted) {
  return {.sent = counted.orders_sent.load(),
          .open = counted.orders_open.load(),
          .in_doubt = counted.orders_in_doubt.load(),
          .restored_within_ms = counted.restore_ms.load(),
          .matching_left = counted.matching_left.load(),
          .credits_left = counted.credits_left.load()};
}

} // namespace

std::string_view to_string(node_health value) noexcept {
  switch (value) {
  case node_health::ok:
    return "ok";
  case node_health::degraded:
    return "degraded";
  case node_health::starting:
    return "starting";
  case node_health::draining:
    return "draining";
  }
  return "unknown";
}

std::string why_no_orders(const node_views& views) {
  return views.records ? views.records->trouble() : std::string{};
}

node_health health_of(const node_views& views) {
  return verdict_of(views).health;
}

node_verdict verdict_of(const node_views& views) {
  const auto& stalls = views.tree->stalls();
  auto wrong = stalls.has_stuck_thread() ? stalls.sentences()
                                         : what_is_wrong(views, total_of(*views.board), views.tree->counts());
  const auto health = health_from(views.stage->load(), wrong.empty());
  return {health, std::move(wrong)};
}

std::string status_json(const node_views& views) {
  const base::moment now = views.clock->now();
  const totals sum = total_of(*views.board);
  const tree_counts tree = views.tree->counts();
  const auto wrong = what_is_wrong(views, sum, tree);
  const auto [halts, restrictions] = describe_halts(views);
  const auto standing = [&views](alarm_tally::level level) {
    return views.alarms->tally(level, *views.events).describe();
  };
  const api::connection_counts connections{
      .total = sum.connections, .live = sum.live(), .phases = describe_phases(sum)};
  const api::heartbeat_counts heartbeats{
      .asked = sum.asked, .answered = sum.answered, .missed = sum.missed, .answered_by_client = sum.by_client};
  const api::node_order_counts order_counts{.sent = sum.orders_sent,
                                            .open = sum.orders_open,
                                            .in_doubt = sum.orders_in_doubt,
                                            .deserted = deserted_orders(views)};
  return api::to_json(api::node_status{
      .state = to_string(health_from(views.stage->load(), wrong.empty())),
      .why = wrong,
      .config_refused = api::unless_empty(config_refusal(views)),
      .node = describe_node(views.facts, now),
      .connections = connections,
      .heartbeats = heartbeats,
      .orders = order_counts,
      .supervision = describe_tree_counts(tree),
      .dead_letters = describe_dead_letters(views.dead_letters ? views.dead_letters() : process::dead_letter_report{}),
      .halts = halts,
      .restrictions = restrictions,
      .alarm = standing(alarm_tally::level::alarm),
      .warning = standing(alarm_tally::level::warning),
      .rollback = standing(alarm_tally::level::rollback),
      .egress = describe_proxy_counts(view_of(views.egress.get())),
      .chaos = api::chaos_counts{.allowed = views.chaos != nullptr, .faults = views.chaos ? views.chaos->count() : 0},
      .cluster = views.cluster ? std::optional{describe_cluster(views)} : std::nullopt,
      .events = api::event_position{.last_seq = views.events->last_seq()}});
}

api::connection describe_connection(const session::connection_record& record, base::moment now,
                                    const std::map<std::string, std::string>& proxies) {
  const session::connection_view view = record.view();
  const auto& counted = record.counters;
  const auto proxy = proxies.find(view.name);
  const std::int64_t last_ns = counted.last_frame_ns.load(std::memory_order_relaxed);
  const base::time_point last{std::chrono::duration_cast<base::duration>(std::chrono::nanoseconds{last_ns})};
  return {.name = view.name,
          .exchange = view.exchange,
          .path = view.path,
          .phase = session::to_string(view.phase),
          .since = view.since.wall,
          .in_phase_ms = milliseconds_between(view.since.steady, now.steady),
          .cause = view.cause,
          .incarnation = view.incarnation,
          .obstacle = view.phase == phase::live ? view.obstacle : std::string{},
          .proxy = proxy == proxies.end() ? std::nullopt : std::optional{proxy->second},
          .last_close = describe_close(view.closed),
          .opens = counted.opens.load(),
          .lives = counted.lives.load(),
          .frames_in = counted.frames_in.load(),
          .bytes_in = counted.bytes_in.load(),
          .frames_out = counted.frames_out.load(),
          .protocol_faults = counted.protocol_faults.load(),
          .faults = describe_protocol_faults(counted),
          .last_frame_ago_ms = api::only_if(last_ns != 0, milliseconds_between(last, now.steady)),
          .heartbeats = describe_heartbeats(counted),
          .orders = describe_order_counts(counted)};
}

} // namespace cafnode::control
