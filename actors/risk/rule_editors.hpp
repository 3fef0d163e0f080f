#pragma once

#include "actors/risk/rule_book.hpp"

// The two halves of rule_book::apply.
namespace cafnode::risk {

/// Carries out the commands of one node on keys, limits, halts, positions and targets.
class rule_book::editor {
public:
  editor(rule_book& book, std::string sender) : book_{book}, sender_{std::move(sender)} {}

  rule_result take(const command::set_limits& what);
  rule_result take(const command::create_key& what);
  rule_result take(const command::revoke_key& what);
  rule_result take(const command::halt& what);
  rule_result take(const command::resume& what);
  rule_result take(const command::position_moved& what);
  rule_result take(const command::outside_changed& what);
  rule_result take(const command::set_position& what);
  rule_result take(const command::pool_replaced& what);
  rule_result take(const command::flatten& what);
  rule_result take(const command::close_for_stop& what);
  rule_result take(const command::flatten_progress& what);
  rule_result take(const command::loss_reached& what);
  rule_result take(const command::book_profit& what);
  rule_result take(const command::book_values& what);
  rule_result take(const command::bind_pools& what);
  rule_result take(const command::bind_units& what);
  /// If the key has asked for that.
  void flatten_deserted(const std::string& key, rule_result& result);
  [[nodiscard]] std::string why_unknown(const std::string& scope) const;
  [[nodiscard]] bool make_room_for_key();

private:
  rule_result start_flatten(const command::flatten& what, halt_mode mode);
  rule_result note_stop_progress(flatten_rule& target, const command::flatten_progress& what);
  /// False: it is suspended.
  bool make_automatic(flatten_rule& target) const;
  void suspend_targets(rule_result& result);

  rule_book& book_;
  std::string sender_;
};

/// Carries out the commands of one node on leases, on the holders of exclusive keys, and on what rests on those.
class rule_book::lease_editor {
public:
  lease_editor(rule_book& book, std::string sender) : book_{book}, sender_{std::move(sender)} {}

  rule_result take(const command::hold_lease& what);
  rule_result take(const command::release_lease& what);
  rule_result take(const command::leave_key& what);
  rule_result take(const command::pass_key& what);
  rule_result take(const command::end_key_lease& what);
  rule_result take(const command::recall_holder& what);
  rule_result take(const command::desert_key& what);
  rule_result take(const command::save_value& what);
  rule_result take(const command::clear_value& what);
  rule_result take(const command::offer_program& what);
  rule_result take(const command::end_program& what);

  /// A key that is flattened at the end of its last lease is flattened now, or waits for a successor if it is
  /// exclusive.
  void end_lease(std::uint64_t number, const std::string& why, rule_result& result);
  /// For a key that has no successor to wait for.
  void end_all_leases(const std::string& key, const std::string& why, rule_result& result);

private:
  /// Null: the key is not exclusive.
  [[nodiscard]] key_line* line_of(std::string_view key) const;
  void end_holder(key_line& line);
  void leave(const strategy_lease& lease, bool hands_over, const std::string& why, rule_result& result);
  void count_failure(key_line& line, const command::end_program& what, rule_result& result);

  rule_book& book_;
  std::string sender_;
};

} // namespace cafnode::risk
