#pragma once

#include "actors/pool/keeper_context.hpp"
#include "actors/session/tenure.hpp"

#include <deque>
#include <set>

namespace cafnode::pool {

/// The block of one connection under one epoch: what its owner asks the log for, and what its gate may send ahead by
/// what the log has granted. The gate uses no more than every report that is on its way asks for, so the log can take
/// back whatever a report leaves out.
class block_holder {
public:
  static constexpr std::size_t instruments_max = 64; // each costs a successor some questions
  static constexpr std::size_t keys_max = 32;
  static constexpr std::size_t uses_max = 256;     // pairs of both
  static constexpr std::size_t reserves_max = 128; // a report has to fit into an entry of the log

  block_holder(keeper_context& context, std::string connection, session::tenure& of)
      : at_{context}, connection_{std::move(connection)}, tenure_{of} {}

  /// The exchange has taken a request that might have gone ahead. `key` is empty with `durability: local`.
  void want(const std::string& key, const std::string& instrument);

  /// For a key's order whose ID the log lacks now. False: a report takes its block back, so it has to wait for the log.
  /// After true, call `leave` when the gate has answered.
  [[nodiscard]] bool enter(const std::string& key, const std::string& instrument);

  void leave() noexcept { --entered_; }

  [[nodiscard]] bool has_keys() const noexcept { return !asked_.keys.empty(); }

  /// The block for the next report. `is_due`: its time is renewed. Without `is_usable` it is empty, which lets other
  /// connections take its keys' orders.
  [[nodiscard]] const session::label_block& next(bool is_due, bool is_usable);
  /// That report has this place in the outbox.
  void reported(std::uint64_t place);

  /// Sets the gate's permit. Call it before the gate's records are taken.
  void follow(bool is_current, bool is_home);

private:
  struct use {
    std::string key;
    std::string instrument;
    base::time_point last{};
  };

  [[nodiscard]] bool has_room_for(const use& one) const;
  void index_uses();
  void ask_for_reserves();

  keeper_context& at_;
  std::string connection_;
  session::tenure& tenure_;
  std::vector<use> uses_;
  std::set<std::string> keys_;        // of those
  std::set<std::string> instruments_; // likewise
  bool has_new_use_ = false;
  std::size_t entered_ = 0;                                              // orders that the gate may yet send ahead
  session::label_block asked_;                                           // by the latest report, or the next
  std::int64_t until_ms_ = 0;                                            // of any block of this epoch
  std::deque<std::pair<std::uint64_t, session::label_block>> under_way_; // by place; bounded by the node's backlog
  std::uint64_t rules_version_ = 0;                                      // by which it has asked
  std::optional<std::uint64_t> followed_;                                // the entry by which the permit is set
};

} // namespace cafnode::pool
