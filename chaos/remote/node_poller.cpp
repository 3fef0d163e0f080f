#include "chaos/remote/node_poller.hpp"

#include "chaos/stage/api_rows.hpp"
#include "chaos/stage/machine_time.hpp"

#include <boost/json.hpp>
#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace cafnode::chaos {

namespace {

constexpr std::chrono::milliseconds poll_pause{150};
constexpr std::chrono::milliseconds local_poll_pause{100};
constexpr std::int64_t snapshot_age_max_us = log_second / 2;
constexpr std::size_t events_per_page = 1'000;
constexpr int clock_samples = 5;
constexpr std::int64_t dying_us = log_second / 2; // a node that is told to die answers for a moment longer

bool is_replayed(const observe::event& what) {
  return std::ranges::any_of(what.fields, [](const observe::field& each) {
    const auto* flag = std::get_if<bool>(&each.value);
    return each.key == "replayed" && flag != nullptr && *flag;
  });
}

} // namespace

node_poller::node_poller(api_address address, node_snapshot first, std::int64_t stage_offset_us, bool with_metrics,
                         bool is_launched)
    : api_{std::move(address)},
      name_{first.node.name},
      stage_offset_us_{stage_offset_us},
      with_metrics_{with_metrics},
      is_launched_{is_launched},
      snapshot_{std::move(first)} {
  waiting_.heard_us = now_us();
  if (snapshot_.answers)
    poll();
  thread_ = std::make_unique<life_sign>([this] { poll(); }, is_launched ? local_poll_pause : poll_pause);
}

std::int64_t node_poller::now_us() const {
  return machine_us() - stage_offset_us_;
}

node_poller::update node_poller::take() {
  const std::lock_guard guard{mutex_};
  return {std::exchange(waiting_.events, {}), waiting_.heard_us, waiting_.is_excused};
}

node_snapshot node_poller::snapshot() const {
  const std::lock_guard guard{mutex_};
  return snapshot_;
}

void node_poller::expect_silence(std::int64_t until_us) {
  const std::lock_guard guard{mutex_};
  silent_until_us_ = std::max(silent_until_us_, until_us);
  waiting_.is_excused = true;
  snapshot_.answers = false;
}

void node_poller::end_silence() {
  const std::lock_guard guard{mutex_};
  silent_until_us_ = waiting_.heard_us = now_us();
  waiting_.is_excused = snapshot_.is_down;
}

bool node_poller::is_silenced() const {
  const std::lock_guard guard{mutex_};
  return now_us() < silent_until_us_;
}

void node_poller::mark_down(std::int64_t at_us, std::string cause) {
  const std::lock_guard guard{mutex_};
  if (std::exchange(snapshot_.is_down, true))
    return;
  down_us_ = at_us;
  waiting_.is_excused = true;
  snapshot_.answers = false;
  add_event(at_us, "node_down", std::move(cause));
}

/// With the lock held.
void node_poller::add_event(std::int64_t at_us, std::string kind, std::string cause) {
  auto& told = waiting_.events.emplace_back();
  told.at_us = at_us;
  told.node = name_;
  told.what.kind = std::move(kind);
  told.what.subject = name_;
  told.what.cause = std::move(cause);
}

/// The quickest answer tells best.
void node_poller::read_clock() {
  std::optional<std::int64_t> offset_us;
  auto quickest_us = INT64_MAX;
  for (int sample = 0; sample < clock_samples; ++sample) {
    const auto asked_us = now_us();
    const auto answer = api_.call("GET", "/api/v1/chaos/runs?limit=1");
    if (!answer)
      break;
    if (const auto took_us = now_us() - asked_us; took_us < quickest_us) {
      quickest_us = took_us;
      // Dated at the answer: no event then seems older than the request that caused it.
      offset_us = number_in(answer.value(), "steady_ns") / 1000 - (asked_us + took_us);
    }
  }
  const std::lock_guard guard{mutex_};
  clock_offset_us_ = offset_us;
}

