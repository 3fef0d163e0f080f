#include "actors/pool/state/pool_causes.hpp"

#include "actors/pool/state/pool_tables.hpp"

#include <fmt/format.h>

#include <ranges>

namespace cafnode::pool {

namespace {

auto connections_down(const pool_tables& tables, const std::string& pool) {
  return tables.connections | std::views::filter([&tables, &pool](const auto& connection) {
           const auto& row = connection.second;
           return row.pool == pool && row.number <= tables.spec_of(row).count && !row.said.is_live;
         });
}

/// What its owner says, or else why it is changing hands.
std::string_view cause_of_outage(const connection_row& row) {
  const std::string_view cause =
      row.said.trouble.empty() && (row.is_starting || row.node.empty()) ? row.why : row.said.trouble;
  return cause.substr(0, cause.find("; tried again in")); // that advice is for one actor on one node
}

} // namespace

std::string why_not_live(const pool_tables& tables, const std::string& pool) {
  for (const auto& [name, row] : connections_down(tables, pool))
    if (const auto cause = cause_of_outage(row); !cause.empty())
      return fmt::format("{}: {}", name, cause);
  return {};
}

std::string why_refused(const pool_tables& tables, const std::string& pool) {
  constexpr std::string_view refused = "refused: ";
  for (const auto& [name, row] : connections_down(tables, pool)) {
    const auto cause = cause_of_outage(row);
    // A port at which nobody listens has the same word.
    if (const auto at = cause.find(refused); at != std::string_view::npos && !cause.contains("no connection to"))
      return fmt::format("the exchange refuses {}: {}. Mend the key or the account, and run `cafctl pool rotate {}`",
                         name, cause.substr(at + refused.size()), pool);
  }
  return {};
}

} // namespace cafnode::pool
