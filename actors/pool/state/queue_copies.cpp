#include "actors/pool/state/queue_copies.hpp"

#include "actors/pool/state/queue_reader.hpp"
#include "runtime/consensus/log/queue_key.hpp"

#include <fmt/format.h>

namespace cafnode::pool {

std::string queue_copies::name_of(std::uint64_t base, std::string_view checkpoint) {
  return fmt::format("{}{}.{:x}/", prefix, base, sum_of(checkpoint));
}

bool queue_copies::copy::is_whole() const noexcept {
  std::uint64_t end = 0;
  for (const auto& [offset, bytes] : pieces)
    end += offset == end ? bytes.size() : 0;
  return end == total;
}

std::optional<command::checkpoint> queue_copies::take(const consensus::value& piece) {
  const auto name = piece.key.substr(0, piece.key.rfind('/') + 1);
  const auto offset = consensus::number_in(name, piece.key);
  const auto entry = piece.bytes ? read_batch(*piece.bytes) : std::nullopt;
  const auto* part = entry ? piece_in(*entry) : nullptr;
  auto& one = copies_[name];
  if (piece.bytes && (part == nullptr || entry->level != base::level)) { // it is never whole, and goes with the oldest
    one.base = one.total = 1;
    one.pieces[offset] = {};
    return std::nullopt;
  }
  if (part == nullptr) {
    one.pieces.erase(offset);
    if (one.pieces.empty())
      copies_.erase(name);
    return std::nullopt;
  }
  one.base = part->base;
  one.total = part->total;
  one.pieces[offset] = part->bytes;
  if (!one.is_whole())
    return std::nullopt;
  command::checkpoint whole{one.base, 0, one.total, {}};
  for (const auto& [at, bytes] : one.pieces)
    if (at == whole.bytes.size())
      whole.bytes += bytes;
  return whole;
}

std::uint64_t queue_copies::base() const noexcept {
  std::uint64_t newest = 0;
  for (const auto& [name, one] : copies_)
    if (one.base > newest && one.is_whole())
      newest = one.base;
  return newest;
}

bool queue_copies::has(const std::string& name, std::uint64_t offset) const {
  const auto* one = row_of(copies_, name);
  return one != nullptr && one->pieces.contains(offset);
}

std::vector<std::string> queue_copies::keys_before(std::uint64_t base, std::size_t limit) const {
  std::vector<std::string> keys;
  for (const auto& [name, one] : copies_)
    for (const auto& [offset, bytes] : one.pieces)
      if (one.base < base && keys.size() < limit)
        keys.push_back(consensus::key_in(name, offset));
  return keys;
}

} // namespace cafnode::pool
