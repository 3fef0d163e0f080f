#pragma once

#include "actors/session/gate/gate_core.hpp"

#include <caf/response_promise.hpp>

#include <map>

namespace cafnode::session::gate {

/// The edit of an order that has not left yet.
struct waiting_edit {
  std::optional<base::numeric> amount;
  std::optional<base::numeric> price;
  base::time_point until = base::time_point::max();
  /// The newest request, and before it at most one older whose amount or price it carries along.
  std::vector<caf::response_promise> promises;
  bool is_early = false;       // all of these are
  bool replaces_order = false; // the order takes no more edits, and is cancelled for this one
  std::optional<base::numeric> trigger_price{};
  std::uint64_t holder = 0; // as of orders::order_origin

  /// Whether it would change nothing.
  [[nodiscard]] bool is_met_by(const orders::intent& one) const noexcept {
    return amount.value_or(one.amount) == one.amount && price.value_or(one.price) == one.price &&
           trigger_price.value_or(one.trigger_price) == one.trigger_price;
  }

  /// What gives its terms to an order that waits to be placed again.
  [[nodiscard]] orders::command::amended amending(const orders::intent& one) const {
    return {one.number, amount.value_or(one.amount), price.value_or(one.price), trigger_price};
  }

  void answer(const order_outcome& with);
};

/// What asks the exchange for this edit, without its deadline.
[[nodiscard]] venues::edit_request edit_request_of(const orders::intent& one, const waiting_edit& edit);

/// The edits that wait, one for each order: a newer edit replaces the one that waits, so only the newest terms leave.
class edit_table {
public:
  explicit edit_table(gate_core& core) : core_{core} {}

  /// Takes over the edits that the log of a pool has kept for the new owner. Nobody waits for their answers.
  void inherit();

  /// Merges the request into what waits for that order. An older request whose every field is replaced is refused.
  void put(std::uint64_t intent, const edit_order& wanted, caf::response_promise promise, base::time_point until);

  /// An edit that was taken waits again. If a newer one waits, that carries its terms along.
  void put_back(std::uint64_t intent, waiting_edit older);

  [[nodiscard]] waiting_edit* find(std::uint64_t intent);
  [[nodiscard]] std::optional<waiting_edit> take(std::uint64_t intent);
  /// Answers the edit of that order, if one waits, and drops it.
  void refuse(std::uint64_t intent, const order_outcome& why);

  /// Refuses the edits of holders that have lost their keys. Call it before any edit is used or merged.
  void refuse_fenced();

  /// The orders whose edits wait no later than `until`.
  [[nodiscard]] std::vector<std::uint64_t> due_by(base::time_point until) const;
  [[nodiscard]] base::time_point next_deadline() const;

  [[nodiscard]] std::size_t size() const noexcept { return waiting_.size(); }

private:
  struct row {
    waiting_edit edit;
    bool newest_has_amount = false;
    bool newest_has_price = false;
  };

  gate_core& core_;
  std::map<std::uint64_t, row> waiting_; // by order
  bool has_holders_ = false;             // an edit of an exclusive key may wait
};

} // namespace cafnode::session::gate
