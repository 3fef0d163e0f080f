#include "gateway/market/overlap_filter.hpp"

#include <algorithm>
#include <charconv>
#include <utility>

namespace cafnode::gateway {

namespace {

/// The first in a notification; 0: it has none.
std::uint64_t timestamp_in(std::string_view frame) {
  constexpr std::string_view key = R"("timestamp":)";
  std::uint64_t at_ms = 0;
  if (const auto found = frame.find(key); found != std::string_view::npos)
    std::from_chars(frame.data() + found + key.size(), frame.data() + frame.size(), at_ms);
  return at_ms;
}

std::uint64_t sequence_of(topic_kind kind, const market_update& update) {
  switch (kind) {
  case topic_kind::book:
    return update.change_id;
  case topic_kind::trades:
    return update.trades.empty() ? 0 : update.trades.back().number;
  case topic_kind::ticker:
    return static_cast<std::uint64_t>(update.at_ms);
  case topic_kind::stats:
  case topic_kind::candles:
  case topic_kind::other:
    break;
  }
  return timestamp_in(update.frame);
}

/// Takes the first `count` of more elements out of a notification's list. Works on the text, so that numbers stay
/// exact.
void drop_first_elements(std::string& frame, std::ptrdiff_t count) {
  const auto list = frame.find('[', frame.find(R"("data")"));
  if (list == std::string::npos)
    return;
  int depth = 0;
  bool is_quoted = false;
  for (auto at = list + 1; at < frame.size(); ++at) {
    const char sign = frame[at];
    if (sign == '"')
      is_quoted = !is_quoted;
    else if (is_quoted)
      at += sign == '\\' ? 1 : 0;
    else if (sign == '{' || sign == '[')
      ++depth;
    else if (sign == '}' || sign == ']')
      --depth;
    else if (sign == ',' && depth == 0 && --count == 0) {
      frame.erase(list + 1, at - list);
      return;
    }
  }
}

/// The last trade is newer than `number`.
void drop_trades_up_to(std::uint64_t number, market_update& update) {
  const auto first_new =
      std::ranges::find_if(update.trades, [number](const auto& each) { return each.number > number; });
  if (first_new == update.trades.begin())
    return;
  drop_first_elements(update.frame, first_new - update.trades.begin());
  update.trades.erase(update.trades.begin(), first_new);
  update.at_ms = update.trades.front().at_ms;
}

} // namespace

bool overlap_filter::admit(const topic_name& name, market_update& update) {
  auto& at = positions_[name];
  if (at.is_overlapping && !catch_up(at, name.kind, update))
    return false;
  at = {sequence_of(name.kind, update), name.kind == topic_kind::other ? std::hash<std::string>{}(update.frame) : 0};
  return true;
}

bool overlap_filter::catch_up(position& at, topic_kind kind, market_update& update) {
  if (kind == topic_kind::book)
    return catch_up_book(at, update);
  const auto sequence = sequence_of(kind, update);
  if (kind == topic_kind::other && sequence == at.sequence)
    return std::hash<std::string>{}(update.frame) != at.frame_hash;
  if (sequence <= at.sequence)
    return false;
  if (kind == topic_kind::trades)
    drop_trades_up_to(at.sequence, update);
  return true;
}

bool overlap_filter::catch_up_book(position& at, market_update& update) {
  if (update.is_snapshot)
    at.book.emplace();
  if (!at.book)
    return false;
  static_cast<void>(at.book->apply(update.levels));
  if (update.change_id < at.sequence)
    return false;
  if (update.change_id == at.sequence && !at.has_gap) {
    at = {at.sequence};
    return false;
  }
  update.levels = at.book->top(0);
  update.is_snapshot = true;
  return true;
}

void overlap_filter::switch_feed() {
  for (auto& [name, at] : positions_) {
    at.is_overlapping = true;
    at.book.reset();
  }
}

void overlap_filter::note_gap(const topic_name& name) {
  if (const auto found = positions_.find(name); found != positions_.end())
    found->second.has_gap = true;
}

void overlap_filter::forget_if(const std::function<bool(const topic_name&)>& is_gone) {
  std::erase_if(positions_, [&is_gone](const auto& each) { return is_gone(each.first); });
}

} // namespace cafnode::gateway
