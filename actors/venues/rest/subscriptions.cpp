#include "actors/venues/rest/subscriptions.hpp"

#include "runtime/base/points.hpp"

#include <algorithm>

namespace cafnode::venues::rest {

namespace {

bool is_patient() {
  return !CAFNODE_MUTANT(gaps_repaired_without_pause);
}

} // namespace

topic& subscriptions::add(const std::string& name) {
  auto& entry = topics_[name];
  entry.instrument = instrument_of(name);
  return entry;
}

void subscriptions::want(std::span<const std::string> channels) {
  std::map<std::string, bool> was_wanted;
  for (auto& [name, one] : topics_) {
    was_wanted[name] = std::exchange(one.is_wanted, false);
    one.serves_ticker = false;
  }
  for (const auto& name : channels) {
    auto& one = add(name);
    // Who is new to a topic needs its snapshot, or to hear that it is missing.
    if (!std::exchange(one.is_wanted, true) && !was_wanted[name]) {
      one.is_given_up = false;
      one.is_stale = one.state == topic::status::on || one.state == topic::status::subscribing;
      one.not_before = std::exchange(one.is_missing, false) ? base::time_point{} : one.not_before;
    }
    for (const auto& helper : helpers_of(name))
      add(helper).serves_ticker = true;
  }
  std::size_t count = 0;
  std::size_t bytes = 0;
  for (const auto& [name, one] : topics_) {
    count += one.is_needed() ? 1U : 0U;
    bytes += one.is_needed() ? name.size() : 0;
  }
  if (const auto why = why_too_many(count, bytes); !why.empty())
    return link_.give_up(give_up::refused, why);
  settle();
}

topic* subscriptions::find(std::string_view name) {
  const auto found = topics_.find(name);
  return found == topics_.end() ? nullptr : &found->second;
}

void subscriptions::renew(topic& stale) {
  if (link_.now().steady - stale.asked_at >= renewal_calm)
    stale.renewals = 0;
  if (const auto before = stale.renewals++; before != 0 && is_patient()) {
    const auto pause = std::min(renewal_gap * (1U << std::min(before - 1, 10U)), renewal_gap_max);
    stale.not_before = std::max<base::time_point>(stale.not_before, stale.asked_at + pause);
  }
  stale.is_stale = true;
  send_requests();
}

bool subscriptions::awaits_snapshot(const topic& of) const {
  return !of.feed.has_snapshot && link_.now().steady - of.asked_at < snapshot_patience && is_patient();
}

bool subscriptions::gives_up(std::string_view name, const protocol_fault& fault) {
  auto* one = find(name);
  if (fault.kind != fault_kind::bad_number || one == nullptr || !one->flows())
    return false;
  const auto now = link_.now().steady;
  if (const auto last = std::exchange(one->unreadable_at, now); !last || now - *last > unreadable_window)
    return false;
  one->is_given_up = true;
  link_.out().emit(subscription_missing{{std::string{name}}, "its data cannot be read: " + fault.detail});
  send_requests();
  return true;
}

void subscriptions::send(bool subscribes, std::vector<std::string>& names) {
  if (names.empty() || requests_.size() >= requests_max)
    return names.clear();
  if (link_.now().steady < next_request_) {
    due_ = sooner(due_, next_request_);
    return names.clear();
  }
  next_request_ = link_.now().steady + request_gap_;
  for (const auto& name : names) {
    auto& one = topics_.at(name);
    one.state = subscribes ? topic::status::subscribing : topic::status::unsubscribing;
    one.is_stale = false;
    one.feed = {};
    one.asked_at = subscribes ? link_.now().steady : one.asked_at;
  }
  send_request(subscribes, ++last_id_, names);
  requests_.emplace(last_id_,
                    request{subscribes, std::exchange(names, {}), link_.now().steady + link_.config().query_deadline});
}

void subscriptions::send_requests() {
  const auto now = link_.now().steady;
  std::vector<std::string> joining;
  std::vector<std::string> leaving;
  due_.reset();
  for (auto& [name, one] : topics_) {
    const bool joins = one.state == topic::status::off && one.is_needed();
    if (joins && now < one.not_before) {
      due_ = sooner(due_, one.not_before);
    } else if (joins && one.goes_alone) {
      std::vector alone{name};
      send(true, alone);
    } else if (joins || (one.state == topic::status::on && (one.is_stale || !one.is_needed()))) {
      auto& names = joins ? joining : leaving;
      names.push_back(name);
      if (names.size() == topics_per_request_)
        send(joins, names);
    }
  }
  send(false, leaving);
  send(true, joining);
  for (const auto& [id, asked] : requests_)
    due_ = sooner(due_, asked.due);
}

void subscriptions::answered(request_id id, bool is_ok, std::string_view message, bool was_there) {
  const auto found = requests_.extract(id);
  if (!found) {
    if (id == 0 || id > last_id_) // else it is late
      link_.complain({fault_kind::unknown_reply, "an answer to no request: " + std::string{message.substr(0, 100)}});
    return;
  }
  const auto& asked = found.mapped();
  const bool is_there = asked.topics.size() == 1 && was_there;
  if (asked.subscribes && !is_ok && !is_there) {
    on_refused(asked);
    return settle();
  }
  for (const auto& name : asked.topics) {
    auto& one = topics_.at(name);
    one.is_stale = one.is_stale || (is_there && !one.feed.has_snapshot); // its snapshot was missed
    on_confirmed(asked.subscribes, one);
  }
  settle();
}

void subscriptions::confirmed(request_id id, std::string_view name) {
  const auto found = requests_.find(id);
  if (found == requests_.end())
    return answered(id, true, name);
  if (std::erase(found->second.topics, name) == 0)
    return;
  on_confirmed(found->second.subscribes, *find(name));
  if (found->second.topics.empty())
    answered(id, true, name);
}

void subscriptions::on_confirmed(bool subscribes, topic& one) {
  one.state = subscribes ? topic::status::on : topic::status::off;
  one.unanswered = 0;
  one.is_missing = false;
  // A book that breaks again and again is not asked for in a tight loop.
  if (subscribes && std::exchange(one.was_on, true))
    one.not_before = std::max<base::time_point>(one.not_before, link_.now().steady + renewal_gap);
}

/// One bad topic fails a whole request, so each is then asked for by itself.
void subscriptions::on_refused(const request& asked) {
  for (const auto& name : asked.topics) {
    auto& one = topics_.at(name);
    one.state = topic::status::off;
    one.goes_alone = true;
    if (asked.topics.size() > 1)
      continue;
    // Where requests are scarce, a topic that is missing must not take them all.
    one.not_before = link_.now().steady + std::max<base::duration>(missing_retry, request_gap_ * 40);
    if (!std::exchange(one.is_missing, true) && one.is_wanted)
      missing_.push_back(name);
  }
}

void subscriptions::on_overdue(const request& asked) {
  const auto text = std::string{"no answer to the "} +
                    (asked.subscribes ? "subscription of " : "end of the subscription of ") +
                    asked.topics.front().substr(0, 100);
  bool is_hopeless = false;
  for (const auto& name : asked.topics) {
    auto& one = topics_.at(name);
    one.state = topic::status::off;
    is_hopeless = ++one.unanswered >= unanswered_max || is_hopeless;
  }
  if (is_hopeless)
    link_.give_up(venues::give_up::unavailable, text);
  else
    link_.out().emit(upkeep_failed{text, base::duration{1}});
}

void subscriptions::tick() {
  const auto now = link_.now().steady;
  if (!due_ || now < *due_)
    return;
  const auto is_overdue = [now](const auto& one) { return one.second.due <= now; };
  for (auto at = std::find_if(requests_.begin(), requests_.end(), is_overdue); at != requests_.end();
       at = std::find_if(requests_.begin(), requests_.end(), is_overdue))
    on_overdue(requests_.extract(at).mapped());
  settle();
}

void subscriptions::settle() {
  std::erase_if(topics_, [](const auto& one) {
    return !one.second.is_wanted && !one.second.serves_ticker && one.second.state == topic::status::off;
  });
  send_requests();
  if (!missing_.empty())
    link_.out().emit(subscription_missing{std::exchange(missing_, {})});
  const auto is_settled = [](const auto& one) {
    return one.second.was_on || one.second.is_missing || !one.second.is_needed();
  };
  if (is_resumed_ || link_.is_over() || !std::all_of(topics_.begin(), topics_.end(), is_settled))
    return;
  is_resumed_ = true;
  on_resumed();
}

} // namespace cafnode::venues::rest
