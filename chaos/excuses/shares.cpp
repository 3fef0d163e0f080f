#include "chaos/excuses/shares.hpp"

#include "chaos/excuses/excuses.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cmath>

namespace cafnode::chaos {

namespace {

/// Runs of hedges draw two venues, and have a column of their own.
constexpr std::array<std::string_view, 5> measured_venues{"deribit", "bybit", "okx", "binance", "hedges"};

struct share_row {
  excuse id{};
  std::array<std::uint32_t, measured_venues.size()> permille{};
};

/// Lower a share when a fault is mended. Raise one only when the runs have changed, not the product.
constexpr std::array share_rows{
    share_row{excuse::address_weight_spent, {0, 0, 0, 18, 0}},
    share_row{excuse::countdown_looks_like_person, {0, 0, 0, 141, 0}},
    share_row{excuse::deadline_after_clock_step, {0, 37, 21, 23, 0}},
    share_row{excuse::dropped_after_acceptance, {0, 0, 20, 0, 0}},
    share_row{excuse::edit_replaces_order, {0, 0, 0, 8, 0}},
    share_row{excuse::first_request_of_connection, {0, 0, 268, 0, 258}},
    share_row{excuse::held_past_deadline, {0, 10, 7, 7, 0}},
    share_row{excuse::lease_ends_early, {12, 10, 17, 18, 0}},
    share_row{excuse::memory_lost_in_rollback, {159, 161, 79, 181, 0}},
    share_row{excuse::post_only_ends_late, {0, 2, 121, 0, 0}},
    share_row{excuse::refusal_lost_with_node, {3, 5, 1, 5, 0}},
    share_row{excuse::remainder_refused, {75, 7, 0, 34, 0}},
    share_row{excuse::rollback_hidden, {7, 25, 57, 16, 0}},
    share_row{excuse::stalled_request_counted, {0, 0, 3, 0, 0}},
    share_row{excuse::taken_after_proof, {0, 5, 0, 4, 0}},
    share_row{excuse::warning_not_heard, {0, 0, 0, 8, 0}},
};

} // namespace

std::uint32_t recorded_permille(std::string_view excuse_name, std::string_view venue) {
  const auto row = std::ranges::find(share_rows, excuse_name, [](const auto& each) { return row_of(each.id).name; });
  const auto column = std::ranges::find(measured_venues, venue);
  return row == share_rows.end() || column == measured_venues.end()
             ? 0
             : row->permille.at(static_cast<std::size_t>(column - measured_venues.begin()));
}

std::uint64_t excused_runs_max(std::uint32_t permille, std::uint64_t runs) {
  // An excuse that is too rare for the measured sweeps to have met it still shows in a long sweep.
  constexpr std::uint32_t unseen_permille = 2;
  const auto expected = static_cast<double>(runs) * std::max(permille, unseen_permille) / 1000;
  return static_cast<std::uint64_t>(expected + 3 * std::sqrt(expected)) + 2;
}

void excuse_tally::add(std::string_view venue, const excuse_counts& excused) {
  auto& of_venue = venues_[std::string{venue}];
  ++of_venue.runs;
  for (const auto& [name, times] : excused) {
    auto& sum = of_venue.uses[name];
    ++sum.runs;
    sum.times += times;
  }
}

std::string excuse_tally::to_text() const {
  std::string text;
  for (const auto& [venue, of_venue] : venues_)
    for (const auto& [name, sum] : of_venue.uses) {
      text += fmt::format("excused: {:<28} {:>6} times in {:>5} of {} runs", name, sum.times, sum.runs, of_venue.runs);
      if (!venue.empty())
        text += fmt::format(" on {}, {} runs allowed", venue,
                            std::min(of_venue.runs, excused_runs_max(recorded_permille(name, venue), of_venue.runs)));
      text += '\n';
    }
  const bool has_venue = std::ranges::any_of(venues_, [](const auto& each) { return !each.first.empty(); });
  return text.empty() && has_venue ? "excused: nothing\n" : text;
}

std::vector<std::string> excuse_tally::problems() const {
  std::vector<std::string> found;
  for (const auto& [venue, of_venue] : venues_)
    for (const auto& [name, sum] : of_venue.uses)
      if (const auto permille = recorded_permille(name, venue);
          !venue.empty() && sum.runs > excused_runs_max(permille, of_venue.runs))
        found.push_back(fmt::format("the excuse {} has grown: {} of {} runs on {} took it, and {} in 1000 are recorded",
                                    name, sum.runs, of_venue.runs, venue, permille));
  return found;
}

std::string shares_table() {
  auto text = fmt::format("| runs in 1,000 | {} |\n|---|---|---|---|---|---|\n", fmt::join(measured_venues, " | "));
  for (const auto& row : share_rows)
    text += fmt::format("| `{}` | {} |\n", row_of(row.id).name, fmt::join(row.permille, " | "));
  return text;
}

} // namespace cafnode::chaos
