#pragma once

#include "runtime/base/secret.hpp"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace cafnode::sim {

/// One API key of an account.
struct account_entry {
  std::string name;
  std::string client_id;
  base::secret client_secret;
  bool is_revoked = false;
  std::vector<std::string> addresses{};     // the allow-list; empty: any address
  std::optional<base::secret> passphrase{}; // where the venue has them; none: the usual one
};

/// The accounts and their keys.
class key_table {
public:
  void add(account_entry entry);

  [[nodiscard]] const std::vector<account_entry>& all() const noexcept { return keys_; }

  /// Null: there is no such key, or it is revoked.
  [[nodiscard]] const account_entry* find(std::string_view client_id) const;

  /// Gives an account that exists one more key, or a key of its own a new secret. The error is a sentence.
  [[nodiscard]] std::optional<std::string> put(account_entry key);

  /// False: there is no such key.
  bool revoke(std::string_view client_id);

  /// False if the key has an allow-list that lacks `address`.
  [[nodiscard]] bool allows(std::string_view client_id, std::string_view address) const;

private:
  std::vector<account_entry> keys_;
};

} // namespace cafnode::sim
