#include "control/failovers/failover_book.hpp"

#include "actors/pool/state/pool_news.hpp"
#include "control/cluster/role_event.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <ranges>

namespace cafnode::control {

namespace {

constexpr std::size_t failover_why_max = 200;
/// In the order of `steps_of`.
constexpr std::array election_steps{"miss the master",      "wait for its turn",      "win the vote",
                                    "commit a first entry", "wait out the old lease", "begin to act"};

template<class Value>
Value event_field(const observe::event& event, std::string_view key) {
  const auto found = std::ranges::find(event.fields, key, &observe::field::key);
  const auto* value = found != event.fields.end() ? std::get_if<Value>(&found->value) : nullptr;
  return value != nullptr ? *value : Value{};
}

void add_step(failover_lane& lane, std::string name, base::duration end) {
  if (lane.steps.size() == failover_lane::steps_max) {
    lane.steps.pop_back();
    lane.steps.back() = {"try further nodes", lane.end_us()};
  }
  lane.steps.push_back({std::move(name), std::max(lane.end_us(), end / std::chrono::microseconds{1})});
}

failover_lane election_lane(const std::string& winner, const consensus::election& won, base::duration begin) {
  failover_lane lane{.node = winner, .is_done = true};
  for (const auto& [name, step] : std::views::zip(election_steps, steps_of(won.steps)))
    if (const auto end = begin + std::chrono::microseconds{step.second}; end > std::chrono::microseconds{lane.end_us()})
      add_step(lane, name, end);
  return lane;
}

} // namespace

failover_book::sighting* failover_book::current_of(std::string_view node, base::time_point now) {
  for (auto& seen : sightings_ | std::views::reverse)
    if (seen.record.node == node)
      return seen.is_away || master_.empty() || now - seen.active_at < joined_within ? &seen : nullptr;
  return nullptr;
}

failover_book::sighting& failover_book::open(const std::string& node, const std::string& why, base::moment now) {
  if (auto* seen = current_of(node, now.steady)) {
    seen->active_at = now.steady;
    return *seen;
  }
  if (sightings_.size() == sightings_max)
    sightings_.pop_front();
  const failover record{.node = node,
                        .life_id = nodes_[node].life_id,
                        .why = why.substr(0, failover_why_max),
                        .at_ms = base::to_unix_ms(now.wall),
                        .recorder = own_node_};
  return sightings_.emplace_back(record, now.steady, now.steady, logged_.empty() ? 0 : logged_.back().number);
}

void failover_book::see_node(const std::string& node, std::uint64_t life_id, cluster::member_state state,
                             base::moment now) {
  const auto before = nodes_[node];
  const bool is_heard = cluster::is_heard(state);
  const bool has_left = state == cluster::member_state::left;
  auto* seen = current_of(node, now.steady);
  if (before.is_heard && !has_left && (!is_heard || life_id != before.life_id)) {
    // A node that has started again and is lost again has failed twice.
    if (seen != nullptr && seen->record.life_id != before.life_id && !master_.empty())
      seen->active_at = now.steady - joined_within;
    seen = &open(node, {}, now);
    seen->away_since = now.steady;
    seen->record.is_node_lost = seen->is_away = true;
    seen->record.why = "its process has started again";
  }
  nodes_[node] = {life_id, is_heard};
  if (seen == nullptr || !seen->is_away)
    return;
  if (state == cluster::member_state::suspect)
    seen->record.why = "its heartbeats stopped while its link was open";
  else if (state == cluster::member_state::unreachable && life_id == seen->record.life_id)
    seen->record.why = own_node_ + " could not reach it";
  else if (state == cluster::member_state::down)
    seen->record.why = "no node could reach it: its process or its host was gone, or cut off";
  seen->has_ended = life_id != seen->record.life_id || state == cluster::member_state::down;
  seen->is_away = !is_heard && !has_left;
  seen->active_at = now.steady;
  // A stall that has come to nothing must not pass for the start of the next loss.
  if (!seen->is_away && !seen->has_ended && !seen->is_owed && seen->record.lanes.empty() && !master_.empty())
    sightings_.remove_if([seen](const sighting& other) { return &other == seen; });
}

void failover_book::see_master(const std::string& master, const consensus::election* won, base::moment now) {
  if (won != nullptr && !won->is_transfer() && !last_master_.empty() && last_master_ != master) {
    auto& seen = open(last_master_, std::string{cause_of(*won)}, now);
    // The election knows better than the list of members when the old master was last heard.
    const auto last_heard = now.steady - (won->steps.acting - won->steps.last_heard);
    const auto earlier = std::max(seen.start - last_heard, base::duration{});
    seen.start -= earlier;
    seen.record.at_ms -= earlier / std::chrono::milliseconds{1};
    for (auto& lane : seen.record.lanes)
      for (auto& step : lane.steps)
        step.end_us += earlier / std::chrono::microseconds{1};
    seen.record.lanes.push_back(election_lane(master, *won, last_heard - seen.start));
  }
  if (std::exchange(master_, master) == master || master.empty())
    return;
  // Nothing can have moved while there was no master, so what has waited for one goes on from here.
  for (auto& seen : sightings_)
    if (seen.record.number == 0 && !seen.is_left_to_others)
      seen.active_at = now.steady;
  last_master_ = master;
  master_since_ = now.steady;
  first_master_at_ = first_master_at_.value_or(now.steady);
}

std::pair<failover_book::sighting*, failover_lane*> failover_book::open_lane_of(std::string_view connection) {
  for (auto& seen : sightings_)
    for (auto& lane : seen.record.lanes)
      if (lane.connection == connection && !lane.is_done && !seen.record.is_over)
        return {&seen, &lane};
  return {};
}

void failover_book::see_pool_event(const observe::event& event) {
  namespace happened = pool::happened;
  if (event_field<bool>(event, "replayed"))
    return;
  const auto node = event_field<std::string>(event, "node");
  auto [seen, lane] = open_lane_of(event.subject);
  const bool has_just_started = !first_master_at_ || event.at.steady - *first_master_at_ < written_within;
  if (event.kind == happened::assigned && has_just_started)
    assigned_at_start_.insert(event.subject);
  if (event.kind == happened::lost && lane == nullptr) {
    const bool is_unwatched =
        has_just_started && !assigned_at_start_.contains(event.subject) && current_of(node, event.at.steady) == nullptr;
    seen = &open(node, event.cause, event.at);
    if (is_unwatched) {
      seen->record.is_node_lost = !nodes_[node].is_heard;
      seen->record.why += fmt::format("; {} has just started, so these times leave out the outage", own_node_);
    }
    seen->record.is_over = false;
    const auto orders = static_cast<std::uint64_t>(event_field<std::int64_t>(event, "orders")) +
                        event_field<std::uint64_t>(event, "orders");
    add_step(seen->record.lanes.emplace_back(event.subject, "", orders), "declare it lost",
             event.at.steady - seen->start);
  }
  if (lane == nullptr)
    return;
  const auto age = event.at.steady - seen->start;
  if (event.kind == happened::lost) {
    add_step(*lane, "fail at " + std::exchange(lane->node, {}), age);
    std::erase(seen->restoring, event.subject);
  } else if (event.kind == happened::assigned) {
    if (age > std::chrono::microseconds{lane->end_us()} + std::chrono::milliseconds{1})
      add_step(*lane, "wait for a node", age);
    lane->node = node;
  } else if (event.kind == happened::replaced || event.kind == happened::moved) {
    add_step(*lane, "log in and reconcile", age);
    lane->is_done = lane->orders == 0;
    if (!lane->is_done)
      seen->restoring.push_back(event.subject);
  }
}

std::vector<std::string> failover_book::restoring() const {
  return sightings_ | std::views::transform(&sighting::restoring) | std::views::join | std::ranges::to<std::vector>();
}

void failover_book::see_swept(std::string_view connection, base::time_point now) {
  if (const auto [seen, lane] = open_lane_of(connection); lane != nullptr)
    add_step(*lane, "trade, and search for unlogged orders", now - seen->start);
}

void failover_book::see_restored(std::string_view connection, std::uint64_t adopted, base::time_point now) {
  const auto [seen, lane] = open_lane_of(connection);
  if (lane == nullptr || std::erase(seen->restoring, connection) == 0)
    return;
  add_step(*lane,
           fmt::format("{} {} order{}", adopted == lane->orders ? "adopt" : "restore", lane->orders,
                       lane->orders == 1 ? "" : "s"),
           now - seen->start);
  lane->is_done = true;
}

bool failover_book::is_followed(std::uint64_t number) const {
  return std::ranges::contains(sightings_, number, [](const sighting& seen) { return seen.record.number; });
}

void failover_book::read(std::vector<failover> logged) {
  logged_ = std::move(logged);
  for (auto& seen : sightings_)
    for (const auto& record : logged_)
      if (seen.record.number == 0 && record.node == seen.record.node && record.number > seen.known_number &&
          !is_followed(record.number) && (record.recorder != own_node_ || record.at_ms >= seen.record.at_ms))
        seen.record.number = record.number;
}

/// A node that was cut off has missed all others, and finds them as they were. So that is nobody's failover.
bool failover_book::owes(sighting& seen, base::time_point now) const {
  const auto with_master_for = now - std::max(seen.start, master_since_);
  const auto is_of_same_life = [&seen](const failover& record) {
    return record.node == seen.record.node && record.life_id == seen.record.life_id;
  };
  const bool is_unseen_end = seen.has_ended && with_master_for >= written_within && seen.record.number == 0 &&
                             std::ranges::none_of(logged_, is_of_same_life);
  const auto away_for = now - std::max(seen.away_since, master_since_); // Two short silences are no long one.
  const bool has_failed = !seen.record.lanes.empty() || (seen.is_away ? away_for >= lost_after : seen.has_ended);
  if (master_ != own_node_ && seen.record.is_over && now - seen.active_at >= joined_within)
    seen.is_left_to_others = true;
  if (is_unseen_end || (master_ == own_node_ && has_failed && !seen.is_left_to_others))
    seen.is_owed = true;
  const auto logged = std::ranges::find(logged_, seen.record.number, &failover::number);
  if (logged == logged_.end())
    return seen.is_owed && seen.record.number == 0;
  // Only the master finishes another node's record, and nobody changes one that is over.
  return seen.is_owed && (logged->recorder == own_node_ || (master_ == own_node_ && !logged->is_over));
}

failover failover_book::record_of(const sighting& seen) const {
  auto record = seen.record;
  std::ranges::stable_sort(record.lanes, std::greater{}, [](const failover_lane& lane) {
    return std::tuple{lane.connection.empty(), !lane.is_done, lane.end_us()};
  });
  record.lanes_left_out = std::max(record.lanes.size(), failover::lanes_max) - failover::lanes_max;
  record.lanes.resize(record.lanes.size() - record.lanes_left_out);
  return record;
}

std::optional<std::vector<failover>> failover_book::decide(base::time_point now) {
  if (master_.empty())
    return std::nullopt;
  auto wanted = logged_;
  for (auto& seen : sightings_) {
    seen.record.is_over =
        std::ranges::all_of(seen.record.lanes, &failover_lane::is_done) || now - seen.active_at >= followed_max;
    if (seen.record.is_over)
      seen.restoring.clear();
    if (!owes(seen, now))
      continue;
    auto record = record_of(seen);
    if (record.number != 0) {
      *std::ranges::find(wanted, record.number, &failover::number) = std::move(record);
    } else {
      record.number = wanted.empty() ? 1 : wanted.back().number + 1;
      wanted.push_back(std::move(record));
    }
  }
  // Nobody else can finish a record whose recorder was lost.
  for (auto& record : wanted)
    if (master_ == own_node_ && now - master_since_ >= written_within && !record.is_over)
      record.is_over = record.number <= (logged_.empty() ? 0 : logged_.back().number) && !is_followed(record.number);
  if (wanted != logged_)
    return wanted;
  sightings_.remove_if([now](const sighting& seen) {
    return seen.record.is_over && !seen.is_away && now - seen.active_at > 2 * written_within;
  });
  return std::nullopt;
}

bool failover_book::is_busy(base::time_point now) const {
  const auto is_recent = [now](base::time_point at) { return now - at <= 3 * written_within; };
  return !master_.empty() && (is_recent(master_since_) || std::ranges::any_of(sightings_, [&](const sighting& seen) {
                                return !seen.record.is_over || is_recent(seen.active_at);
                              }));
}

std::vector<failover> failover_book::shown() const {
  auto all = logged_;
  for (const auto& seen : sightings_)
    if (master_.empty() && seen.is_away && seen.record.number == 0) {
      all.push_back(record_of(seen));
      all.back().is_over = false;
    }
  std::ranges::reverse(all);
  return all;
}

} // namespace cafnode::control
