#include "sim/host/key_table.hpp"

#include "runtime/base/invariant.hpp"

#include <algorithm>
#include <utility>

namespace cafnode::sim {

void key_table::add(account_entry entry) {
  CAFNODE_INVARIANT(!entry.name.empty() && !entry.client_id.empty(), "an account without a name");
  keys_.push_back(std::move(entry));
}

std::optional<std::string> key_table::put(account_entry key) {
  constexpr std::size_t keys_max = 20'000;
  const auto known = std::ranges::find(keys_, key.client_id, &account_entry::client_id);
  if (std::ranges::count(keys_, key.name, &account_entry::name) == 0)
    return "there is no such account: GET /accounts lists them";
  if (known != keys_.end() && known->name != key.name)
    return "that client id belongs to another account";
  if (known != keys_.end())
    *known = std::move(key);
  else if (keys_.size() < keys_max)
    add(std::move(key));
  else
    return "there are too many keys";
  return std::nullopt;
}

bool key_table::allows(std::string_view client_id, std::string_view address) const {
  const account_entry* key = find(client_id);
  return key == nullptr || key->addresses.empty() || std::ranges::count(key->addresses, address) > 0;
}

const account_entry* key_table::find(std::string_view client_id) const {
  const auto is_it = [client_id](const account_entry& entry) {
    return entry.client_id == client_id && !entry.is_revoked;
  };
  const auto found = std::find_if(keys_.begin(), keys_.end(), is_it);
  return found == keys_.end() ? nullptr : &*found;
}

bool key_table::revoke(std::string_view client_id) {
  if (find(client_id) == nullptr)
    return false;
  std::ranges::find(keys_, client_id, &account_entry::client_id)->is_revoked = true;
  return true;
}

} // namespace cafnode::sim
