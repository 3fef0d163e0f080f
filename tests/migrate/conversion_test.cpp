#include "actors/pool/state/queue_rescue.hpp"
#include "tests/actors/pool/pool_rig.hpp"
#include "tests/migrate/stored_log.hpp"

#include <doctest/doctest.h>

namespace cafnode::pool {

namespace {

stored_log old_log() {
  return stored_log{}.append(stored_records("verdicts/level-7-limit-over-two-pools.hex"));
}

/// A new master converts the log, and dies after so many writes. Gives how many it has made.
std::size_t convert(stored_log& log, std::uint64_t epoch, std::size_t writes_max) {
  constexpr std::size_t piece_bytes = 100;
  queue_copies copies;
  for (const auto& value : log.values)
    if (value->key.starts_with(queue_copies::prefix))
      copies.take(*value);
  const auto state = migrate::replay_old_queue(log.values).value().state;
  queue_rescue master{epoch, piece_bytes};
  master.begin_copy({state.tables().applied, 0, 0, state.checkpoint()});
  std::size_t writes = 0;
  for (auto pieces = master.next_pieces(copies, {}); !pieces.empty(); pieces = master.next_pieces(copies, {}))
    for (const auto& piece : pieces) {
      if (writes == writes_max)
        return writes;
      copies.take(*log.put(piece.key, piece.bytes.value()).values.back());
      ++writes;
    }
  return writes;
}

} // namespace

SCENARIO("a master that dies at any write of the conversion leaves the rest to the next, and nothing is lost") {
  const auto expected = old_log().converted().checkpoint();
  auto undisturbed = old_log();
  const auto pieces = convert(undisturbed, 1, expected.size());
  REQUIRE(pieces > 10);
  for (std::size_t written = 0; written < pieces; ++written) {
    CAPTURE(written);
    auto log = old_log();
    convert(log, 1, written);
    CHECK_FALSE(replay_queue(log.values));
    CHECK(convert(log, 2, pieces) == pieces - written);
    CHECK((replay_queue(log.values).value().state.checkpoint() == expected));
  }
}

SCENARIO("entries of today that come before the converted checkpoint is whole are applied after it") {
  auto log = old_log();
  pool_rig rig;
  rig.state = log.converted();
  const auto entry = rig.next_of(rig.row("q-1").node, rig.record_of("q-1", pool_rig::order("new")));
  log.append({written(entry)});
  rig.state.apply(entry);
  CHECK((migrate::replay_any_queue(log.values).value().state.checkpoint() == rig.state.checkpoint()));
  convert(log, 1, rig.state.checkpoint().size());
  CHECK(replay_queue(log.values).value().state.order("q", "new"));
}

SCENARIO("a log with a gap, or with an entry of a later level, is not converted") {
  auto log = old_log();
  GIVEN("a gap") {
    log.values.erase(log.values.begin() + 3);
  }
  GIVEN("a later level") {
    log.append({written(batch{.level = base::level + 1})});
  }
  CHECK_FALSE(migrate::replay_any_queue(log.values));
}

} // namespace cafnode::pool
