#include "actors/pool/pool_board.hpp"
#include "control/api_call.hpp"
#include "control/events/alarm_tally.hpp"
#include "control/generated/events.hpp"
#include "control/generated/queries.hpp"
#include "control/request_reader.hpp"
#include "runtime/observe/generated/event_fields.hpp"
#include "runtime/observe/log.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>
#include <vector>

namespace cafnode::control {

namespace {

const observe::channel alarm_log{"alarm"};

/// What one acknowledgement covers.
struct covered_alarms {
  std::vector<observe::event> latest; // of each sort
  std::uint64_t count = 0;
  std::uint64_t through = 0; // the last event that was looked at
};

covered_alarms take_alarms(const node_views& views) {
  covered_alarms all{{}, 0, views.events->last_seq()};
  for (const auto level : alarm_tally::levels) {
    const auto standing = views.alarms->tally(level, *views.events);
    const auto last = standing.last();
    if (!last)
      continue;
    if (level != alarm_tally::level::rollback) // a rollback is among the alarms
      all.count += standing.count();
    if (std::ranges::none_of(all.latest, [&last](const observe::event& listed) {
          return listed.seq == last->seq && listed.cause == last->cause;
        }))
      all.latest.push_back(*last);
    all.through = std::max(all.through, last->seq);
  }
  if (views.pools)
    for (auto& [pool, call] : views.pools->take_calls_for_help()) {
      ++all.count;
      all.latest.push_back(std::move(call));
    }
  return all;
}

} // namespace

void post_alarms_acknowledge(api_call& call) {
  const auto name = read_text(call.request, api::post_alarms_acknowledge::who, text_kind::word);
  const auto why = read_text(call.request, api::post_alarms_acknowledge::why, text_kind::path);
  if (!name || !why)
    return call.fail(name ? why.fault() : name.fault());
  const auto& views = call.views;
  const auto who = name.value().empty() ? std::string{"somebody"} : name.value();
  const auto taken = take_alarms(views);
  if (taken.count != 0) {
    const observe::field_list fields = event_fields::alarm_acknowledged{
        .who = who, .why = why.value(), .count = taken.count, .through = taken.through};
    alarm_log.write(observe::level::info, alarm_acknowledged, fields);
    views.events->publish({0,
                           views.clock->now(),
                           std::string{alarm_acknowledged},
                           views.facts.name,
                           fmt::format("{} has acknowledged this node's alarms", who),
                           {},
                           fields});
    views.alarms->collect(*views.events);
  }
  api::list<api::node_event> latest;
  for (const auto& each : taken.latest)
    latest.add(api::verbatim{to_json(each)});
  call.answer(api::to_json(api::alarms_acknowledged{.node = views.facts.name, .count = taken.count, .latest = latest}));
}

} // namespace cafnode::control
