#include "actors/pool/state/queue_reader.hpp"

#include "actors/orders/written.hpp"

namespace cafnode::pool {

bool level_filter::passes(std::uint64_t number, const consensus::value& value) {
  if (!value.bytes || value.bytes->empty())
    return true;
  const std::string_view bytes{*value.bytes};
  std::uint32_t level = 0;
  if (orders::has_record_mark(bytes))
    base::envelope_reader{bytes.substr(orders::record_mark.size())}(level);
  if (level == 0 && has_todays_) // it is damaged, and is set aside
    return true;
  has_todays_ |= level == base::level;
  has_later_ |= level > base::level;
  last_earlier_ = level < base::level ? number : last_earlier_;
  return level == base::level;
}

batch entry_in(const consensus::value& value) {
  auto entry = value.bytes == "" ? batch{} : read_batch(value.bytes.value_or(""));
  if (!entry)
    entry.emplace().is_unreadable = true;
  entry->revision = value.revision;
  return std::move(*entry);
}

const command::checkpoint* piece_in(const batch& entry) noexcept {
  return entry.commands.empty() ? nullptr : std::get_if<command::checkpoint>(&entry.commands.front());
}

std::optional<pool_state> queue_reader::take(std::uint64_t number, batch entry) {
  if (number != first_ + entries_.size()) {
    entries_.clear();
    first_ = number;
  }
  const auto& last = entries_.emplace_back(std::move(entry));
  const auto* end = piece_in(last);
  if (end == nullptr || end->offset + end->bytes.size() != end->total || end->base + 1 < first_)
    return std::nullopt;
  std::string whole;
  for (const auto& each : entries_)
    if (const auto* piece = piece_in(each);
        piece != nullptr && each.run == last.run && piece->base == end->base && piece->offset == whole.size())
      whole += piece->bytes;
  return take(command::checkpoint{end->base, 0, end->total, std::move(whole)});
}

std::optional<pool_state> queue_reader::take(const command::checkpoint& whole) {
  auto state = entries_.empty() || whole.base + 1 >= first_ ? pool_state::recall(whole.bytes) : std::nullopt;
  if (!state)
    return std::nullopt;
  for (auto at = whole.base + 1; !entries_.empty() && at < first_ + entries_.size(); ++at)
    state->apply(entries_[at - first_]);
  entries_ = {};
  return state;
}

std::optional<std::vector<batch>> queue_reader::take_after(std::uint64_t base) {
  if (!entries_.empty() && base + 1 < first_)
    return std::nullopt;
  auto later = std::exchange(entries_, {});
  if (!later.empty())
    later.erase(later.begin(),
                later.begin() + static_cast<std::ptrdiff_t>(std::min<std::uint64_t>(base + 1 - first_, later.size())));
  return later;
}

} // namespace cafnode::pool
