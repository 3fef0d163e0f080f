#include "actors/venues/binance/errors.hpp"
#include "actors/venues/bybit/errors.hpp"
#include "actors/venues/deribit/errors.hpp"
#include "actors/venues/okx/errors.hpp"

#include <doctest/doctest.h>

#include <cstdlib>
#include <fstream>
#include <set>

namespace cafnode::test {

namespace {

using venues::disposition;

/// A folder with each exchange's own page of error codes: see docs/internals/testing.md.
const char* error_pages() {
  return std::getenv("CAFNODE_ERROR_LISTS");
}

/// The codes that begin a row or a heading of the page. With `sections`, only those below such a heading.
std::set<int> documented_codes(const std::string& venue, const std::set<std::string>& sections = {}) {
  std::ifstream page{std::string{error_pages()} + "/" + venue + ".md"};
  std::set<int> codes;
  bool is_wanted = sections.empty();
  for (std::string line; std::getline(page, line);) {
    const auto text = line.substr(std::min(line.find_first_not_of("#| \\"), line.size()));
    if (line.starts_with('#') && !sections.empty())
      is_wanted = sections.contains(text);
    const auto code = static_cast<int>(std::strtol(text.c_str(), nullptr, 10));
    if (is_wanted && std::abs(code) >= 1000 && (line.starts_with('#') || line.find('|') != std::string::npos))
      codes.insert(code);
  }
  REQUIRE_MESSAGE(codes.size() > 150, "too few codes were read from the page of ", venue);
  return codes;
}

} // namespace

TEST_CASE("every code on the exchanges' own lists is classed" * doctest::skip(error_pages() == nullptr)) {
  for (const int code : documented_codes("bybit", {"WS OE General code", "UTA", "Spot Trade"}))
    CHECK_MESSAGE(!bybit::known_errors().meaning_of(code).is_unlisted, "Bybit ", code);
  for (const int code : documented_codes("okx", {"General Class", "API Class", "Trade Class", "Data class", "Futures"}))
    CHECK_MESSAGE(!okx::known_errors().meaning_of(code).is_unlisted, "OKX ", code);
  for (const int code : documented_codes("binance"))
    CHECK_MESSAGE(!binance::known_errors().meaning_of(code).is_unlisted, "Binance ", code);
  for (const int code : documented_codes("deribit"))
    CHECK_MESSAGE(deribit::find_error(code) != nullptr, "Deribit ", code);
}

TEST_CASE("a documented timeout leaves the outcome open, and needs the whole proof") {
  for (const auto& failed :
       {bybit::failure_of("", 10000, ""), bybit::failure_of("", 170146, ""), bybit::failure_of("", 170310, ""),
        okx::failure_of("", 50004, ""), okx::failure_of("", 51149, ""), okx::failure_of("", 64007, ""),
        binance::failure_of("", {400, -1007}), binance::failure_of("", {503, -4999}),
        binance::failure_of("", {400, 0})})
    CHECK_MESSAGE((failed.disposition == disposition::unknown && !failed.is_unlisted), failed.text);
}

TEST_CASE("a code between two documented ones is not taken for a refusal") {
  for (const auto& failed :
       {bybit::failure_of("", 110126, ""), okx::failure_of("", 51301, ""), binance::failure_of("", {400, -4034})})
    CHECK_MESSAGE((failed.disposition == disposition::unknown && failed.is_unlisted), failed.text);
}

} // namespace cafnode::test
