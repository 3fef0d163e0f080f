#include "control/stream/subscription_hub.hpp"

#include <algorithm>
#include <utility>

namespace cafnode::control {

namespace {

// A turn is short, so that many subscriptions do not hold up the other work of its thread.
constexpr std::size_t messages_per_turn = 512;
constexpr std::size_t client_messages_min = 8;

} // namespace

subscription_hub::client_id subscription_hub::add(std::shared_ptr<outlet> to) {
  auto& client = clients_.emplace(++last_client_, subscriber{std::move(to)}).first->second;
  attended_.emplace(last_client_, &client);
  return last_client_;
}

void subscription_hub::remove(client_id client) {
  attended_.erase(client);
  clients_.erase(client);
}

bool subscription_hub::subscribe(client_id client, const std::string& name, std::unique_ptr<feed> from) {
  const auto found = clients_.find(client);
  if (found == clients_.end())
    return false;
  auto& feeds = found->second.feeds;
  if (feeds.size() >= subscriptions_max_ && !feeds.contains(name))
    return false;
  auto& [kept_name, kept] = *feeds.insert_or_assign(name, std::move(from)).first;
  const auto ring = [this, client, own = &found->second, key = std::string_view{kept_name}, rung = kept.get()] {
    own->awake.insert_or_assign(key, rung);
    attended_.try_emplace(client, own);
  };
  kept->ring_with(ring);
  ring();
  wake();
  return true;
}

void subscription_hub::unsubscribe(client_id client, const std::string& name) {
  if (const auto found = clients_.find(client); found != clients_.end()) {
    found->second.awake.erase(name);
    found->second.feeds.erase(name);
  }
}

void subscription_hub::wake() {
  if (!is_woken_->load())
    waker()();
}

std::function<void()> subscription_hub::waker() {
  return [hub = weak_from_this(), is_woken = is_woken_, post = post_] {
    if (!is_woken->exchange(true))
      post([hub] {
        if (const auto alive = hub.lock())
          alive->pump();
      });
  };
}

void subscription_hub::pump() {
  is_woken_->store(false);
  flush();
}

void subscription_hub::flush(std::size_t rounds) {
  const auto share = std::max(client_messages_min, messages_per_turn / std::max<std::size_t>(attended_.size(), 1));
  bool has_more = false;
  for (auto at = attended_.begin(); at != attended_.end();) {
    const auto [id, client] = *at;
    bool goes_on = true;
    for (auto left = rounds; goes_on && left > 0; --left)
      goes_on = serve(*client, share);
    has_more = has_more || goes_on;
    const bool is_open = client->to->is_open();
    const bool is_asleep = client->awake.empty() && !client->feeds.empty();
    at = is_open && !is_asleep ? std::next(at) : attended_.erase(at);
    if (!is_open)
      clients_.erase(id);
  }
  if (has_more)
    wake();
}

/// True: a feed that has given a message may have another.
bool subscription_hub::serve(subscriber& client, std::size_t messages) {
  bool has_more = false;
  auto& awake = client.awake;
  auto at = awake.upper_bound(client.served_last);
  for (auto left = awake.size(); left > 0 && client.to->is_open() && client.to->has_room(); --left) {
    if (messages == 0)
      return true;
    if (at == awake.end())
      at = awake.begin();
    auto message = at->second->next();
    if (message) {
      client.to->send(std::move(*message));
      client.served_last = at->first;
      --messages;
    }
    const bool is_asleep = at->second->is_asleep();
    has_more = has_more || (message && !is_asleep);
    at = is_asleep ? awake.erase(at) : std::next(at);
  }
  return has_more;
}

} // namespace cafnode::control
