#include "gateway/refused_logins.hpp"

#include <doctest/doctest.h>

namespace cafnode::gateway {

SCENARIO("refused logins make one event a minute for each key, and name no unknown key") {
  risk::rule_book rules;
  risk::command::create_key wanted;
  wanted.key.name = "maker";
  wanted.key.secret = base::secret{std::string{"right"}};
  static_cast<void>(rules.apply(risk::command::any{wanted}, "node"));
  refused_logins refused;
  base::moment now{};
  const auto log_in = [&](const std::string& key) {
    return refused.add(rules, check_secret(rules, key, "wrong").fault(), now);
  };
  const auto first = log_in("Maker").value();
  CHECK((first.kind == "login_refused" && first.subject == "key:maker" && first.cause == "the secret is wrong"));
  CHECK(observe::to_json(log_in("pasted-secret").value()).find("pasted-secret") == std::string::npos);
  now.steady += refused_logins::pause - std::chrono::seconds{1};
  CHECK_FALSE(log_in("maker"));
  CHECK_FALSE(log_in("another"));
  now.steady += std::chrono::seconds{1};
  static_cast<void>(rules.apply(risk::command::any{risk::command::revoke_key{"maker"}}, "node"));
  const auto later = log_in("maker").value();
  CHECK(later.cause == "the key is revoked");
  CHECK(observe::to_json(later).find(R"("count":2)") != std::string::npos);
}

} // namespace cafnode::gateway
