#include "chaos/script/read_check.hpp"

#include "chaos/script/layout.hpp"
#include "chaos/script/words.hpp"
#include "conf/scalar.hpp"
#include "runtime/cluster/members/member.hpp"
#include "runtime/consensus/group/node_role.hpp"

#include <fmt/format.h>

#include <array>

namespace cafnode::chaos {

using conf::fault_code;

namespace {

constexpr std::uint64_t figure_max = 1'000'000'000'000; // bytes, too
constexpr std::uint64_t times_max = 10'000;             // that an event may be said to come
constexpr std::string_view always = "nothing is below 0: this holds whatever happens";

struct subject_key {
  std::string_view key;
  looks_at subject;
};

constexpr std::array subjects{subject_key{"connection", looks_at::connection}, subject_key{"actor", looks_at::actor},
                              subject_key{"event", looks_at::event},           subject_key{"count", looks_at::count},
                              subject_key{"metric", looks_at::metric},         subject_key{"node", looks_at::node}};

constexpr std::string_view subject_hint = "say what is looked at: connection, actor, node, event, count or metric";

struct bound_key {
  std::string_view key;
  bound when;
};

constexpr std::array bounds{bound_key{"within", bound::within}, bound_key{"never_within", bound::never_within},
                            bound_key{"throughout", bound::throughout}};

std::vector<std::string_view> known_keys(bool has_bound) {
  std::vector<std::string_view> keys{"id", "is", "of", "seen_by", "at_least", "at_most"};
  for (const auto& one : subjects)
    keys.push_back(one.key);
  for (const auto& one : bounds)
    if (has_bound)
      keys.push_back(one.key);
  if (!has_bound)
    keys.emplace_back("rises_at_most");
  return keys;
}

/// False: it says of nothing, or of two things.
bool read_subject(const map_reader& in, script_check& into) {
  std::size_t found = 0;
  for (const auto& one : subjects)
    if (in.has(one.key) && found++ == 0)
      into.subject = one.subject;
  if (found != 1 && in.map().kind == conf::node_kind::map && !in.has_unknown())
    in.blame("", fault_code::missing_key, found == 0 ? "this looks at nothing" : "this looks at two things at once",
             std::string{subject_hint});
  return found == 1;
}

void refuse(const map_reader& in, std::string_view key, std::string_view subject) {
  if (in.has(key))
    in.blame(key, fault_code::contradiction, fmt::format("'{}' says nothing of {}", key, subject),
             key == "is" ? "'is' is for connections and actors" : "");
}

void read_state(const map_reader& in, script_check& into) {
  const bool is_actor = into.subject == looks_at::actor;
  in.read_target(is_actor ? "actor" : "connection", into.name);
  into.state = is_actor ? "running" : "live";
  in.read_word("is", into.state, is_actor ? actor_words() : phase_words());
  for (const auto key : {"of", "at_least", "at_most", "rises_at_most"})
    refuse(in, key, is_actor ? "an actor" : "a connection");
}

void read_node(const map_reader& in, script_check& into) {
  in.read_target("node", into.name);
  into.state = "up";
  std::vector<std::string_view> words{cluster::state_words.begin(), cluster::state_words.end()};
  words.insert(words.end(), consensus::role_words.begin(), consensus::role_words.end());
  in.read_word("is", into.state, {words.begin(), words.end()});
  if (is_of_role(into))
    refuse(in, "seen_by", "a role");
  in.read_target("seen_by", into.of);
  for (const auto key : {"of", "at_least", "at_most", "rises_at_most"})
    refuse(in, key, "a node");
}

void read_event(const map_reader& in, script_check& into) {
  in.read_word("event", into.name, event_words());
  in.read_target("of", into.of);
  refuse(in, "is", "an event");
  refuse(in, "rises_at_most", "an event");
}

void read_figure(const map_reader& in, script_check& into) {
  if (into.subject == looks_at::count)
    in.read_word("count", into.name, count_words());
  else
    in.read_word("metric", into.name, metric_words());
  refuse(in, "is", "a figure");
  refuse(in, "of", "a figure");
  if (!into.at_least && !into.at_most && !into.rises_at_most)
    in.blame("", fault_code::missing_key, "this holds whatever happens", "add at_most or at_least");
  else if (into.at_least == 0U && !into.at_most)
    in.blame("at_least", fault_code::contradiction, std::string{always});
}

std::optional<std::uint64_t> read_limit(const map_reader& in, std::string_view key) {
  if (!in.has(key))
    return std::nullopt;
  std::uint64_t limit = 0;
  in.read(key, limit, 0, in.has("event") ? times_max : figure_max);
  return limit;
}

script_check read_what(const map_reader& in) {
  script_check what;
  what.where = in.map().at;
  in.read_name("id", what.id);
  if (!read_subject(in, what))
    return what;
  what.at_least = read_limit(in, "at_least");
  what.at_most = read_limit(in, "at_most");
  what.rises_at_most = read_limit(in, "rises_at_most");
  if (what.at_least && what.at_most && *what.at_least > *what.at_most)
    in.blame("at_least", fault_code::contradiction, "at_least is more than at_most: this never holds");
  if (what.subject != looks_at::node)
    refuse(in, "seen_by", "what is no node");
  if (what.subject == looks_at::node)
    read_node(in, what);
  else if (what.subject == looks_at::event)
    read_event(in, what);
  else if (what.subject == looks_at::count || what.subject == looks_at::metric)
    read_figure(in, what);
  else
    read_state(in, what);
  return what;
}

void read_bound(const map_reader& in, script_expectation& into) {
  std::size_t found = 0;
  for (const auto& one : bounds)
    if (in.has(one.key)) {
      ++found;
      into.when = one.when;
      in.read(one.key, into.span);
    }
  if (found != 1 && in.map().kind == conf::node_kind::map && !in.has_unknown())
    in.blame("", fault_code::missing_key,
             found == 0 ? "by when must this be so?" : "this has more than one bound in time",
             "add one of within, never_within and throughout: 'within: 2s'");
}

/// How often an event comes has to fit its bound; else the expectation could not fail, or could not hold.
void check_times(const map_reader& in, script_expectation& into) {
  auto& what = into.what;
  if (what.subject != looks_at::event)
    return;
  if (into.when == bound::within && what.at_most)
    in.blame("at_most", fault_code::contradiction, "'within' waits for events, and at_most holds from the beginning",
             "write throughout in place of within");
  if (into.when == bound::throughout && !what.at_most)
    in.blame("throughout", fault_code::contradiction, "an event is a moment and does not last",
             "add at_most, or write within or never_within");
  if (into.when == bound::throughout && what.at_least)
    in.blame("at_least", fault_code::contradiction, "'throughout' looks at each moment, and events come one by one",
             "write within in place of throughout");
  if (into.when == bound::within && !what.at_least)
    what.at_least = 1;
  if (into.when == bound::within && *what.at_least == 0)
    in.blame("at_least", fault_code::contradiction, std::string{always}, "for 'not at all', write never_within");
  if (into.when == bound::never_within && (what.at_least || what.at_most))
    in.blame("never_within", fault_code::contradiction, "never_within cannot be combined with at_least or at_most",
             "for a few, write at_most and throughout");
}

std::string limits_text(const script_check& what) {
  if (what.rises_at_most)
    return fmt::format("at most {} more", *what.rises_at_most);
  if (what.at_least && what.at_most)
    return fmt::format("{} to {}", *what.at_least, *what.at_most);
  return what.at_least ? fmt::format("at least {}", *what.at_least) : fmt::format("at most {}", *what.at_most);
}

} // namespace

script_check read_check(const conf::document_node& from, const std::string& path, conf::fault_sink& sink) {
  const map_reader in{from, path, sink, known_keys(false)};
  auto what = read_what(in);
  if (what.subject == looks_at::event && in.has("event") && (!what.at_most || what.at_least))
    in.blame("event", fault_code::contradiction, "what holds all along can only say how often an event may come",
             "add 'at_most: 0', or more, and no at_least");
  return what;
}

script_expectation read_expectation(const conf::document_node& from, const std::string& path, conf::fault_sink& sink) {
  const map_reader in{from, path, sink, known_keys(true)};
  script_expectation out;
  out.what = read_what(in);
  read_bound(in, out);
  check_times(in, out);
  return out;
}

std::string to_text(const script_check& what) {
  switch (what.subject) {
  case looks_at::connection:
    return fmt::format("connection {} is {}", what.name, what.state);
  case looks_at::actor:
    return fmt::format("actor {} is {}", what.name, what.state);
  case looks_at::node:
    return fmt::format("node {} is {}{}", what.name, what.state, what.of.empty() ? "" : " to " + what.of);
  case looks_at::event: {
    const auto whose = what.of.empty() ? std::string{} : " of " + what.of;
    const bool is_once = !what.at_most && what.at_least.value_or(1) == 1;
    return is_once ? fmt::format("{}{}", what.name, whose)
                   : fmt::format("{} {}{}", limits_text(what), what.name, whose);
  }
  case looks_at::count:
  case looks_at::metric:
    return fmt::format("{} {}", limits_text(what), what.name);
  }
  return {};
}

std::string to_text(const script_expectation& what) {
  constexpr std::array<std::string_view, 3> words{"within", "never within", "throughout"};
  return fmt::format("{} {} {}", to_text(what.what), words[static_cast<std::size_t>(what.when)],
                     conf::write_duration(what.span));
}

} // namespace cafnode::chaos
