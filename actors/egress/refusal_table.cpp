#include "actors/egress/refusal_table.hpp"

#include "conf/fingerprint.hpp"
#include "runtime/base/points.hpp"
#include "runtime/consensus/log/bytes.hpp"

#include <algorithm>
#include <utility>
#include <vector>

namespace cafnode::egress {

namespace {

constexpr std::chrono::milliseconds refusals_remembered{60'000}; // so that a lift outlasts the copies of its refusal
constexpr std::chrono::seconds same_end{1};                      // so that copies do not lengthen each other

struct stored_refusal {
  std::uint64_t name = 0;
  std::uint64_t key = 0;
  std::int64_t since_ms = 0;
  std::int64_t left_ms = 0;
  bool is_lifted = false;
};

struct stored_refusals {
  std::string node;
  std::int64_t wall_ms = 0;
  std::int64_t steady_ms = 0;
  std::vector<stored_refusal> entries{};
};

template<class Archive>
void fields(Archive& all, stored_refusal& of) {
  all(of.name, of.key, of.since_ms, of.left_ms, of.is_lifted);
}

template<class Archive>
void fields(Archive& all, stored_refusals& of) {
  all(of.node, of.wall_ms, of.steady_ms, of.entries);
}

std::uint64_t refusal_name(std::string_view text) {
  std::uint64_t sum = text.size();
  for (const char each : text)
    sum = conf::joined(sum, static_cast<unsigned char>(each));
  return sum;
}

std::int64_t whole_ms(base::duration span) {
  return std::chrono::ceil<std::chrono::milliseconds>(span).count();
}

/// The wall clock may have been set since. The steady one counts from the machine's start, so only its node can use it.
std::int64_t age_ms(const stored_refusals& read, bool is_own, base::moment now) {
  const auto by_wall = base::to_unix_ms(now.wall) - std::max<std::int64_t>(read.wall_ms, 0);
  const auto by_steady = whole_ms(now.steady.time_since_epoch()) - std::max<std::int64_t>(read.steady_ms, 0);
  return std::max<std::int64_t>(0, is_own && by_steady >= 0 ? std::min(by_wall, by_steady) : by_wall);
}

} // namespace

std::uint64_t refusal_table::name_at_node(std::uint64_t key) const {
  return conf::joined(refusal_name(node_), key);
}

void refusal_table::put(std::uint64_t name, entry made) {
  if (entries_.size() >= entries_max && !entries_.contains(name))
    entries_.erase(std::ranges::min_element(entries_, {}, [](const auto& each) { return each.second.until; }));
  entries_[name] = made;
  ++version_;
}

void refusal_table::add(const login_id& login, bool is_of_key, base::duration wait, base::moment now) {
  const auto add_as = [&](std::uint64_t name) {
    const auto known = entries_.find(name);
    const auto since_ms =
        std::max<std::int64_t>(known == entries_.end() ? 0 : known->second.since_ms + 1, base::to_unix_ms(now.wall));
    put(name, {login.key, since_ms, now.steady + std::min<base::duration>(wait, wait_max), false, true});
  };
  add_as(refusal_name(login.connection));
  if (is_of_key)
    add_as(name_at_node(login.key));
}

void refusal_table::lift_key(std::uint64_t key, base::moment now) {
  for (auto& [name, each] : entries_)
    if (each.key == key && !std::exchange(each.is_lifted, true)) {
      each.since_ms = std::max(each.since_ms + 1, base::to_unix_ms(now.wall));
      ++version_;
    }
}

void refusal_table::lift_connection(std::string_view connection, base::moment now) {
  if (const auto found = entries_.find(refusal_name(connection)); found != entries_.end())
    lift_key(found->second.key, now);
}

base::duration refusal_table::left(const login_id& login, base::time_point now) const {
  auto until = now;
  for (const auto name : {refusal_name(login.connection), name_at_node(login.key)})
    if (const auto found = entries_.find(name);
        found != entries_.end() && found->second.key == login.key && !found->second.is_lifted)
      until = std::max(until, found->second.until);
  return until - now;
}

bool refusal_table::knows(std::string_view connection) const {
  return entries_.contains(refusal_name(connection));
}

bool refusal_table::has_unlifted() const {
  return std::ranges::any_of(entries_, [](const auto& each) { return !each.second.is_lifted; });
}

bool refusal_table::has_own_wait(base::time_point now) const {
  return std::ranges::any_of(entries_, [now](const auto& each) {
    return each.second.is_own && !each.second.is_lifted && now < each.second.until;
  });
}

void refusal_table::forget_old(base::time_point now) {
  std::erase_if(entries_, [now](const auto& each) { return now - each.second.until > refusals_remembered; });
}

std::string refusal_table::written(base::moment now) const {
  stored_refusals made{node_, base::to_unix_ms(now.wall), whole_ms(now.steady.time_since_epoch())};
  for (const auto& [name, each] : entries_)
    made.entries.push_back({name, each.key, each.since_ms, whole_ms(each.until - now.steady), each.is_lifted});
  return made.entries.empty() ? std::string{} : consensus::bytes_of(made);
}

bool refusal_table::merge(std::string_view bytes, base::moment now) {
  const auto read = consensus::read_as<stored_refusals>(bytes);
  if (!read)
    return false;
  const bool is_own = read->node == node_;
  if (is_own ? CAFNODE_MUTANT(refusal_forgotten_at_restart) : CAFNODE_MUTANT(refusal_not_shared))
    return true;
  const auto age = age_ms(*read, is_own, now);
  for (const auto& each : read->entries) {
    const std::chrono::milliseconds rest{std::clamp<std::int64_t>(each.left_ms, 0, whole_ms(wait_max)) -
                                         std::min(age, whole_ms(wait_max + refusals_remembered))};
    const auto known = entries_.find(each.name);
    const bool is_later = known == entries_.end() || std::pair{each.since_ms, each.is_lifted} >
                                                         std::pair{known->second.since_ms, known->second.is_lifted};
    const bool is_longer = !is_later && !known->second.is_own && !known->second.is_lifted &&
                           each.since_ms == known->second.since_ms && rest.count() > 0 &&
                           now.steady + rest > known->second.until + same_end;
    // One that was over when it was written ends here, or nodes would hand it round for ever.
    if ((is_later || is_longer) && rest > -refusals_remembered && (each.left_ms > 0 || known != entries_.end()))
      put(each.name, {each.key, each.since_ms, now.steady + rest, each.is_lifted});
  }
  return true;
}

} // namespace cafnode::egress
