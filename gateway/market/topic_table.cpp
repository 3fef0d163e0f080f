#include "gateway/market/topic_table.hpp"

#include <algorithm>
#include <utility>

namespace cafnode::gateway {

namespace {

constexpr std::chrono::seconds essential_for{3}; // the node asks again each second
constexpr std::chrono::seconds trial_span{2};    // a name that the exchange has not refused by then exists
constexpr std::chrono::milliseconds admit_gap{200};
constexpr std::chrono::milliseconds batch_span{100};
constexpr std::chrono::seconds unknown_retry_gap{5};
constexpr int topics_per_request = 10;

bool is_held(const topic& one, base::time_point now) {
  return one.has_readers() || now < one.health().marks_wanted_until;
}

template<class Load>
void add_load(Load& to, const Load& more) {
  std::ranges::transform(to, more, to.begin(), std::plus{});
}

template<class Load>
void remove_load(Load& from, const Load& less) {
  std::ranges::transform(from, less, from.begin(), std::minus{});
}

} // namespace

void topic_table::follow(const venues::market_rules& rules, const venues::venue_settings& settings) {
  rules_ = rules;
  settings_ = settings;
}

// -- room -------------------------------------------------------------------------------------------------------------

topic_table::load topic_table::load_of(const topic_name& name) const {
  if (rules_.load_of == nullptr)
    return {1, 0, 0};
  const auto feed = name.kind == topic_kind::other ? topic_kind::ticker : name.kind; // the dearest
  const auto sockets = rules_.load_of(static_cast<venues::market_feed>(feed), name.name, settings_);
  return {1, sockets[0], sockets[1]};
}

bool topic_table::fits(const load& taken, const load& more) const {
  return taken[0] + more[0] <= topics_max && taken[1] + more[1] <= rules_.socket_room &&
         taken[2] + more[2] <= rules_.socket_room;
}

/// Whatever the others hold, each reader leaves a part of the rest free.
bool topic_table::is_within_share(std::string_view reader, const load& more, base::time_point now) const {
  const auto leaves_enough = [this](const load& held, load own) {
    for (auto& part : own)
      part = (part + share_per_free - 1) / share_per_free;
    return fits(held, own);
  };
  load all = more;
  add_load(all, taken_);
  if (leaves_enough(all, all)) // even if it held everything
    return true;
  load held = more;
  load own = more;
  for (const auto& [name, each] : rows_) {
    if (!is_held(*each.kept, now))
      continue;
    add_load(held, each.takes);
    if (each.reader == reader)
      add_load(own, each.takes);
  }
  return leaves_enough(held, own);
}

bool topic_table::make_room(const load& more, base::time_point now) {
  while (!fits(taken_, more)) {
    const auto oldest = std::ranges::min_element(rows_, {}, [now](const auto& each) {
      return std::pair{is_held(*each.second.kept, now), each.second.wanted_at};
    });
    if (oldest == rows_.end() || is_held(*oldest->second.kept, now))
      return false;
    remove_load(taken_, oldest->second.takes);
    rows_.erase(oldest);
    ++version_;
  }
  return true;
}

topic_table::row& topic_table::add(const topic_name& name, base::time_point now) {
  auto& made = rows_.emplace(name, row{std::make_shared<topic>(exchange_, name), now, load_of(name)}).first->second;
  add_load(taken_, made.takes);
  ++version_;
  return made;
}

std::shared_ptr<topic> topic_table::want(const topic_name& name, base::time_point now, bool is_essential) {
  const auto found = rows_.find(name);
  if (found == rows_.end()) {
    const auto more = load_of(name);
    if (!make_room(more, now) && !(is_essential && fits({0, taken_[1], taken_[2]}, more)))
      return nullptr;
  }
  auto& wanted = found != rows_.end() ? found->second : add(name, now);
  wanted.wanted_at = now;
  if (is_essential)
    wanted.kept->health().marks_wanted_until = now + essential_for;
  if (!wanted.is_admitted && !wanted.kept->is_unknown()) { // it does not wait for a reader's turn
    wanted.is_admitted = true;
    ++version_;
  }
  return wanted.kept;
}

std::shared_ptr<topic> topic_table::want_for(std::string_view reader, const topic_name& name, base::time_point now) {
  const auto found = rows_.find(name);
  const bool is_new = found == rows_.end();
  const bool is_shared = !is_new && is_held(*found->second.kept, now);
  if (!is_shared && (!is_within_share(reader, load_of(name), now) || (is_new && !make_room(load_of(name), now))))
    return nullptr;
  auto& wanted = is_new ? add(name, now) : found->second;
  wanted.wanted_at = now;
  if (is_new)
    wanted.is_admitted = wanted.is_proven = false;
  if (!is_shared || (!wanted.is_admitted && !is_in_debt(std::string{reader}, now))) // nobody waits for another's turn
    wanted.reader = reader;
  // Such an exchange's machine does not ask again by itself for what may have been listed meanwhile.
  if (auto& health = wanted.kept->health();
      wanted.kept->is_unknown() && rules_.leaves_out_unknown && !health.repair_due)
    health.repair_due = std::max(now, health.repaired_at + unknown_retry_gap);
  admit_from_ = {};
  return wanted.kept;
}

// -- requests ---------------------------------------------------------------------------------------------------------

void topic_table::admit(const std::function<listing_verdict(const std::string&)>& verdict_on, bool is_live,
                        base::time_point now) {
  if (now < admit_from_)
    return;
  admit_from_ = now + admit_gap;
  std::erase_if(debts_, [now](const auto& each) { return each.second.paid_off_at <= now; });
  std::map<std::string_view, std::size_t> trials; // by reader
  bool has_work = false;
  for (auto& [name, each] : rows_) {
    has_work = has_work || !each.is_proven || !each.is_admitted || name.kind == topic_kind::book;
    if (!each.is_proven)
      vet(each, name.kind == topic_kind::other ? listing_verdict::not_known : verdict_on(name.name), is_live, now);
    if (!each.is_proven && each.is_admitted)
      ++trials[each.reader];
  }
  if (!has_work) { // until a reader wants another topic
    admit_from_ = now + linger;
    return;
  }
  for (auto& [name, each] : rows_) {
    const bool may_go = each.is_proven || (!each.kept->is_unknown() && trials[each.reader] < trials_max);
    if (!each.is_admitted && may_go && pays_request(each.reader, now)) {
      each.is_admitted = true;
      each.on_trial_since = now;
      trials[each.reader] += each.is_proven ? 0 : 1;
      ++version_;
    } else if (!each.is_admitted && !each.kept->is_unknown() && !each.kept->latest() && (may_go || is_live)) {
      each.kept->set_stale(may_go ? "it waits: this key has used its share of the exchange's requests to subscribe"
                                  : "it waits: without the exchange's list of instruments, the node tries only a few "
                                    "of this key's names at a time",
                           now);
    }
    if (name.kind == topic_kind::book && each.is_admitted && each.is_proven && each.kept->has_readers())
      want_witness(name.name, now);
  }
}

void topic_table::vet(row& one, listing_verdict verdict, bool is_live, base::time_point now) {
  if (!is_live)
    one.on_trial_since = now;
  const bool has_passed = one.is_admitted && !one.kept->is_unknown() && now - one.on_trial_since >= trial_span;
  const bool has_data = one.kept->is_live() && one.kept->name().kind != topic_kind::trades; // those may be empty
  if (verdict == listing_verdict::unlisted && !rules_.leaves_out_unknown && !has_data) {
    version_ += std::exchange(one.is_admitted, false) ? 1 : 0;
    if (!one.kept->is_unknown())
      one.kept->set_unknown(now, "the exchange lists no instrument " + one.kept->name().name);
  } else {
    one.is_proven = rules_.leaves_out_unknown || verdict != listing_verdict::not_known || has_passed || has_data;
  }
}

bool topic_table::is_in_debt(const std::string& reader, base::time_point now) const {
  const auto found = debts_.find(reader);
  return found != debts_.end() &&
         found->second.paid_off_at - now > rules_.reader_requests * rules_.reader_request_every;
}

bool topic_table::pays_request(const std::string& reader, base::time_point now) {
  const base::duration price = rules_.reader_request_every;
  if (price == base::duration{})
    return true;
  auto& debt = debts_[reader];
  const bool is_new_batch = now >= debt.batch_ends;
  if (is_new_batch && is_in_debt(reader, now))
    return false;
  if (is_new_batch)
    debt = {std::max(debt.paid_off_at, now) + price, now + batch_span};
  debt.paid_off_at += price / topics_per_request;
  return true;
}

void topic_table::want_witness(const std::string& instrument, base::time_point now) {
  const topic_name name{topic_kind::ticker, instrument};
  if (const auto found = rows_.find(name); found != rows_.end())
    found->second.wanted_at = now;
  else if (fits(taken_, load_of(name)))
    add(name, now);
}

// -- all topics -------------------------------------------------------------------------------------------------------

void topic_table::for_each_admitted(const std::function<void(topic&)>& visit) const {
  for (const auto& [name, each] : rows_)
    if (each.is_admitted)
      visit(*each.kept);
}

topic* topic_table::find(const topic_name& name) const {
  const auto found = rows_.find(name);
  return found == rows_.end() ? nullptr : found->second.kept.get();
}

void topic_table::for_each(const std::function<void(topic&)>& visit) const {
  for (const auto& [name, each] : rows_)
    visit(*each.kept);
}

void topic_table::tend(base::moment now) {
  for (auto& [name, each] : rows_) {
    if (each.kept->has_readers())
      each.wanted_at = now.steady;
    if (const auto since = each.kept->stale_since();
        name.kind == topic_kind::book && since && now.steady - *since >= stale_book_max)
      each.kept->clear_book(base::to_unix_ms(now.wall));
  }
  version_ += std::erase_if(rows_, [this, &now](const auto& each) {
    const bool is_over = now.steady - each.second.wanted_at > linger;
    if (is_over)
      remove_load(taken_, each.second.takes);
    return is_over;
  });
}

void topic_table::set_stale(std::string_view why, base::time_point now) const {
  for (const auto& [name, each] : rows_)
    if (!each.kept->is_unknown())
      each.kept->set_stale(why, now);
}

} // namespace cafnode::gateway
