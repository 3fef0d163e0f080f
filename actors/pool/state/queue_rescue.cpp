#include "actors/pool/state/queue_rescue.hpp"

#include "actors/pool/state/queue_reader.hpp"
#include "runtime/consensus/log/queue_key.hpp"

namespace cafnode::pool {

std::vector<consensus::command> queue_rescue::next(const view& log, base::time_point now) {
  commands out;
  const auto copied = log.copies.base(), durable = std::max(copied, log.checkpoint_base);
  if (copy_.base <= durable)
    copy_ = {};
  if (now >= remove_at_)
    for (auto& key : log.copies.keys_before(std::max(copied, log.checkpoint_base + 1), removals_max)) {
      out.push_back({epoch_, std::move(key)});
      remove_at_ = now + retry_after;
    }
  if (log.is_full || copied > log.checkpoint_base)
    trim_to_ = durable;
  if (trimmed_ < trim_to_) {
    trim(out);
    settled_at_ = now + retry_after;
    return out;
  }
  if (log.is_full && copy_.bytes.empty() && now >= settled_at_) {
    if (const auto applied = log.state.tables().applied; applied > durable) {
      begin_copy({applied, 0, 0, log.state.checkpoint()});
    } else {
      trimmed_ = 0; // the last trim was lost
    }
  }
  write_pieces(log.copies, now, writes_max, out);
  return out;
}

void queue_rescue::begin_copy(command::checkpoint whole) {
  copy_ = std::move(whole);
  name_ = queue_copies::name_of(copy_.base, copy_.bytes);
  resend_at_ = {};
}

std::vector<consensus::command> queue_rescue::next_pieces(const queue_copies& copies, base::time_point now) {
  commands out;
  write_pieces(copies, now, converted_writes_max, out);
  return out;
}

void queue_rescue::trim(commands& out) {
  const auto oldest = trim_to_ - std::min<std::uint64_t>(trim_to_, consensus::value_table::keys_max);
  trimmed_ = std::min(trim_to_, std::max(trimmed_, oldest) + trimmed_at_once);
  out.push_back({epoch_, consensus::key_in(pool_queue, trimmed_)});
}

void queue_rescue::write_pieces(const queue_copies& copies, base::time_point now, std::size_t at_once, commands& out) {
  if (!has_copy() || (now < resend_at_ && !copies.has(name_, awaited_)))
    return;
  const auto& whole = copy_.bytes;
  for (std::size_t offset = 0, sent = 0; offset < whole.size() && sent < at_once; offset += piece_bytes_) {
    if (copies.has(name_, offset))
      continue;
    batch piece;
    piece.commands.emplace_back(
        command::checkpoint{copy_.base, offset, whole.size(), whole.substr(offset, piece_bytes_)});
    out.push_back({epoch_, consensus::key_in(name_, offset), written(piece)});
    awaited_ = offset;
    ++sent;
  }
  resend_at_ = now + retry_after;
}

} // namespace cafnode::pool
