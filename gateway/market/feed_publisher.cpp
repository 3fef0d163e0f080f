#include "gateway/market/feed_publisher.hpp"

#include "actors/session/from_config.hpp"

namespace cafnode::gateway {

namespace {

constexpr std::chrono::milliseconds subscribe_gap{100}; // what is wanted meanwhile goes into one call

} // namespace

std::optional<std::vector<std::string>> feed_publisher::take_changes(const source_spec& spec, base::moment now) {
  if (!has_changes() || now.steady < subscribe_from_)
    return std::nullopt;
  subscribed_ = topics_.version();
  const auto& venue = session::venue_of(*spec.exchange);
  std::vector<std::string> wanted;
  channels_.clear();
  const auto left_out = std::exchange(renewed_, {});
  topics_.for_each_admitted([&](topic& each) {
    const auto& [kind, name] = each.name();
    if (left_out.contains(each.name())) {
      feed_watch::on_unsubscribed(each);
      return subscribed_.reset();
    }
    each.resume_trades(base::to_unix_ms(now.wall));
    auto channel =
        kind == topic_kind::other ? name : venue.channel_of(static_cast<venues::market_feed>(kind), name, spec.is_raw);
    channels_.emplace(channel, each.name());
    wanted.push_back(std::move(channel));
  });
  overlap_.forget_if([&](const topic_name& name) { return topics_.find(name) == nullptr || left_out.contains(name); });
  if (!wanted.empty() || !left_out.empty())
    subscribe_from_ = now.steady + subscribe_gap;
  return wanted;
}

std::vector<std::string> feed_publisher::channels() const {
  std::vector<std::string> all;
  for (const auto& [channel, name] : channels_)
    all.push_back(channel);
  return all;
}

const topic* feed_publisher::publish(feed_item&& item, base::time_point now) {
  if (item.what == feed_item::kind::clock) {
    watch_.clock().set(item.update.at_ms, item.update.received);
    return nullptr;
  }
  if (item.what == feed_item::kind::missing) {
    const auto known = channels_.find(item.name.name);
    if (auto* found = known != channels_.end() ? topics_.find(known->second) : nullptr)
      found->set_unknown(now, item.why);
    return nullptr;
  }
  auto* found = topics_.find(item.name);
  if (found == nullptr)
    return nullptr;
  if (item.what == feed_item::kind::gap) {
    overlap_.note_gap(item.name);
    found->set_stale("the exchange's updates have a gap", now);
    return nullptr;
  }
  if (!overlap_.admit(item.name, item.update) || !watch_.admit(*found, item.update))
    return nullptr;
  if (!found->publish(std::move(item.update))) {
    renewed_.insert(item.name);
    subscribed_.reset();
  }
  return found;
}

bool feed_publisher::repair(base::time_point now, bool may_check) {
  const auto due = watch_.look(now, may_check);
  renewed_.insert(due.topics.begin(), due.topics.end());
  if (!due.topics.empty())
    subscribed_.reset();
  return due.needs_connection;
}

void feed_publisher::switch_feed() {
  overlap_.switch_feed();
  watch_.on_new_connection(false);
}

void feed_publisher::reset() {
  watch_.on_new_connection(true);
  subscribed_.reset();
  overlap_ = {};
}

} // namespace cafnode::gateway
