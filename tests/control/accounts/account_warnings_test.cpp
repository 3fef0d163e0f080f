#include "control/accounts/account_json.hpp"
#include "control/accounts/account_warnings.hpp"

#include <doctest/doctest.h>

using namespace cafnode;

namespace {

/// The key `maker` holds 10 of X in the pool `quotes`, and the exchange agrees.
struct warned_account {
  warned_account() {
    risk::position_view held{.pool = "quotes", .account = "deribit/main", .instrument = "X", .size = amount(10)};
    view.pools = {{.name = "quotes", .positions = {held}}};
    held.key = "maker";
    view.keys = {{.name = "maker", .positions = {held}}};
    view.accounts = {{.name = "deribit/main", .pools = {"quotes"}}};
    auto& stated = view.accounts[0].report.positions.emplace_back();
    stated.instrument = "X";
    stated.size = amount(10);
  }

  static base::numeric amount(std::int64_t number) { return base::numeric::whole(number); }

  void add_stop(const std::string& key, std::int64_t size, bool follows_position = false) {
    stops.push_back({.pool = "quotes",
                     .key = key,
                     .instrument = "X",
                     .amount = amount(size),
                     .follows_position = follows_position});
  }

  [[nodiscard]] std::string warnings(const risk::account_query& query = {}) const {
    std::string text;
    for (const auto& warning : control::account_warnings(view, query, stops))
      text += warning + "\n";
    return text;
  }

  risk::account_view view;
  std::vector<control::waiting_stop> stops;
};

} // namespace

TEST_CASE_FIXTURE(warned_account, "a stop that the nodes size is no warning, until another stop stands beside it") {
  add_stop("maker", 20, true);
  CHECK(warnings().empty());
  add_stop("maker", 5);
  CHECK(warnings() ==
        "key maker counts 10 X in quotes, and its stop-losses sell 15: the rest can close another's position\n");
}

TEST_CASE_FIXTURE(warned_account, "a key's stops are compared with its own position, and only in its own view") {
  add_stop("maker", 10);
  add_stop("other", 10);
  CHECK(warnings() ==
        "key other counts 0 X in quotes, and its stop-losses sell 10: they guard no position of its own\n");
  CHECK(warnings({.key = "maker"}).empty());
}

TEST_CASE_FIXTURE(warned_account, "what the exchange holds beyond the pools is a warning until it is booked") {
  view.accounts[0].report.positions[0].size = amount(30);
  CHECK(warnings() == "deribit/main held 30 X at its last reading, and these nodes count 10\n");
  CHECK(warnings({.pools = {"quotes"}}).empty());
  view.accounts[0].outside = {{"X", amount(20)}};
  CHECK(warnings().empty());
}

TEST_CASE_FIXTURE(warned_account, "keys that count more than their pool, and a wallet that differs, are warnings") {
  view.keys[0].positions[0].size = amount(15);
  view.accounts[0].wallet = {{"BTC", 3'660'000, amount(2), amount(1), true}};
  CHECK(
      warnings().starts_with("the keys of quotes count 15 X together, and the pool counts 10\n"
                             "since 01:01 UTC the equity of deribit/main has changed by 2 BTC, but its pools count 1"));
}

TEST_CASE_FIXTURE(warned_account, "the whole exposure has no signs, and is not known if a part is not") {
  view.exposure = {{.coin = "A", .value = amount(5)}, {.coin = "B", .value = amount(-7)}};
  CHECK(control::account_overview_json(view, {}).contains(R"("exposure_value":"12")"));
  view.exposure[0].value.reset();
  CHECK(control::account_overview_json(view, {}).contains(R"("exposure_value":null)"));
}
