#pragma once

#include "actors/pool/pool_board.hpp"

namespace cafnode::chaos {

/// The rule that a node breaks by writing this order or edit to its socket now, by what its log says; none: it may.
[[nodiscard]] inline std::optional<std::string> breach_by(std::string_view frame, const pool::pool_picture& picture,
                                                          const std::string& node, base::time_point now) {
  constexpr std::string_view field = R"("label":")";
  if (now >= picture.lease_until)
    return "I4_sent_without_lease";
  const auto at = frame.find(field);
  if (at == std::string_view::npos)
    return std::nullopt;
  frame.remove_prefix(at + field.size());
  const auto label = frame.substr(0, frame.find('"'));
  const std::string connection{label.substr(0, label.find('.'))};
  const auto& row = picture.tables().connections.at(connection);
  const auto& book = picture.state.ledger(connection)->book();
  if (row.node != node)
    return "I5_sent_by_old_owner";
  const auto parts = book.labels().read(label);
  const auto known = book.find(parts->intent);
  const bool is_covered =
      parts->epoch != 0 ? !row.said.block.instruments.empty() : known && known->latest().number >= parts->attempt;
  return is_covered ? std::nullopt : std::optional<std::string>{"I7_never_committed"};
}

} // namespace cafnode::chaos
