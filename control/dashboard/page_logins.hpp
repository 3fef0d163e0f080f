#pragma once

#include "control/access.hpp"
#include "runtime/base/secret.hpp"
#include "runtime/base/time.hpp"

#include <chrono>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace cafnode::control {

/// Logs browsers in without showing them a configured token: a link that works once is traded for a session token.
///
/// A session is stored nowhere. It carries one signature per scope, made with that scope's configured token: so it
/// outlives a restart of the node, and ends when that token is replaced. A scope without a token is signed with a key
/// of this process.
class page_logins {
public:
  static constexpr std::size_t links_max = 64; // the oldest goes
  static constexpr std::chrono::hours session_lifetime{12};

  page_logins();

  /// The code for a link. It grants no more than `scopes`.
  [[nodiscard]] std::string create_link(std::vector<scope> scopes, base::time_point expires);

  /// The session token; none if the code is unknown, used or expired.
  [[nodiscard]] std::optional<std::string> redeem(std::string_view code, const access_rules& rules, base::moment now);

  /// `rules`, and the request's session token with the scopes that it proves. None if it carries no valid session.
  [[nodiscard]] std::optional<access_rules> with_session(const access_rules& rules, const net::http_request& request,
                                                         base::wall_time now) const;

private:
  struct link {
    base::secret code;
    std::vector<scope> scopes;
    base::time_point expires;
  };

  [[nodiscard]] std::string signature(const access_rules& rules, scope granted, std::string_view claim) const;

  base::secret process_key_;
  std::vector<link> links_;
};

} // namespace cafnode::control
