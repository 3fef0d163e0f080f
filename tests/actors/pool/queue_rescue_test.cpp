#include "actors/pool/state/queue_reader.hpp"
#include "actors/pool/state/queue_rescue.hpp"
#include "runtime/consensus/log/queue_key.hpp"

#include <doctest/doctest.h>

namespace cafnode::pool {

namespace {

using consensus::value_table;

/// What a node knows that has read the log from its beginning.
struct log_follower {
  pool_state state;
  queue_copies copies;
  queue_reader reader;
  consensus::log_index cursor = 0;

  void read(const value_table& table) {
    while (cursor < table.revision()) {
      const auto page = table.since(cursor, "queue");
      cursor = page.resume;
      for (const auto& each : page.values)
        if (auto found = take(each))
          state = std::move(*found);
    }
  }

  std::optional<pool_state> take(const consensus::value& one) {
    if (one.key.starts_with(queue_copies::prefix)) {
      const auto whole = copies.take(one);
      return whole && whole->base > state.tables().applied ? reader.take(*whole) : std::nullopt;
    }
    const auto number = consensus::number_in(pool_queue, one.key);
    const auto entry = read_batch(one.bytes.value()).value();
    if (number != state.tables().applied + 1)
      return reader.take(number, entry);
    state.apply(entry);
    return std::nullopt;
  }
};

struct full_log {
  value_table table;
  consensus::log_index index = 0;
  log_follower master;
  std::optional<queue_rescue> rescue{std::in_place, 1, 4};
  base::time_point now{std::chrono::hours{1}};
  std::uint64_t checkpoint_base = 0;

  explicit full_log(std::size_t entry_bytes) {
    REQUIRE(append({"a1", 7, 1, 0, false, {command::enrol{"tokyo", "a1", {}}}}));
    while (append({std::string(entry_bytes, '.'), 1})) {
    }
    while (append({})) {
    }
    master.read(table);
  }

  bool write(consensus::command what) { return table.apply(std::move(what), {1, ++index}) == consensus::effect::done; }

  bool append(const batch& what) { return write({1, std::string{pool_queue}, written(what)}); }

  /// Gives how many writes the master has made; every `lost`-th does not reach the log.
  std::size_t step(bool is_full, std::size_t lost = SIZE_MAX) {
    const auto commands = rescue->next({master.state, master.copies, checkpoint_base, is_full}, now);
    for (const auto& each : commands)
      if (++sent % lost != 0)
        write(each);
    master.read(table);
    now += std::chrono::milliseconds{50};
    return commands.size();
  }

  /// As after a restart of all nodes, from a snapshot.
  [[nodiscard]] bool has_whole_state() const {
    log_follower fresh;
    fresh.read(value_table{table.all(), table.revision()});
    return fresh.state.checkpoint() == master.state.checkpoint();
  }

  std::size_t sent = 0;
};

} // namespace

SCENARIO("a queue that is full of entries is trimmed without losing the state") {
  full_log log{1};
  REQUIRE(log.table.size() == value_table::keys_max);
  CHECK(log.step(false) == 0);
  CHECK(log.step(true, 3) == queue_rescue::writes_max);
  log.rescue.emplace(1, 4); // another master goes on with the same copy
  for (int steps = 0; log.table.size() >= value_table::keys_max; ++steps) {
    REQUIRE(steps < 200);
    log.step(true, 3);
  }
  CHECK(log.has_whole_state());
  REQUIRE(log.append({"a1", 7, 2}));
  for (int steps = 0; steps < 100; ++steps)
    log.step(false);
  CHECK(log.table.size() < 100);
  CHECK(log.master.state.tables().nodes.at("a1").batches == 2);
  CHECK(log.has_whole_state());

  const auto whole = log.master.state.checkpoint();
  log.checkpoint_base = log.master.state.tables().applied;
  REQUIRE(log.append({"a1", 1, 0, 0, false, {command::checkpoint{log.checkpoint_base, 0, whole.size(), whole}}}));
  log.step(false);
  CHECK(log.table.size() == 2); // the copy is gone
  CHECK(log.has_whole_state());
}

SCENARIO("a queue that is full of bytes is trimmed only when the log has room for the copy") {
  full_log log{32'000};
  REQUIRE(log.table.bytes() > value_table::queue_bytes_max - 100);
  for (std::size_t each = 0; log.write({1, "user/" + std::to_string(each), "1"});)
    ++each;
  const auto size = log.table.size();
  for (int steps = 0; steps < 100; ++steps)
    log.step(true);
  CHECK(log.table.size() == size);
  CHECK(log.sent <= 5 * queue_rescue::writes_max); // once a second
  for (int each = 0; each < 100; ++each)
    log.write({1, "user/" + std::to_string(each)});
  for (int steps = 0; steps < 100; ++steps)
    log.step(true);
  CHECK(log.append({std::string(32'000, '.'), 1}));
  log.master.read(log.table);
  CHECK(log.has_whole_state());
}

} // namespace cafnode::pool
