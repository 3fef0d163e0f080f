#include "actors/pool/block_uses.hpp"

#include "actors/orders/label.hpp"
#include "actors/risk/reserve_rules.hpp"

#include <set>

namespace cafnode::pool {

namespace {

constexpr std::chrono::hours unused_for_long{1};
constexpr std::chrono::seconds unused_for_now{10}; // then it makes room for another

bool is_limited_by_name(const risk::rule_book& rules, const std::string& key, const std::string& instrument) {
  return std::ranges::any_of(rules.limits(), [&](const auto& scope) {
    const auto owner = risk::key_in(scope.first);
    return (owner.empty() || owner == key) && risk::has_own_position_limit(rules, scope.first, instrument);
  });
}

} // namespace

bool block_uses::add(const std::string& key, const std::string& instrument, const risk::rule_book& rules,
                     base::time_point now) {
  const bool is_new_key = add_key(key, rules, now);
  if (!keys_.contains(key))
    return false;
  const bool is_new_instrument = add_instrument(instrument, now);
  const bool is_covered = instruments_.contains(instrument) || families_.contains(lists_.family_of(instrument));
  const bool is_new_pair = is_covered && add_pair({key, instrument}, rules, now);
  return is_new_key || is_new_instrument || is_new_pair;
}

bool block_uses::add_key(const std::string& key, const risk::rule_book& rules, base::time_point now) {
  if (const auto known = keys_.find(key); known != keys_.end()) {
    known->second.last = now;
    return false;
  }
  auto bytes = key.size();
  for (const auto& [name, use] : keys_)
    bytes += name.size();
  const bool has_room = keys_.size() < keys_max && bytes <= key_bytes_max;
  const auto code = has_room ? free_code(key, rules) : std::nullopt;
  if (code)
    keys_.emplace(key, key_use{now, *code});
  lacked_room_ = lacked_room_ || !code;
  return code.has_value();
}

/// A successor tells an order's key by a short code in its label, so two keys of a block must not share that. A spare
/// code is the usual one of no key: outside the block, such a label is then taken for nobody's.
std::optional<std::uint32_t> block_uses::free_code(const std::string& key, const risk::rule_book& rules) const {
  std::vector<bool> is_taken(orders::key_codes);
  for (const auto& [name, use] : keys_)
    is_taken[use.code] = true;
  if (const auto usual = orders::usual_code_of(key); !is_taken[usual])
    return usual;
  for (const auto& [name, known] : rules.keys())
    is_taken[orders::usual_code_of(name)] = true;
  const auto spare = std::find(is_taken.begin(), is_taken.end(), false);
  if (spare == is_taken.end())
    return std::nullopt;
  return static_cast<std::uint32_t>(spare - is_taken.begin());
}

bool block_uses::add_instrument(const std::string& instrument, base::time_point now) {
  const auto follow_family = [&] {
    const auto family = families_.find(lists_.family_of(instrument));
    if (family != families_.end()) {
      family->second.last = now;
      family->second.instrument = instrument;
    }
    return family != families_.end();
  };
  if (follow_family())
    return false;
  const bool is_new = !instruments_.contains(instrument);
  const auto size = [this] { return instruments_.size() + families_.size(); };
  if (size() + (is_new ? 1 : 0) > bounds_.names && merge_largest_family(instrument) && follow_family())
    return true;
  if (is_new && size() >= instruments_max) {
    lacked_room_ = true;
    return false;
  }
  instruments_[instrument] = now;
  return is_new;
}

/// Replaces the names of one family by that family, to make room for this instrument. False: that makes none.
bool block_uses::merge_largest_family(const std::string& instrument) {
  std::map<std::string_view, std::size_t> members{{lists_.family_of(instrument), 1}};
  for (const auto& [name, last] : instruments_)
    ++members[lists_.family_of(name)];
  members.erase("");
  const auto largest = std::ranges::max_element(members, {}, [](const auto& family) { return family.second; });
  if (largest == members.end() || (largest->second < 2 && bounds_.names != 0))
    return false;
  const auto family = families_.try_emplace(std::string{largest->first}).first;
  std::erase_if(instruments_, [&](const auto& named) {
    const bool is_member = lists_.family_of(named.first) == family->first;
    if (is_member && named.second >= family->second.last)
      family->second = {named.second, named.first};
    return is_member;
  });
  return true;
}

/// Once some pairs do not fit, standing reserves serve all but the instruments that have a limit of their own.
bool block_uses::add_pair(key_instrument pair, const risk::rule_book& rules, base::time_point now) {
  if (const auto known = pairs_.find(pair); known != pairs_.end()) {
    known->second = now;
    return false;
  }
  const bool had_all = !unpaired_at_;
  if (had_all && pairs_.size() >= pairs_max) {
    unpaired_at_ = now;
    std::erase_if(pairs_, [&rules](const auto& known) {
      return !is_limited_by_name(rules, known.first.first, known.first.second);
    });
  }
  if (unpaired_at_ && !is_limited_by_name(rules, pair.first, pair.second)) {
    unpaired_at_ = now;
    return had_all;
  }
  const bool has_room = pairs_.size() < pairs_max;
  if (has_room)
    pairs_.emplace(std::move(pair), now);
  lacked_room_ = lacked_room_ || !has_room;
  return has_room;
}

void block_uses::forget_idle(const risk::rule_book& rules, base::time_point now) {
  const auto since = std::exchange(lacked_room_, false) ? now - unused_for_now : now - unused_for_long;
  std::erase_if(keys_, [&](const auto& key) { return key.second.last <= since || !rules.find_key(key.first); });
  std::erase_if(instruments_, [since](const auto& instrument) { return instrument.second <= since; });
  std::erase_if(families_, [since](const auto& family) { return family.second.last <= since; });
  std::erase_if(pairs_, [&](const auto& pair) { return pair.second <= since || !keys_.contains(pair.first.first); });
  if (unpaired_at_ <= since)
    unpaired_at_.reset();
}

session::label_block block_uses::block() const {
  session::label_block made;
  for (const auto& [name, use] : keys_) {
    made.keys.push_back(name);
    if (use.code != orders::usual_code_of(name))
      made.spare_codes[name] = use.code;
  }
  for (const auto& [name, last] : instruments_)
    made.instruments.push_back(name);
  for (const auto& [name, use] : families_) {
    made.families.push_back(name);
    made.instruments.push_back(use.instrument);
  }
  return made;
}

risk::reserves block_uses::limits(const risk::rule_book& rules, std::string_view pool) const {
  std::set<key_instrument> limited; // by scope
  for (const auto& [pair, last] : pairs_)
    for (auto& scope : std::array{risk::pool_scope(pool), risk::key_scope(pair.first)})
      if (risk::limit_of(rules, {scope, pair.second, risk::reserve_kind::buy}))
        limited.emplace(std::move(scope), pair.second);
  const bool stands = unpaired_at_ || !families_.empty() || 2 * limited.size() > bounds_.reserves;
  risk::reserves all;
  const auto add_scope = [&](const std::string& scope) {
    all.push_back({scope, {}, risk::reserve_kind::requests});
    if (stands)
      all.push_back({scope, {}, risk::reserve_kind::standing});
  };
  add_scope(risk::pool_scope(pool));
  for (const auto& [name, use] : keys_)
    add_scope(risk::key_scope(name));
  const auto most = all.size() + reserves_max;
  for (const auto& [scope, instrument] : limited)
    if (all.size() < most && (!stands || risk::has_own_position_limit(rules, scope, instrument))) {
      all.push_back({scope, instrument, risk::reserve_kind::buy});
      all.push_back({scope, instrument, risk::reserve_kind::sell});
    }
  return all;
}

} // namespace cafnode::pool
