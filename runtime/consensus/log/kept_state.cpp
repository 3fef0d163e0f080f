#include "runtime/consensus/log/kept_state.hpp"

#include "runtime/base/points.hpp"
#include "runtime/consensus/log/bytes.hpp"
#include "runtime/consensus/log/insist.hpp"
#include "runtime/consensus/log/queue_key.hpp"

#include <utility>

namespace cafnode::consensus {

template<class Archive>
void fields(Archive& all, ownership& of) {
  all(of.format, of.cluster, of.node, of.id, of.log, of.has_past);
}

template<class Archive>
void fields(Archive& all, pledge& of) {
  all(of.term, of.vote, of.lease_ns);
}

template<class Archive>
void fields(Archive& all, new_entries& of) {
  all(of.first, of.commit, of.entries);
}

template<class Archive>
void fields(Archive& all, founding& of) {
  all(of.log, of.term, of.members);
}

namespace {

constexpr std::size_t item_bytes = 16'384;
constexpr std::size_t recalled_bytes = std::size_t{1} << 20U; // of committed entries, for followers that lag

void change(kept_state& state, ownership& owner) {
  if (owner.id != state.owner.id)
    state = {};
  state.owner = std::move(owner);
}

void change(kept_state& state, const pledge& pledged) {
  insist(pledged.term >= state.pledged.term, "the term falls");
  state.pledged = pledged;
}

void change(kept_state& state, new_entries& some) {
  state.log.cut_from(some.first);
  for (auto& each : some.entries)
    state.log.append(std::move(each));
  while (state.log.commit() < some.commit)
    state.log.commit_next();
  insist(state.log.last().term <= state.pledged.term, "an entry is of a term that has not begun");
}

void change(kept_state& state, snapshot_piece& piece) {
  auto& whole = state.arriving;
  if (piece.offset == 0)
    whole = {piece.at, std::move(piece.members)};
  insist(whole.at == piece.at && whole.values.size() == piece.offset, "a piece is not the next of its snapshot");
  for (auto& each : piece.values)
    whole.values.push_back(std::make_shared<const value>(std::move(each)));
  if (whole.values.size() == piece.total)
    state.log = replicated_log{std::exchange(whole, {})};
}

void change(kept_state& state, founding& anew) {
  while (state.log.commit() < state.log.last().index)
    state.log.commit_next();
  state.log = replicated_log{{{anew.term, state.log.commit() + 1 + (anew.log.recoveries == 0 ? 0 : revision_leap)},
                              std::move(anew.members),
                              state.log.values().all()}};
  state.owner.log = anew.log;
  state.pledged = {anew.term, 0, state.pledged.lease_ns};
}

bool is_readable(const record& what) {
  if (const auto* owner = std::get_if<ownership>(&what))
    return owner->format <= ownership::latest_format;
  const auto* some = std::get_if<new_entries>(&what);
  return some == nullptr || std::ranges::all_of(some->entries, is_understood);
}

void write_pieces(const snapshot& whole, bool is_complete, const std::function<void(std::string_view)>& item) {
  std::uint64_t offset = 0;
  do {
    auto piece = whole.piece(offset, item_bytes);
    piece.total += is_complete ? 0 : 1;
    offset += piece.values.size();
    item(written(std::move(piece)));
  } while (offset < whole.values.size());
}

} // namespace

std::string written(const record& what) {
  return bytes_of(what);
}

void kept_state::take(record what) {
  std::visit([this](auto& one) { change(*this, one); }, what);
}

void kept_state::recall(std::string_view item) {
  auto what = read_as<record>(item);
  is_unreadable = is_unreadable || !what || !is_readable(*what);
  if (is_unreadable)
    return;
  take(std::move(*what));
  log.trim(recalled_bytes);
}

void kept_state::apply(std::uint64_t, std::string_view bytes) {
  recall(bytes);
}

void kept_state::write(const std::function<void(std::string_view)>& item) const {
  item(written(owner));
  item(written(pledged));
  auto applied = log.take_snapshot();
  if (CAFNODE_MUTANT(index_apart_from_state))
    applied.at = log.last();
  write_pieces(applied, true, item);
  for (auto next = applied.at.index + 1; next <= log.last().index;) {
    new_entries some{next, 0, log.batch(next, item_bytes)};
    next += some.entries.size();
    item(written(std::move(some)));
  }
  write_pieces(arriving, false, item);
}

} // namespace cafnode::consensus
