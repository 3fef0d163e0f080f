#include "actors/pool/state/queue_gauge.hpp"

#include "actors/pool/state/queue_reader.hpp"

#include <utility>

namespace cafnode::pool {

void queue_gauge::take(std::uint64_t number, const batch& entry) {
  weight_ += entry.commands.size();
  if (entry.number != 0 || entry.run == 0) // of a node, or emptied
    return;
  if (std::exchange(epoch_, entry.run) != entry.run)
    abandon();
  const auto* piece = piece_in(entry);
  if (piece == nullptr || piece->base <= base_) // the latter came twice, and is trimmed with the rest
    return;
  if (piece->base != begun_) {
    abandoned_.clear();
    abandon();
    begun_ = piece->base;
  }
  pieces_.push_back(number);
  written_ += piece->offset == written_ ? piece->bytes.size() : 0;
  if (written_ != piece->total)
    return;
  base_ = begun_;
  weight_ = 0;
  pieces_.clear();
  abandoned_.clear();
}

void queue_gauge::abandon() {
  abandoned_.insert(abandoned_.end(), pieces_.begin(), pieces_.end());
  pieces_.clear();
  begun_ = written_ = 0;
}

} // namespace cafnode::pool
