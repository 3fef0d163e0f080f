#include "trading/state_audit.hpp"

#include "actors/orders/kept_ledger.hpp"
#include "actors/session/board.hpp"

#include <fmt/format.h>

namespace cafnode::trading {

std::vector<std::string> verify_connections(const session::board& connections) {
  std::vector<std::string> findings;
  for (const auto& connection : connections.all())
    if (const auto kept = connection->orders())
      for (const auto& finding : kept->read([](const orders::ledger& ledger) { return ledger.verify(); }))
        findings.push_back(fmt::format("{} on {}", finding, connection->name()));
  return findings;
}

std::string state_audit::take(const std::vector<std::string>& findings, base::time_point now) {
  due_ = now + every;
  const auto seen_before = std::exchange(seen_, {findings.begin(), findings.end()});
  std::erase_if(alerted_, [this](const std::string& finding) { return !seen_.contains(finding); });
  std::vector<std::string> news;
  for (const auto& finding : seen_)
    if (seen_before.contains(finding) && alerted_.insert(finding).second)
      news.push_back(finding);
  if (news.empty())
    return {};
  return fmt::format("this node's state contradicts itself in {}{}: compare its orders and positions with the "
                     "exchange's, and report this as a bug",
                     news.front(), news.size() > 1 ? fmt::format(", and in {} more", news.size() - 1) : "");
}

} // namespace cafnode::trading
