#pragma once

#include "runtime/base/result.hpp"
#include "sim/engine/matching.hpp"

#include <optional>
#include <string>
#include <vector>

namespace cafnode::sim {

/// What a client asks for with buy or sell, its parameters read.
struct order_request {
  std::string account;
  std::uint64_t connection = 0;
  listing* at = nullptr;
  side direction = side::buy;
  order_type type = order_type::limit;
  time_in_force tif = time_in_force::good_til_cancelled;
  numeric amount;
  numeric price;         // limit types
  numeric trigger_price; // trigger types
  trigger_source trigger = trigger_source::last_price;
  std::string label;
  bool post_only = false;
  bool reject_post_only = false;
  bool reduce_only = false;
  bool mmp = false;
  self_match on_self_match = self_match::usual;
  std::optional<std::int64_t> valid_until_ms;
  std::string id;      // reserved before; empty: the next one
  std::string stop_id; // set by the engine when a stop fires
};

/// What a client asks for with edit; what is not given stays.
struct edit_request {
  std::optional<numeric> amount; // the total, fills included
  std::optional<numeric> price;
  std::optional<bool> post_only;
  std::optional<bool> reject_post_only;
  std::optional<bool> reduce_only;
  std::optional<std::int64_t> valid_until_ms;
  std::optional<numeric> trigger_price{}; // these three only of a stop
  std::optional<trigger_source> trigger{};
  std::optional<order_type> type{};
};

/// The request that would place this order as it is now.
[[nodiscard]] order_request terms_of(const order& placed, listing& at);

/// An order as its call left it, with the trades that the call made.
struct order_outcome {
  const order* placed = nullptr;
  std::vector<user_trade> trades;
};

using order_result = base::result<order_outcome, refusal>;

/// Where accounts place, edit and cancel: checks every rule, then lets the matching work. Each refusal is audited.
class order_entry {
public:
  order_entry(const exchange_options& options, const venue_rules& rules, listings& floor, order_store& orders,
              ledger& accounts, matching& engine, order_recorder& recorder);

  [[nodiscard]] order_result place(order_request asked, base::moment now);
  [[nodiscard]] order_result edit(order& changing, const edit_request& asked, base::moment now);

  /// Why `place` or `edit` would refuse; logs nothing. `asked` becomes what would be placed.
  [[nodiscard]] check_result check(order_request& asked, base::moment now);
  [[nodiscard]] check_result check_edit(const order& changing, const edit_request& asked, base::moment now);

  /// Sets off stop and take orders whose price has come, ends day orders.
  void watch(base::moment now);

private:
  check_result refuse(const order_request& asked, base::moment now);
  check_result refuse_edit(const order& changing, order_request& wish, base::moment now);
  [[nodiscard]] static bool is_late(const order_request& asked, base::moment now);
  [[nodiscard]] bool is_label_taken(const order_request& asked, base::moment now) const;
  [[nodiscard]] bool meets_own(const order_request& asked) const;
  [[nodiscard]] std::vector<user_trade> trades_since(std::uint64_t before, const order& taker);
  check_result check_shape(const order_request& asked) const;
  [[nodiscard]] static check_result check_trigger(const order_request& asked);
  check_result check_limits(const order_request& asked);
  check_result check_reduce_only(order_request& asked);
  check_result check_band(const listing& at, side direction, numeric price) const;
  check_result check_funds(const order_request& asked, numeric price, numeric held_already);
  check_result slide_post_only(const listing& at, side direction, numeric& price, bool reject) const;
  void work(order& placed, base::moment now);
  void requeue(order& changing, numeric amount, numeric price, base::moment now);
  order& create(const order_request& asked, base::moment now);
  void fire(order& stop, base::moment now);

  exchange_options options_;
  const venue_rules& rules_;
  listings& floor_;
  order_store& orders_;
  ledger& accounts_;
  matching& engine_;
  order_recorder& recorder_;
};

} // namespace cafnode::sim
