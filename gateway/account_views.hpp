#pragma once

#include "actors/risk/risk_board.hpp"

#include <map>
#include <memory>
#include <string>

namespace cafnode::gateway {

/// The latest account view of each key. A view reads all open orders, so a key's sockets share it and take turns.
class account_views {
public:
  static constexpr std::chrono::milliseconds pause_min{200}; // between two views of one key
  static constexpr std::chrono::seconds pushed_every{1};

  struct written {
    std::string currency; // as it was asked for
    base::time_point at;
    std::string text; // a JSON object
    bool is_loading = false;
  };

  explicit account_views(const risk::risk_board& board) : board_{board} {}

  /// A view that was taken after `after`. Null: the key's turn has not come.
  [[nodiscard]] std::shared_ptr<const written> of(const risk::strategy_key& key, const std::string& currency,
                                                  base::time_point after, base::time_point now);

private:
  const risk::risk_board& board_;
  std::map<std::string, std::shared_ptr<const written>> latest_; // by key, for `pushed_every`
};

} // namespace cafnode::gateway
