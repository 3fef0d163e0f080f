#include "chaos/group/group_disk.hpp"

#include "runtime/consensus/log/insist.hpp"

#include <cerrno>

namespace cafnode::chaos {

using consensus::insist;
using consensus::kept_state;

std::uint64_t group_disk::append(const consensus::record& what) {
  pending_.push_back(what);
  return appended();
}

bool group_disk::sync(std::uint64_t number, base::rng& chance) {
  if (journal_) {
    for (std::size_t each = 0; each < number - synced_; ++each)
      journal_->when_synced(journal_->append(written(pending_[each])), [] {});
    if (!journal_->write_out())
      return false;
    if (chance.chance(1, 8))
      journal_->tidy_up();
  } else if (error_ != 0) {
    return false;
  }
  for (; synced_ < number; ++synced_, pending_.pop_front())
    durable_.take(std::move(pending_.front()));
  return true;
}

void group_disk::fail(int error) {
  error_ = error;
  if (error == EIO)
    files_.fail_next_sync(error);
  else
    files_.fail_writes(error);
}

void group_disk::lose_power(base::rng& chance) {
  pending_.resize(static_cast<std::size_t>(chance.between(0, std::ssize(pending_))));
  for (auto& each : std::exchange(pending_, {})) {
    if (!journal_) {
      durable_.take(std::move(each));
    } else if (error_ == 0) {
      journal_->append(written(each));
      journal_->write_out();
    }
  }
  fail(0);
  files_.fail_next_sync(0);
  if (journal_) {
    files_.lose_power(chance, chance.chance(1, 2));
    insist(open(chance.next()), "a loss of power has left a log that cannot be opened");
  } else if (chance.chance(1, 3)) { // as after a snapshot of the store
    kept_state again;
    durable_.write([&again](std::string_view item) { again.recall(item); });
    durable_ = std::move(again);
  }
}

bool group_disk::flip_bit(base::rng& chance) {
  if (!journal_)
    return false;
  journal_->append(written(durable_.pledged)); // damage to the very last write cannot always be told from a torn one
  journal_->finish();
  files_.let_go();
  const auto names = files_.list();
  const auto file = files_.open(names[chance.next() % names.size()], false).value();
  const auto at = chance.next() % std::max<std::uint64_t>(1, files_.size(file).value());
  char byte = 0;
  insist(files_.read(file, at, {&byte, 1}).has_value(), "a file cannot be read");
  byte = static_cast<char>(byte ^ (1 << chance.between(0, 7)));
  insist(files_.write(file, at, {&byte, 1}) && files_.sync(file), "a file cannot be damaged");
  const auto before = std::tuple{durable_.log.last(), durable_.pledged.term, durable_.pledged.vote};
  if (!open(chance.next()))
    return false;
  insist(before == std::tuple{durable_.log.last(), durable_.pledged.term, durable_.pledged.vote},
         "damage was taken for the end of the log");
  return true;
}

void group_disk::wipe() {
  journal_.reset();
  files_ = {};
  durable_ = {};
  insist(!has_files_ || open(1), "an empty disk cannot be opened");
}

bool group_disk::open(std::uint64_t seed) {
  constexpr std::uint64_t segment_bytes = 8'192;
  store::journal_options options{{segment_bytes, seed}, segment_bytes};
  options.ends_at_fault = true;
  journal_.reset();
  kept_state found;
  auto opened = store::log_journal::open(std::make_unique<virtual_folder>(files_), options, found,
                                         [] { return std::make_unique<kept_state>(); }, {[] {}, [](auto) {}});
  if (!opened)
    return false;
  journal_ = std::move(opened).value();
  durable_ = std::move(found);
  return true;
}

} // namespace cafnode::chaos
