#include "chaos/script/words.hpp"

#include "actors/egress/views.hpp"
#include "actors/session/notice.hpp"
#include "runtime/observe/metric_names.hpp"
#include "supervisors/words.hpp"

#include <map>
#include <string>

namespace cafnode::chaos {

namespace {

/// All values of an enum whose first is 0.
template<class Enum, class Name>
void add_all(std::vector<std::string_view>& words, Enum last, Name name_of) {
  for (int number = 0; number <= static_cast<int>(last); ++number)
    words.push_back(name_of(static_cast<Enum>(number)));
}

using event_table = std::map<std::string_view, event_subject>;

event_table make_event_table() {
  event_table table;
  const auto add = [&table](event_subject subject, const std::vector<std::string_view>& kinds) {
    for (const auto kind : kinds)
      table[kind] = subject;
  };
  std::vector<std::string_view> transitions;
  add_all(transitions, supervision::transition::change_undone,
          [](supervision::transition value) { return supervision::to_string(value); });
  add(event_subject::actor, transitions);
  add(event_subject::supervisor, {"supervisor_started", "supervisor_stopped", "intensity_exceeded"});
  add(event_subject::connection, {session::fact::kinds.begin(), session::fact::kinds.end()});
  add(event_subject::proxy, {egress::happened::kinds.begin(), egress::happened::kinds.end()});
  add(event_subject::root,
      {"config_planned", "config_applied", "config_undone", "config_refused", "log_failing", "journal_alarm"});
  add(event_subject::node,
      {"node_changed", "role_changed", "takeover", "node_down", "node_up", "forecast_raised", "forecast_cleared"});
  add(event_subject::pool_connection,
      {"connection_assigned", "connection_lost", "replaced", "replacement_failed", "connection_moved"});
  add(event_subject::pool,
      {"pool_degraded", "pool_recovered", "cover_held", "cover_ended", "cover_failed", "orders_given_up"});
  add(event_subject::key, {"key_passed", "program_ended", "program_failed"});
  return table;
}

std::vector<std::string_view> make_event_words() {
  std::vector<std::string_view> words;
  for (const auto& [kind, subject] : make_event_table())
    words.push_back(kind);
  return words;
}

/// Of a histogram there are a sum and a count, and no figure of that name.
std::vector<std::string> make_metric_names() {
  std::vector<std::string> names;
  for (const auto* metric : observe::metric::all())
    if (metric->kind == observe::metric_kind::histogram)
      for (const std::string_view end : {"_sum", "_count"})
        names.push_back(std::string{metric->name}.append(end));
    else
      names.emplace_back(metric->name);
  return names;
}

} // namespace

const std::vector<std::string_view>& phase_words() {
  static const auto words = [] {
    std::vector<std::string_view> all;
    add_all(all, session::phase::closed, [](session::phase value) { return session::to_string(value); });
    return all;
  }();
  return words;
}

const std::vector<std::string_view>& actor_words() {
  static const auto words = [] {
    std::vector<std::string_view> all;
    add_all(all, supervision::child_state::gone,
            [](supervision::child_state value) { return supervision::to_string(value); });
    return all;
  }();
  return words;
}

const std::vector<std::string_view>& event_words() {
  static const auto words = make_event_words();
  return words;
}

std::optional<event_subject> subject_of_event(std::string_view kind) {
  static const auto table = make_event_table();
  const auto found = table.find(kind);
  return found == table.end() ? std::nullopt : std::optional{found->second};
}

const std::vector<std::string_view>& metric_words() {
  static const auto names = make_metric_names();
  static const std::vector<std::string_view> words{names.begin(), names.end()};
  return words;
}

const std::vector<std::string_view>& count_words() {
  static const std::vector<std::string_view> words{
      "orders_in_doubt", "connections_live", "connections_away", "actors_away", "nodes", "orders_open"};
  return words;
}

} // namespace cafnode::chaos
