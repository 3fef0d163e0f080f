#pragma once

#include "actors/pool/state/queue_copies.hpp"
#include "actors/pool/state/queue_reader.hpp"
#include "migrate/old_queue.hpp"
#include "runtime/consensus/log/queue_key.hpp"
#include "tests/support/source_tree.hpp"

#include <doctest/doctest.h>

#include <fstream>

// The files below this folder are as the first build of each format or level wrote them. They are never written again:
// each later build has to read them.
namespace cafnode::pool {

inline std::vector<std::string> stored_lines(const std::string& name) {
  std::ifstream file{test::source_tree() + "/tests/migrate/" + name};
  std::vector<std::string> lines;
  for (std::string line; std::getline(file, line);)
    lines.push_back(line);
  REQUIRE_FALSE(lines.empty());
  return lines;
}

/// The file has a line of hexadecimal digits for each record.
inline std::vector<std::string> stored_records(const std::string& name) {
  std::vector<std::string> records;
  for (const auto& line : stored_lines(name)) {
    auto& bytes = records.emplace_back();
    for (std::size_t digit = 0; digit < line.size(); digit += 2)
      bytes += static_cast<char>(std::stoi(line.substr(digit, 2), nullptr, 16));
  }
  return records;
}

/// The values that the cluster's log has of the pools.
struct stored_log {
  std::vector<consensus::shared_value> values;
  std::uint64_t last_entry = 0;

  stored_log& put(std::string key, std::string bytes, std::uint64_t revision = 0) {
    values.push_back(std::make_shared<consensus::value>(consensus::value{std::move(key), std::move(bytes), revision}));
    return *this;
  }

  stored_log& append(const std::vector<std::string>& entries, std::uint64_t revision = 0) {
    for (const auto& entry : entries)
      put(consensus::key_in(pool_queue, ++last_entry), entry, revision);
    return *this;
  }

  /// The queue is trimmed up to an earlier level's checkpoint, but for that checkpoint's last entry.
  stored_log& begin_with(const std::string& checkpoint) {
    put(consensus::key_in(queue_copies::name_of(1, checkpoint), 0),
        written(batch{.commands = {command::checkpoint{1, 0, checkpoint.size(), checkpoint}}, .level = 7}));
    stored_log probe{values};
    last_entry = probe.append({written(batch{.level = 7})}).converted().tables().applied - 1;
    return append({written(batch{.level = 7})});
  }

  /// As every node has it, once it has loaded the first master's checkpoint.
  [[nodiscard]] pool_state converted(const verdicts* wrong_verdicts = nullptr) const {
    const auto replayed = migrate::replay_old_queue(values, wrong_verdicts);
    REQUIRE(replayed);
    REQUIRE_FALSE(replayed->has_unreadable_entry);
    return pool_state::recall(replayed->state.checkpoint()).value();
  }
};

} // namespace cafnode::pool
