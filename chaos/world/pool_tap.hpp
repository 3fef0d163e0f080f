#pragma once

#include "actors/pool/pool_board.hpp"
#include "chaos/judge/labels.hpp"

namespace cafnode::chaos {

/// The label of a node that stands in quotes in a message, whatever the protocol calls it; empty: there is none.
[[nodiscard]] inline std::string_view label_in(std::string_view text) {
  for (auto quote = text.find('"'); quote != std::string_view::npos; quote = text.find('"')) {
    if (is_node_label(text.substr(0, quote)))
      return text.substr(0, quote);
    text.remove_prefix(quote + 1);
  }
  return {};
}

/// Whether this is the attempt of a protective stop that follows a cancel which the log has. Binance's requests are
/// dated.
[[nodiscard]] inline bool follows_logged_cancel(std::string_view frame, const orders::ledger& book,
                                                const orders::intent& stop, std::uint32_t attempt) {
  const auto digits = frame.find_first_of("0123456789", frame.find("timestamp"));
  return stop.asked.is_protective && attempt == stop.latest().number + 1 && digits != std::string_view::npos &&
         book.losses().was_cancelling(stop.latest().report.label, std::stoll(std::string{frame.substr(digits, 13)}));
}

/// The rule that a node breaks by writing this order or edit to its socket now, by what its log says; none: it may.
[[nodiscard]] inline std::optional<std::string> breach_by(std::string_view frame, const pool::pool_picture& picture,
                                                          const std::string& node, base::time_point now) {
  const auto label = label_in(frame);
  if (is_closing_label(label) && frame.contains("educe")) // the rules on amounts judge what a lone node closes
    return std::nullopt;
  if (now >= picture.lease_until)
    return "I4_sent_without_lease";
  for (const auto& [connection, row] : picture.tables().connections) {
    const auto& book = picture.state.ledger(connection)->book();
    const auto parts = book.labels().read(label);
    if (!parts)
      continue;
    const auto known = book.find(parts->intent);
    const bool is_repeated_exit = known && known->asked.reduce_only && !known->latest().is_known() &&
                                  parts->attempt == 1 && (row.said.is_silent || !row.said.is_live);
    if (row.node != node && !is_repeated_exit)
      return "I5_sent_by_old_owner";
    const bool is_covered = (parts->epoch != 0 && !row.said.block.instruments.empty()) ||
                            (known && (known->latest().number >= parts->attempt ||
                                       follows_logged_cancel(frame, book, *known, parts->attempt)));
    return is_covered ? std::nullopt : std::optional<std::string>{"I7_never_committed"};
  }
  return label.empty() ? std::nullopt : std::optional<std::string>{"I7_never_committed"};
}

} // namespace cafnode::chaos
