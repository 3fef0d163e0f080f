#include "control/accounts/risk_shares.hpp"

#include <doctest/doctest.h>

using namespace cafnode;

namespace {

base::numeric figure_of(std::string_view text) {
  return base::numeric::parse(text).value();
}

std::string share_text(risk::figure share) {
  return share ? share->to_string() : "unknown";
}

} // namespace

TEST_CASE("a loss that is not known has no share, and a limit that was reached stays full") {
  const auto used = [](risk::figure loss, bool is_reached = false) {
    risk::scope_view holder{.loss = loss, .is_limit_reached = is_reached};
    holder.limit.emplace().amount = figure_of("200");
    return share_text(control::loss_share(holder));
  };
  CHECK(used(figure_of("50")) == "0.25");
  CHECK(used(figure_of("-50")) == "0");
  CHECK(used(std::nullopt) == "unknown");
  CHECK(used(figure_of("50"), true) == "1");
  CHECK(used(std::nullopt, true) == "1");
  CHECK(share_text(control::loss_share({.loss = figure_of("50")})) == "unknown");
}

TEST_CASE("a margin without equity is beyond every bound, and one that is not stated has no share") {
  CHECK(share_text(control::margin_share(figure_of("5"), figure_of("20"))) == "0.25");
  CHECK(control::margin_share(figure_of("5"), figure_of("-1")).value() == base::numeric::most());
  CHECK(share_text(control::margin_share(figure_of("0"), figure_of("0"))) == "0");
  CHECK(share_text(control::margin_share(std::nullopt, figure_of("1"))) == "unknown");
}

TEST_CASE("a short position has the same shares as a long one") {
  CHECK(share_text(control::protected_share({.size = figure_of("-10"), .protected_size = figure_of("9.99")})) ==
        "0.999");
  CHECK(share_text(control::liquidation_distance(figure_of("100"), figure_of("104"))) == "0.04");
  CHECK(share_text(control::liquidation_distance(figure_of("100"), figure_of("96"))) == "0.04");
  CHECK(share_text(control::liquidation_distance(figure_of("100"), figure_of("0"))) == "unknown");
}
