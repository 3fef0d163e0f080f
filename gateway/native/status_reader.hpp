#pragma once

#include "gateway/client_socket.hpp"

#include <map>
#include <memory>
#include <optional>
#include <string>

namespace cafnode::gateway {

/// One socket's subscription to the notifications `halt`, `connection` and `budget`. Each is the whole state of one
/// pool, so a slow reader just gets the latest.
class status_reader {
public:
  explicit status_reader(bool wants_budget) : wants_budget_{wants_budget} {}

  /// Sends what has changed, and all at the first call. `socket` is logged in.
  void tell(client_socket& socket);

private:
  struct told_state {
    std::string halt{}; // the notification
    std::optional<connection_status> connections{};
    std::optional<budget_status> budget{};
  };

  bool wants_budget_;
  std::map<std::string, told_state> told_; // by pool
  std::shared_ptr<const risk::rule_book> rules_;
  base::time_point due_{};
  base::time_point budget_due_{};
};

} // namespace cafnode::gateway
