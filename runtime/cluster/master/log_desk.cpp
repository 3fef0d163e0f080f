#include "runtime/cluster/master/log_desk.hpp"

#include "runtime/observe/log.hpp"

namespace cafnode::cluster {

log_desk::log_desk(log_inputs inputs)
    : log_host{std::move(inputs)}, part_{this->inputs().who, std::move(this->inputs().kept), *this, now()} {
  this->inputs().board->show(part_.status());
}

log_desk::~log_desk() {
  inputs().journal.reset(); // its thread calls this
}

void log_desk::begin_turn() {
  const auto& journal = inputs().journal;
  if (const auto trouble = journal ? journal->trouble() : std::string{}; !trouble.empty())
    throw std::runtime_error{trouble};
  part_.synced(journal ? journal->synced() : written_, now());
}

base::time_point log_desk::end_turn() {
  const auto& journal = inputs().journal;
  const auto due = part_.turn(now());
  if (std::exchange(awaited_, written_) != written_)
    journal ? journal->when_synced(written_, [this] { wake(); }) : wake();
  return due;
}

log_desk::role_summary log_desk::summary() const {
  const auto master = part_.master();
  return {part_.role_of(part_.core().id()), master, master == 0 ? 0 : part_.core().term()};
}

log_copy log_desk::snapshot() const {
  return {part_.core().kept().owner, part_.core().log().take_snapshot()};
}

std::uint64_t log_desk::keep(const consensus::record& what) {
  return written_ = inputs().journal ? inputs().journal->append(written(what)) : written_ + 1;
}

void log_desk::committed(consensus::position, const consensus::entry& what, consensus::effect) {
  if (what.kind == consensus::entry_kind::roster)
    show_soon();
}

void log_desk::tell(const std::string& text) {
  static const observe::channel told{"master"};
  told.warn(text);
}

} // namespace cafnode::cluster
