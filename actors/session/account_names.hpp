#pragma once

#include "conf/node_config.hpp"

#include <map>
#include <optional>
#include <string>
#include <string_view>

namespace cafnode::session {

/// Where an account is. Two markets of one login count as two places, since they have other orders and positions.
struct account_site {
  std::string market;   // with its venue
  std::string address;  // "live" or "test" for the venue's own hosts; otherwise host and port
  std::string exchange; // the name of the entry, which may get another address of the same site

  [[nodiscard]] bool is_same_as(const account_site& other) const noexcept {
    return market == other.market && (address == other.address || exchange == other.exchange);
  }
};

[[nodiscard]] account_site site_of(const conf::exchange_config& exchange);

/// Names a key among those of all sites.
[[nodiscard]] std::string key_at(const account_site& site, std::string_view client_id);

/// The accounts that logins have reported. An account has one name, and a name stands for one account for good. Pure.
class account_names {
public:
  static constexpr std::size_t keys_max = 4'096; // beyond it they are forgotten, and asked about again

  /// What `text` has written. An empty text has no accounts.
  explicit account_names(std::string_view text = {});

  [[nodiscard]] std::string text() const;

  /// None: no login with that key has reported its account.
  [[nodiscard]] std::optional<std::string> name_of(const std::string& key) const;

  /// The exchange has said that the key is of this account. A new account gets the name that is `written` in the
  /// configuration, followed by its ID if another account has that name.
  void learn(const std::string& key, const account_site& site, const std::string& id, const std::string& written);

  /// Whether any account has that name or is at that site, so that a key may turn out to be another's than it seems.
  [[nodiscard]] bool can_confuse(const account_site& site, const std::string& written) const;

  struct account {
    account_site site;
    std::string id;
  };

private:
  std::map<std::string, account> accounts_; // by name
  std::map<std::string, std::string> keys_; // the names of their accounts
};

} // namespace cafnode::session
