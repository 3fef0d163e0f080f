#pragma once

#include "apps/ctl/check/check_session.hpp"

#include <array>

namespace cafnode::exchange_check {

/// What the labels of the orders that are meant to trade have behind the check's own beginning.
inline constexpr std::string_view trade_label_sign = "t";

/// Opens the least position twice. A stop closes the first, and a flatten's order the second.
class trade_check {
public:
  static constexpr auto findings = std::to_array<std::string_view>(
      {"trade_open", "trade_open_profit", "trade_margin", "trade_stop", "trade_flatten", "trade_money"});

  using note_taker = std::function<void(std::string_view finding, assessment outcome)>;

  /// `label` is what its labels begin with.
  trade_check(check_session& session, venues::instrument_rules rules, base::numeric amount, const std::string& label)
      : session_{session}, rules_{std::move(rules)}, amount_{amount}, label_{label + std::string{trade_label_sign}} {}

  void run(const note_taker& note);

  /// Call it after the session's clean-up. False: a position may be left.
  [[nodiscard]] bool close_position();

private:
  /// None: the exchange does not list the positions.
  [[nodiscard]] std::optional<venues::position_report> read_position();
  [[nodiscard]] std::optional<venues::position_report> await_position(base::numeric size, base::duration patience);
  [[nodiscard]] venues::order_request next_order(venues::side side);
  [[nodiscard]] base::result<venues::position_report, std::string> open();
  [[nodiscard]] assessment check_open_profit(const venues::position_report& position) const;
  [[nodiscard]] assessment check_margin(const venues::position_report& position);
  [[nodiscard]] assessment fire_stop(const venues::position_report& position);
  [[nodiscard]] assessment flatten(const venues::position_report& position);
  [[nodiscard]] assessment check_money(const venues::balance_report& before, std::int64_t since_ms);
  [[nodiscard]] std::optional<base::numeric> read_funding(std::int64_t since_ms);
  [[nodiscard]] base::numeric worth_of(base::numeric size, base::numeric price) const;
  [[nodiscard]] base::duration patience() const;

  check_session& session_;
  venues::instrument_rules rules_;
  base::numeric amount_;
  std::string label_;
  int orders_ = 0;
  bool may_hold_ = false;     // a buy was sent, and its position was not seen to go
  bool holds_others_ = false; // the account has positions in other instruments, which move its equity too
};

} // namespace cafnode::exchange_check
