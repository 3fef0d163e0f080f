#include "actors/orders/ended_shelf.hpp"

#include "actors/orders/written.hpp"
#include "runtime/base/invariant.hpp"

#include <algorithm>
#include <cstring>
#include <iterator>
#include <utility>

namespace cafnode::orders {

namespace {

constexpr std::size_t block_bytes = std::size_t{64} << 10U;
constexpr std::size_t blocks_min = 16;           // on a full shelf
constexpr std::size_t looked_through_max = 1000; // for an id of the exchange's
constexpr unsigned slot_bits = 32;               // of a place that is told: below the number of its block

std::uint64_t hash_of(std::string_view id) noexcept {
  return std::hash<std::string_view>{}(id); // it is never stored
}

std::string packed_form(const intent& one) {
  constexpr std::size_t usual_bytes = 512;
  std::string packed;
  packed.reserve(usual_bytes);
  base::envelope_writer{packed}.put(one);
  return packed;
}

std::optional<intent> unpacked(std::string_view packed) {
  intent one;
  base::envelope_reader from{packed};
  from.take(one);
  return from.at_end() ? std::optional{std::move(one)} : std::nullopt;
}

/// The first fields of a packed one: a block that goes has hundreds, and reading all of each takes long. The number 0:
/// they cannot be read.
std::pair<std::uint64_t, std::string> number_and_id_in(std::string_view packed) {
  std::pair<std::uint64_t, std::string> names;
  base::envelope_reader from{packed};
  from(names.first, names.second);
  return from.at_end() ? names : decltype(names){};
}

} // namespace

ended_shelf::ended_shelf(std::size_t max)
    : max_{max}, spared_numbers_{std::min(max / 5, ids_of_key_max), std::min(max, spared_max)} {
  CAFNODE_INVARIANT(max > 0, "a shelf needs room");
}

void ended_shelf::put(intent one) {
  erase(one.number);
  count_id(one.id);
  unpacked_ = std::make_shared<const intent>(std::move(one));
  if (count_ >= max_) // every node forgets the oldest at the same command
    pack();
}

void ended_shelf::pack() {
  if (const auto one = std::exchange(unpacked_, nullptr))
    add(one->number, one->id, packed_form(*one));
}

bool ended_shelf::needs_block_for(std::string_view packed) const noexcept {
  const auto many = max_ / blocks_min + 1; // so that the newest never goes with the oldest
  return blocks_.empty() || blocks_.back().starts.size() >= many ||
         blocks_.back().bytes.size() + packed.size() > block_bytes;
}

std::uint64_t ended_shelf::place_of_unpacked() const {
  const auto next_block = first_block_ + blocks_.size();
  return needs_block_for(packed_form(*unpacked_)) ? next_block << slot_bits | 1U
                                                  : (next_block - 1) << slot_bits | (blocks_.back().starts.size() + 1);
}

bool ended_shelf::put_packed(std::string_view packed) {
  const auto [number, id] = number_and_id_in(packed);
  if (number == 0)
    return false;
  count_id(id);
  add(number, id, packed);
  return true;
}

void ended_shelf::count_id(std::string_view id) {
  if (id.empty())
    return;
  spared_numbers_.enter_window(key_of_id(id));
  forget_surplus(key_of_id(id));
}

void ended_shelf::spare(std::uint64_t number, std::string_view id, std::string_view packed) {
  spared_.insert_or_assign(number, std::string{packed});
  spared_numbers_.spare(key_of_id(id), number);
  forget_surplus(key_of_id(id));
}

void ended_shelf::forget_surplus(std::string_view key) {
  while (const auto number = spared_numbers_.take_surplus(key))
    if (const auto packed = spared_.extract(*number))
      forget_id(*number, number_and_id_in(packed.mapped()).second);
}

void ended_shelf::forget_id(std::uint64_t number, std::string_view id) {
  auto& ids = ids_[hash_of(id) % shards];
  if (const auto named = ids.find(hash_of(id)); named != ids.end() && named->second == number)
    ids.erase(named);
}

void ended_shelf::for_each_spared(const std::function<void(std::string_view)>& each) const {
  spared_numbers_.for_each([&](std::uint64_t number) { each(spared_.at(number)); });
}

void ended_shelf::put_spared(const intent& order) {
  erase(order.number);
  ids_.resize(shards);
  ids_[hash_of(order.id) % shards].try_emplace(hash_of(order.id), order.number);
  spare(order.number, order.id, packed_form(order));
}

void ended_shelf::add(std::uint64_t number, std::string_view id, std::string_view packed) {
  erase(number);
  if (needs_block_for(packed))
    blocks_.emplace_back().bytes.reserve(std::max(block_bytes, packed.size()));
  auto& last = blocks_.back();
  const auto begin = static_cast<std::uint32_t>(last.bytes.size());
  last.bytes.append(packed);
  last.starts.emplace_back(number, begin);
  places_.resize(shards);
  ids_.resize(shards);
  places_[number % shards][number] = {first_block_ + blocks_.size() - 1, begin,
                                      static_cast<std::uint32_t>(packed.size())};
  if (!id.empty())
    ids_[hash_of(id) % shards][hash_of(id)] = number;
  if (++count_ > max_)
    drop_oldest();
}

/// With its whole block: some that are younger go, too.
void ended_shelf::drop_oldest() {
  for (const auto& [number, begin] : blocks_.front().starts) {
    auto& places = places_[number % shards];
    const auto found = places.find(number);
    if (found == places.end() || found->second.block != first_block_ || found->second.begin != begin)
      continue; // it was taken away, or put anew
    const auto packed = bytes_at(found->second);
    if (const auto id = number_and_id_in(packed).second; !id.empty()) {
      spared_numbers_.leave_window(key_of_id(id));
      if (!spared_numbers_.is_busy(key_of_id(id)))
        spare(number, id, packed);
      else
        forget_id(number, id);
    }
    places.erase(found);
    --count_;
  }
  blocks_.pop_front();
  ++first_block_;
}

const ended_shelf::place* ended_shelf::find_place(std::uint64_t number) const {
  if (places_.empty())
    return nullptr;
  const auto& places = places_[number % shards];
  const auto found = places.find(number);
  return found == places.end() ? nullptr : &found->second;
}

std::string_view ended_shelf::bytes_at(const place& where) const {
  return std::string_view{blocks_[where.block - first_block_].bytes}.substr(where.begin, where.size);
}

std::optional<intent> ended_shelf::find(std::uint64_t number) const {
  if (is_unpacked(number))
    return *unpacked_;
  if (const auto* where = find_place(number))
    return unpacked(bytes_at(*where));
  const auto spared = spared_.find(number);
  return spared == spared_.end() ? std::nullopt : unpacked(spared->second);
}

std::shared_ptr<const intent> ended_shelf::peek(std::uint64_t number) const {
  if (is_unpacked(number))
    return unpacked_;
  auto one = find(number);
  return one ? std::make_shared<const intent>(std::move(*one)) : nullptr;
}

void ended_shelf::erase(std::uint64_t number) {
  pack();
  if (const auto* where = find_place(number)) {
    if (const auto id = number_and_id_in(bytes_at(*where)).second; !id.empty())
      spared_numbers_.leave_window(key_of_id(id));
    places_[number % shards].erase(number);
    --count_;
  } else if (const auto packed = spared_.extract(number)) {
    spared_numbers_.erase(key_of_id(number_and_id_in(packed.mapped()).second), number);
  }
}

std::uint64_t ended_shelf::number_of_id(std::string_view id) const {
  if (unpacked_ && !id.empty() && unpacked_->id == id)
    return unpacked_->number;
  if (ids_.empty())
    return 0;
  const auto hash = hash_of(id);
  const auto& ids = ids_[hash % shards];
  const auto found = ids.find(hash);
  if (found == ids.end())
    return 0;
  const auto one = peek(found->second);
  return one && one->id == id ? one->number : 0;
}

std::uint64_t ended_shelf::number_of_order(std::string_view order_id, std::string_view instrument) const {
  // Orders of others are asked for by the dozen: nothing is read unless these letters stand somewhere.
  const auto newest = unpacked_ ? packed_form(*unpacked_) : std::string{};
  const bool joins_last_block = unpacked_ && !needs_block_for(newest);
  std::size_t seen = unpacked_ ? 1 : 0;
  bool is_there = unpacked_ && newest.find(order_id) != std::string::npos;
  if (is_there && joins_last_block)
    seen += blocks_.back().starts.size();
  for (auto each = blocks_.rbegin(); each != blocks_.rend() && seen < looked_through_max && !is_there; ++each) {
    is_there = ::memmem(each->bytes.data(), each->bytes.size(), order_id.data(), order_id.size()) != nullptr;
    seen += each->starts.size();
  }
  if (!is_there)
    return 0;
  std::uint64_t number = 0;
  std::size_t left = seen;
  for_latest_packed([&](std::string_view packed) {
    if (const auto one = packed.find(order_id) == std::string_view::npos ? std::nullopt : unpacked(packed))
      if (is_on(*one, instrument) && std::any_of(one->attempts.begin(), one->attempts.end(),
                                                 [&](const attempt& each) { return each.report.order_id == order_id; }))
        number = one->number;
    return number == 0 && --left > 0;
  });
  return number;
}

void ended_shelf::for_each(const std::function<bool(std::string_view)>& each) const {
  for (std::size_t i = 0; i < blocks_.size(); ++i)
    for (const auto& [number, begin] : blocks_[i].starts)
      if (const auto* where = find_place(number);
          where != nullptr && where->block == first_block_ + i && where->begin == begin && !each(bytes_at(*where)))
        return;
  if (unpacked_)
    each(packed_form(*unpacked_));
}

std::uint64_t ended_shelf::for_each_behind(std::uint64_t behind, const std::function<bool(const intent&)>& each) const {
  const auto first = std::max(behind >> slot_bits, first_block_);
  std::size_t slot = first == behind >> slot_bits ? behind & 0xffff'ffffU : 0; // what has gone meanwhile is left out
  for (auto nth = first; nth - first_block_ < blocks_.size(); ++nth, slot = 0)
    for (const auto& starts = blocks_[nth - first_block_].starts; slot < starts.size();) {
      const auto [number, begin] = starts[slot++];
      behind = nth << slot_bits | slot;
      const auto* where = find_place(number);
      if (where == nullptr || where->block != nth || where->begin != begin)
        continue;
      if (const auto one = unpacked(bytes_at(*where)); one && !each(*one))
        return behind;
    }
  if (const auto last = unpacked_ ? place_of_unpacked() : 0; behind < last) {
    each(*unpacked_);
    return last;
  }
  return behind;
}

std::uint64_t ended_shelf::place_before_latest(std::size_t count) const {
  if (unpacked_ && count <= 1)
    return place_of_unpacked() - count;
  count -= unpacked_ ? 1 : 0;
  for (std::size_t i = blocks_.size(); i-- > 0; count -= blocks_[i].starts.size())
    if (blocks_[i].starts.size() >= count)
      return (first_block_ + i) << slot_bits | (blocks_[i].starts.size() - count);
  return 0;
}

void ended_shelf::for_latest(const std::function<bool(const intent&)>& each) const {
  for_latest_packed([&](std::string_view packed) {
    const auto one = unpacked(packed);
    return !one || each(*one);
  });
}

void ended_shelf::for_latest_packed(const std::function<bool(std::string_view)>& each) const {
  if (unpacked_ && !each(packed_form(*unpacked_)))
    return;
  for (std::size_t i = blocks_.size(); i-- > 0;) {
    const auto& starts = blocks_[i].starts;
    for (auto at = starts.rbegin(); at != starts.rend(); ++at) {
      const auto* where = find_place(at->first);
      if (where == nullptr || where->block != first_block_ + i || where->begin != at->second)
        continue;
      if (!each(bytes_at(*where)))
        return;
    }
  }
}

} // namespace cafnode::orders
