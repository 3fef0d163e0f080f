#pragma once

#include "runtime/consensus/log/replicated_log.hpp"
#include "runtime/store/journal.hpp"

#include <variant>

namespace cafnode::consensus {

/// Tells one log from all others. Members of two never listen to each other.
struct log_name {
  std::int64_t founded_ms = 0;  // Unix
  std::uint64_t id = 0;         // drawn then; 0: there is no log
  std::uint64_t recoveries = 0; // how often a person has gone on without a majority
  member_id recovered_by = 0;

  friend auto operator<=>(const log_name&, const log_name&) = default;
};

/// Whose disk it is. With another id all that it had before is forgotten.
struct ownership {
  static constexpr std::uint32_t latest_format = 1;

  std::uint32_t format = latest_format;
  std::string cluster;
  std::string node;
  member_id id = 0;
  log_name log{};
  bool has_past = false; // the node had a log once: it founds no other
};

/// What a member has promised.
struct pledge {
  term_number term = 0;
  member_id vote = 0;
  std::int64_t lease_ns = 0; // no lease that it has granted lasts longer from now
};

/// Takes the place of all from `first` on, in one write.
struct new_entries {
  log_index first = 0;
  log_index commit = 0; // below `first`
  std::vector<entry> entries;
};

/// The beginning of a log, or of its life after a recovery, in one write: all that the member has counts as committed.
struct founding {
  log_name log;
  term_number term = 0;
  roster members;
};

using record = std::variant<ownership, pledge, new_entries, snapshot_piece, founding>;

[[nodiscard]] std::string written(const record& what);

/// All that a member keeps through a crash. It changes by records alone, in memory as on the disk, and a journal keeps
/// their order: so a term is never on the disk later than an entry of it. Pure.
struct kept_state final : store::digest {
  ownership owner;
  pledge pledged;
  replicated_log log;
  snapshot arriving;          // so far
  bool is_unreadable = false; // a later version has written a record; nothing after it was taken

  void take(record what);

  void recall(std::string_view item) override;
  void apply(std::uint64_t number, std::string_view bytes) override;
  void write(const std::function<void(std::string_view)>& item) const override;
};

template<class Archive>
void fields(Archive& all, log_name& of) {
  all(of.founded_ms, of.id, of.recoveries, of.recovered_by);
}

} // namespace cafnode::consensus
