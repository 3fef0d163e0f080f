#include "control/stream/subscription_hub.hpp"

#include <utility>

namespace cafnode::control {

subscription_hub::client_id subscription_hub::add(std::shared_ptr<outlet> to) {
  clients_.emplace(++last_client_, subscriber{std::move(to)});
  return last_client_;
}

void subscription_hub::remove(client_id client) {
  clients_.erase(client);
}

bool subscription_hub::subscribe(client_id client, const std::string& name, std::unique_ptr<feed> from) {
  const auto found = clients_.find(client);
  if (found == clients_.end())
    return false;
  auto& feeds = found->second.feeds;
  if (feeds.size() >= subscriptions_max_ && !feeds.contains(name))
    return false;
  feeds[name] = std::move(from);
  wake();
  return true;
}

void subscription_hub::unsubscribe(client_id client, const std::string& name) {
  if (const auto found = clients_.find(client); found != clients_.end())
    found->second.feeds.erase(name);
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

void subscription_hub::flush() {
  bool has_sent = false;
  for (auto& [id, client] : clients_)
    has_sent = serve(client) || has_sent;
  std::erase_if(clients_, [](const auto& each) { return !each.second.to->is_open(); });
  if (has_sent)
    wake();
}

bool subscription_hub::serve(subscriber& client) {
  bool has_sent = false;
  auto at = client.feeds.upper_bound(client.served_last);
  for (auto left = client.feeds.size(); left > 0 && client.to->is_open() && client.to->has_room(); --left, ++at) {
    if (at == client.feeds.end())
      at = client.feeds.begin();
    if (auto message = at->second->next()) {
      client.to->send(std::move(*message));
      client.served_last = at->first;
      has_sent = true;
    }
  }
  return has_sent;
}

} // namespace cafnode::control
