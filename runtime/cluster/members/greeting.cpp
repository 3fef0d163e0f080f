#include "runtime/cluster/members/greeting.hpp"

#include "runtime/base/record_codec.hpp"

#include <algorithm>

namespace cafnode::cluster {

// Fields are only ever appended to what stands last in a text, and members say how long they are: a version that knows
// less reads what it knows.

template<class Archive>
void fields(Archive& all, life& of) {
  all(of.number, of.id);
}

template<class Archive>
void fields(Archive& all, sighting& of) {
  all(of.node, of.life_id, of.how, of.round_trip_us);
}

template<class Archive>
void fields(Archive& all, exchange_latency& of) {
  all(of.exchange, of.round_trip_us);
}

template<class Archive>
void fields(Archive& all, health& of) {
  all(of.cpu_permille, of.memory_permille, of.disk_permille, of.connections, of.live, of.answer_mean_us,
      of.answer_p99_us, of.lateness_us, of.failed, of.clock_error_us, of.exchanges);
}

template<class Archive>
void fields(Archive& all, forgotten& of) {
  all(of.node, of.number);
}

template<class Archive>
void fields(Archive& all, member& of) {
  all(of.node, of.region, of.address, of.version, of.life, of.revision, of.said, of.health, of.sees);
}

namespace {

constexpr std::size_t text_max = 253; // of a name, or an address with its port
constexpr std::size_t sightings_max = 1000;

bool is_sound(const member& one) {
  const auto is_short = [](const std::string& text) { return text.size() <= text_max; };
  return !one.node.empty() && is_short(one.node) && is_short(one.region) && is_short(one.address) &&
         is_short(one.version) && one.said <= standing::left && one.sees.size() <= sightings_max &&
         std::all_of(one.sees.begin(), one.sees.end(),
                     [&](const sighting& each) { return each.how <= sight::cut_off && is_short(each.node); });
}

std::string packed(const member& one) {
  std::string text;
  base::record_writer to{text};
  to(one);
  return text;
}

bool unpack(const std::string& text, member& one) {
  base::record_reader from{text};
  from(one);
  return from.is_good() && is_sound(one);
}

/// Reads the part of a member that all levels write alike.
bool unpack_names(const std::string& text, member& other) {
  base::record_reader from{text};
  from(other.node, other.region, other.address, other.version);
  return from.is_good() && std::max({other.node.size(), other.address.size(), other.version.size()}) <= text_max;
}

} // namespace

std::string level_refusal(const member& refused, std::uint64_t level) {
  const bool is_later = level > base::level;
  return (refused.node.empty() ? "the node there" : refused.node) + " runs " +
         (refused.version.empty() ? "a release" : "caf-node " + refused.version + ", which is") +
         (is_later ? " of a later level, and is refused: install that release here"
                   : " of an earlier level, and is refused: install this release there") +
         ", and run its `cafctl node roll`";
}

std::string written(const greeting& hello) {
  std::string text;
  base::record_writer to{text};
  to(hello.level, hello.use, packed(hello.from));
  return text;
}

bool read(std::string_view text, greeting& hello) {
  base::record_reader from{text};
  std::string whole;
  from(hello.level, hello.use, whole);
  if (from.is_good() && hello.level != base::level)
    return unpack_names(whole, hello.from) && !hello.from.node.empty();
  return from.is_good() && hello.use <= line_use::side && unpack(whole, hello.from);
}

std::string written(const greeting_answer& answer) {
  std::string text;
  base::record_writer to{text};
  to(answer.verdict, answer.number, packed(answer.from));
  return text;
}

bool read(std::string_view text, greeting_answer& answer) {
  base::record_reader from{text};
  std::string whole;
  from(answer.verdict, answer.number, whole);
  if (from.is_good() && answer.verdict == verdict::other_level)
    return unpack_names(whole, answer.from);
  return from.is_good() && answer.verdict <= verdict::name_taken && unpack(whole, answer.from);
}

std::string written(const gossip& told) {
  std::vector<std::string> members;
  members.reserve(told.members.size());
  for (const auto& each : told.members)
    members.push_back(packed(each));
  std::string text;
  base::record_writer to{text};
  to(members, told.forgotten, told.sent_us);
  return text;
}

bool read(std::string_view text, gossip& told) {
  base::record_reader from{text};
  std::vector<std::string> members;
  from(members, told.forgotten, told.sent_us);
  told.members.clear();
  for (const auto& each : members)
    if (from.is_good() && !unpack(each, told.members.emplace_back()))
      return false;
  return from.is_good();
}

} // namespace cafnode::cluster
