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
/// outlives a restart of the node. A scope without a token is signed with a key of this process. Each signature covers
/// all configured tokens, since any of them may have made the link: a session ends when one is replaced or removed.
class page_logins {
public:
  static constexpr std::size_t links_max = 64; // the oldest goes
  static constexpr std::chrono::hours session_lifetime{12};

  page_logins();

  /// The code for a link. It grants no more than `scopes`, for `lifetime` from its use.
  [[nodiscard]] std::string create_link(std::vector<scope> scopes, base::time_point expires,
                                        std::chrono::milliseconds lifetime);

  /// For a change of the tokens: an unused link must not outlast the token that made it.
  void forget_links() noexcept { links_.clear(); }

  /// The session token; none if the code is unknown, used or expired.
  [[nodiscard]] std::optional<std::string> redeem(std::string_view code, const access_rules& rules, base::moment now);

  /// `rules`, and the request's session token with the scopes that it proves. None if it carries no valid session.
  [[nodiscard]] std::optional<access_rules> with_session(const access_rules& rules, const net::http_request& request,
                                                         base::wall_time now) const;

  /// When the request's session ends, in Unix time, by its token's own word. 0: it carries no session token.
  [[nodiscard]] static std::int64_t claimed_end_ms(const net::http_request& request);

private:
  struct link {
    base::secret code;
    std::vector<scope> scopes;
    base::time_point expires;
    std::chrono::milliseconds lifetime;
  };

  [[nodiscard]] std::string signature(const access_rules& rules, scope granted, std::string_view claim) const;

  base::secret process_key_;
  std::vector<link> links_;
};

} // namespace cafnode::control
