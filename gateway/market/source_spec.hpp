#pragma once

#include "conf/node_config.hpp"
#include "runtime/base/time.hpp"

#include <memory>
#include <string>

namespace cafnode::egress {
class board;
} // namespace cafnode::egress

namespace cafnode::session {
class rate_budget;
} // namespace cafnode::session

namespace cafnode::gateway {

struct source_spec {
  std::shared_ptr<const conf::exchange_config> exchange;
  conf::auth_config auth{conf::auth_method::none, {}, {}};
  std::shared_ptr<session::rate_budget> budget{}; // of the account; null without a login
  bool is_raw = false;
  base::duration probe_after = std::chrono::seconds{1}; // of silence; three times as much ends the connection
  std::shared_ptr<egress::board> proxies{};             // null: it always dials directly
  std::string name{};                                   // among the proxies' connections
  std::string entry_egress{};                           // the `egress` key of the entry whose key it borrows
  bool rotates = true;                                  // false: it stays while its proxy is well
  std::string record{};                                 // the path of its recording; empty: none

  [[nodiscard]] bool has_login() const noexcept { return auth.method != conf::auth_method::none; }
};

} // namespace cafnode::gateway
