#pragma once

#include "sim/dialects/binance/backend.hpp"
#include "sim/dialects/binance/session.hpp"

namespace cafnode::sim::binance {

/// One listen key for each account, and the events of the sockets that have it. The audit log never shows a key.
class user_streams {
public:
  user_streams(host_services& host, backend& exchange) : host_{host}, exchange_{exchange} {}

  /// The account's key, renewed; or a new one.
  [[nodiscard]] std::string start(const std::string& account);

  /// No value: the account has none.
  [[nodiscard]] std::optional<std::string> renew(const std::string& account);

  /// Ends the key, and closes every socket that has it.
  void stop(const std::string& account);

  /// Ends the keys of an account (empty: of all), or those that have run out. Their sockets are told, and stay open.
  void expire(const std::string& account);
  void watch();

  /// Empty for a key that is not live.
  [[nodiscard]] std::string owner_of(std::string_view key) const;
  void publish();

private:
  struct listen_key {
    std::string text{};
    base::time_point ends{};
  };

  void note_key(const std::string& account, std::string_view op);
  [[nodiscard]] std::vector<client*> sockets_with(const std::string& key) const;
  void send(const std::string& key, const user_event& event);

  host_services& host_;
  backend& exchange_;
  std::map<std::string, listen_key> keys_; // by account
};

} // namespace cafnode::sim::binance
