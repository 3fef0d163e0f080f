#pragma once

#include "actors/pool/block_uses.hpp"
#include "actors/pool/keeper_context.hpp"
#include "actors/session/tenure.hpp"

#include <deque>

namespace cafnode::pool {

/// The block of one connection under one epoch: what its owner asks the log for, and what its gate may send ahead by
/// what the log has granted. The gate uses no more than every report that is on its way asks for, so the log can take
/// back whatever a report leaves out.
class block_holder final : session::ahead_grants {
public:
  static constexpr std::size_t block_bytes_max = 30'000; // a report has to fit into an entry of the log

  block_holder(keeper_context& context, std::string connection, session::tenure& of, venues::wide_lists lists);
  block_holder(const block_holder&) = delete;
  block_holder& operator=(const block_holder&) = delete;
  ~block_holder() override;

  /// The exchange has taken a request that might have gone ahead.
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

  /// Brings the gate's permit up to date. Call it before the gate's records are taken.
  void follow(bool is_current, bool is_home);

private:
  [[nodiscard]] const session::label_block* granted() const override;
  [[nodiscard]] bool names(std::string_view key) const override;
  [[nodiscard]] bool covers(std::string_view key, std::string_view instrument) const override;
  [[nodiscard]] base::numeric reserved(const risk::reserve& limit) const override;

  [[nodiscard]] const connection_row& row() const { return at_.tables().connections.at(connection_); }

  /// Whether that holds of the block in each report that is on its way, and in the next.
  template<class Test>
  [[nodiscard]] bool is_still_asked(Test test) const;
  [[nodiscard]] base::numeric kept_amount(const risk::reserve& limit) const;
  void ask_for_reserves();

  keeper_context& at_;
  std::string connection_;
  session::tenure& tenure_;
  block_uses uses_;
  bool is_cramped_ = false; // for the simulation: it covers by rules what it could name
  bool is_current_ = false;
  bool has_new_use_ = false;
  std::size_t entered_ = 0;                                              // orders that the gate may yet send ahead
  session::label_block asked_;                                           // by the latest report, or the next
  std::int64_t until_ms_ = 0;                                            // of any block of this epoch
  std::deque<std::pair<std::uint64_t, session::label_block>> under_way_; // by place; bounded by the node's backlog
  std::uint64_t rules_version_ = 0;                                      // by which it has asked
};

} // namespace cafnode::pool