std::int64_t node_poller::to_stage_time(std::int64_t steady_us) const {
  if (is_launched_)
    return steady_us - stage_offset_us_;
  const std::lock_guard guard{mutex_};
  return clock_offset_us_ ? std::min(steady_us - *clock_offset_us_, now_us()) : now_us();
}

/// Finds out whether it is still the process that was followed.
bool node_poller::connect() {
  const auto now = read_snapshot(api_, false);
  if (!now)
    return false;
  if (now.value().started == started_)
    return true;
  if (!is_launched_)
    read_clock();
  since_ = 0;
  if (!started_.empty()) {
    mark_down(now_us() - dying_us, "it has started anew");
  } else if (!is_launched_) {
    const auto latest = api_.call("GET", "/api/v1/events?limit=1");
    if (!latest)
      return false;
    since_ = number_in(latest.value(), "last_seq");
  }
  started_ = now.value().started;
  return true;
}

std::optional<node_poller::event_page> node_poller::read_events() {
  event_page page{{}, now_us()};
  const auto answer = api_.call("GET", fmt::format("/api/v1/events?limit={}&since={}", events_per_page, since_));
  if (!answer)
    return std::nullopt;
  for (const auto& each : list_in(answer.value(), "events")) {
    auto& told = page.events.emplace_back(event_of(each, name_, 0));
    told.at_us = to_stage_time(told.at_us);
  }
  if (page.events.size() == events_per_page)
    page.heard_us = page.events.back().at_us;
  return page;
}

void node_poller::lose_touch(std::int64_t asked_us) {
  is_connected_ = false;
  std::unique_lock guard{mutex_};
  snapshot_.answers = false;
  const bool is_expected = asked_us < silent_until_us_;
  guard.unlock();
  // Of a relayed node only the way may be gone, and the launcher sees for itself when a process ends.
  if (!is_expected && !is_launched_ && api_.address().relay.empty())
    mark_down(asked_us, "it does not answer");
}

/// Launched nodes share this machine's processors with the runner, so a node without news is read less often.
bool node_poller::keep_snapshot(const event_page& page) {
  if (!is_launched_ || with_metrics_ || !page.events.empty() || page.heard_us >= snapshot_us_ + snapshot_age_max_us)
    return false;
  const std::lock_guard guard{mutex_};
  if (snapshot_.answers)
    waiting_.heard_us = page.heard_us;
  return snapshot_.answers;
}

/// The snapshot is read after the events, so that it is never older than they are.
void node_poller::poll() {
  const std::lock_guard one_at_a_time{poll_mutex_};
  const auto asked_us = now_us();
  if (const std::lock_guard guard{mutex_}; waiting_.events.size() >= waiting_max || asked_us < silent_until_us_ ||
                                           (snapshot_.is_down && !is_launched_ && asked_us < down_us_ + dying_us))
    return;
  is_connected_ = is_connected_ || connect();
  auto page = is_connected_ ? read_events() : std::nullopt;
  if (!page)
    return lose_touch(asked_us);
  if (keep_snapshot(*page))
    return;
  snapshot_us_ = page->heard_us;
  auto now = read_snapshot(api_, with_metrics_);
  if (!now || now.value().started != started_)
    return lose_touch(asked_us);
  const std::lock_guard guard{mutex_};
  if (asked_us < silent_until_us_ || (snapshot_.is_down && asked_us < down_us_))
    return; // it was struck meanwhile
  if (snapshot_.is_down)
    add_event(page->heard_us, "node_up", "");
  for (auto& each : page->events) {
    since_ = static_cast<std::int64_t>(each.what.seq);
    if (!is_replayed(each.what))
      waiting_.events.push_back(std::move(each));
  }
  waiting_.heard_us = page->heard_us;
  waiting_.is_excused = false;
  snapshot_ = std::move(now).value();
}

} // namespace cafnode::chaos
