#include "sim/dialects/binance/user_streams.hpp"

#include "sim/dialects/binance/order_params.hpp"
#include "sim/dialects/common/requests.hpp"

#include <fmt/format.h>

namespace cafnode::sim::binance {

std::string user_streams::start(const std::string& account) {
  if (auto live = renew(account))
    return std::move(*live);
  const std::chrono::milliseconds life{settings_of(host_).listen_key_life_ms};
  keys_[account] = {random_name(host_.chance, 64), host_.now().steady + life};
  note_key(account, "created");
  auto text = keys_[account].text;
  watch(); // its life may be zero
  return text;
}

std::optional<std::string> user_streams::renew(const std::string& account) {
  watch();
  const auto found = keys_.find(account);
  if (found == keys_.end())
    return std::nullopt;
  found->second.ends = host_.now().steady + std::chrono::milliseconds{settings_of(host_).listen_key_life_ms};
  note_key(account, "renewed");
  return found->second.text;
}

void user_streams::stop(const std::string& account) {
  const auto gone = keys_.extract(account);
  if (gone.empty())
    return;
  note_key(account, "deleted");
  for (client* each : sockets_with(gone.mapped().text))
    each->line->close(1000, "");
}

void user_streams::expire(const std::string& account) {
  for (auto& [name, key] : keys_)
    if (account.empty() || account == name)
      key.ends = host_.now().steady;
  watch();
}

void user_streams::watch() {
  const base::time_point now = host_.now().steady;
  for (const auto& [name, key] : keys_) {
    if (key.ends > now)
      continue;
    note_key(name, "expired");
    send(key.text, {name, "listenKeyExpired",
                    fmt::format(R"({{"e":"listenKeyExpired","E":"{}","listenKey":"{}"}})", now_ms(host_), key.text)});
  }
  std::erase_if(keys_, [now](const auto& each) { return each.second.ends <= now; });
}

std::string user_streams::owner_of(std::string_view key) const {
  for (const auto& [name, each] : keys_)
    if (each.text == key)
      return name;
  return {};
}

void user_streams::publish() {
  for (const user_event& each : exchange_.take_events())
    if (const auto key = keys_.find(each.account); key != keys_.end())
      send(key->second.text, each);
}

void user_streams::note_key(const std::string& account, std::string_view op) {
  host_.audit.record("listen_key", {{"account", account}, {"op", op}});
}

std::vector<client*> user_streams::sockets_with(const std::string& key) const {
  std::vector<client*> all;
  for (auto& [id, each] : host_.clients)
    if (each.ws && each.line->is_open() && session_of(each).kind == socket_kind::user && session_of(each).hears(key))
      all.push_back(&each);
  return all;
}

void user_streams::send(const std::string& key, const user_event& event) {
  for (client* each : sockets_with(key)) {
    const session& state = session_of(*each);
    if (state.events.empty() || state.events.find(event.type) != std::string::npos)
      deliver_event(host_, *each, event.account,
                    state.is_combined ? combined_frame(key, event.payload) : make_frame(event.payload));
  }
}

} // namespace cafnode::sim::binance
