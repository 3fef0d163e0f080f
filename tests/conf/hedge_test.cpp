#include "conf/diff.hpp"
#include "conf/hedge_size.hpp"
#include "conf/loader.hpp"

#include <doctest/doctest.h>
#include <fmt/format.h>

using namespace cafnode::conf;

namespace {

/// The pools "quotes" and "hedger", with these sections.
loaded load_hedged(std::string_view quotes, std::string_view hedger = "") {
  constexpr std::string_view entry =
      "  - {{name: {0}, venue: {0}, url: 'wss://{0}.example', auth: {{client_id: me, client_secret: "
      "{{from: env, name: S}}}}, connections: [{{name: {1}, count: 2, pool: {{{2}}}}}]}}\n";
  return load_text("f.yaml", "apiVersion: caf-node/v1\nkind: Node\nexchanges:\n" +
                                 fmt::format(entry, "deribit", "quotes", quotes) +
                                 fmt::format(entry, "bybit", "hedger", hedger));
}

std::string hedges_of(std::string_view instrument, std::string_view to_pool, std::string_view to_instrument,
                      std::string_view more = ", size: amount") {
  return fmt::format("hedges: [{{instrument: {}, to_pool: {}, to_instrument: {}{}}}]", instrument, to_pool,
                     to_instrument, more);
}

} // namespace

SCENARIO("a size is read as people write it, and printed in one way") {
  for (const auto& [text, printed] : {std::pair{"amount", "amount"},
                                      {"Amount/Price", "amount / price"},
                                      {" .5*amount ", "amount * 0.5"},
                                      {"amount / 10_000_000", "amount / 10000000"},
                                      {"price * amount / 1e2", "amount * price / 100"},
                                      {"amount / 0.01 / price * 3", "amount * 3 / price / 0.01"}})
    CHECK(write_hedge_size(parse_hedge_size(text).value()) == printed);
}

SCENARIO("a size that could be misread is refused") {
  for (const auto& [text, why] : {std::pair{"100", "lacks `amount`, which stands for the fill's amount"},
                                  {"", "lacks a term"},
                                  {"amount *", "lacks a term"},
                                  {"1 / amount", "divides by the amount"},
                                  {"amount * 2 * 3", "has more than one factor"},
                                  {"amount / price * price", "has more than one price"},
                                  {"amount / 0", "has '0', which is not above zero"},
                                  {"amount * -1", "has '-1', which is not above zero"},
                                  {"amount * 1e-19", "has '1e-19', which has more than 18 places"},
                                  {"amount * 0,5", "has '0,5', which is no number"}})
    CHECK(parse_hedge_size(text).fault() == why);
}

SCENARIO("hedge rules are printed as they are read, and change while a node runs") {
  const auto read =
      load_hedged(hedges_of("BTC-PERPETUAL", "Hedger", "BTCUSDT", ", size: amount * 2 / price, order_max: 0.5"));
  REQUIRE_MESSAGE(read.faults.empty(), format_faults(read.faults));
  const auto& rules = read.config.exchanges.at(0).connections.at(0).pool.hedges;
  CHECK((rules.at(0).to_pool == "hedger" && rules.at(0).order_max.to_string() == "0.5"));
  CHECK(load_text("again.yaml", print_config(read, false)).config.exchanges.at(0).connections.at(0).pool.hedges ==
        rules);
  const auto changes = diff(load_hedged("").config, read.config);
  REQUIRE(changes.size() == 1);
  CHECK(changes.front().effect == apply_effect::live);
  CHECK(print_config(load_hedged(""), false).find("hedges") == std::string::npos);
}

SCENARIO("a hedge rule that cannot work is refused with its cause") {
  const auto there = hedges_of("A", "hedger", "B");
  const std::vector<std::array<std::string, 3>> cases{
      {hedges_of("A", "hedgr", "B"), "", "hedges A in hedgr, which is no pool"},
      {hedges_of("A", "hedger", "B", ""), "", "hedges[0].size is missing"},
      {hedges_of("A", "hedger", "B", ", sise: amount"), "", "did you mean 'size'?"},
      {hedges_of("A B", "hedger", "B"), "", "is not an instrument's name"},
      {hedges_of("A", "hedger", "B", ", size: amount, order_max: 0"), "", "is not above zero"},
      {hedges_of("A", "quotes", "A"), "", "in a cycle: in A of quotes"},
      {there, hedges_of("B", "quotes", "A"), "in a cycle: in B of hedger, that in A of quotes"},
      {there + ", cover: on_loss", "", "`cover: on_loss` would do so again"},
      {there, "cover: on_loss", "would close the hedge"},
      {there.substr(0, there.size() - 1) + ", " + there.substr(9), "", "is a second rule for A"},
      {"hedges: hedger", "", "must be a list of rules"}};
  for (const auto& [quotes, hedger, cause] : cases) {
    const auto said = format_faults(load_hedged(quotes, hedger).faults);
    const bool names_it = said.find(cause) != std::string::npos;
    CHECK_MESSAGE(names_it, said);
  }
  CHECK(load_hedged(there, hedges_of("B", "quotes", "C")).faults.empty());
}
