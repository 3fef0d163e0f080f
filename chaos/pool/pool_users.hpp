#pragma once

#include "chaos/plan/user_operation.hpp"
#include "chaos/plan/venues/simulated_venue.hpp"
#include "conf/node_config.hpp"
#include "runtime/base/rng.hpp"

#include <optional>
#include <string>
#include <vector>

namespace cafnode::chaos {

/// What a user has heard last of one thing that he wanted.
enum class last_word : std::uint8_t { never_asked, unknown, unavailable, refused, no_such, promised, done };

/// The end of one request about an order.
struct pool_answer {
  std::int64_t at_us = 0;
  user_act act = user_act::place;
  last_word what = last_word::unknown;
};

/// An order as its user knows it. No other has either of its prices: so the judge knows it in the exchange's log, and
/// needs no word of the cluster for that.
struct pool_order {
  std::string id;
  std::string target; // the pool, or a connection
  bool buys = true;
  base::numeric amount;
  base::numeric price;
  base::numeric edited_price;
  base::numeric edited_amount = amount;
  std::optional<conf::pool_loss> after_loss{}; // none: as the pool says
  bool is_immediate = false;                   // or cancel
  last_word place = last_word::unknown;
  last_word edit = last_word::never_asked;
  last_word cancel = last_word::never_asked;
  std::int64_t cancelled_us = 0; // when that was heard
  std::string story{};
  bool is_edited_back = false; // after an edit without an answer, one to the first terms was acknowledged
  bool is_post_only = false;
  std::vector<pool_answer> answers{};
};

/// One request, to whichever node `via` counts to.
struct pool_call {
  std::size_t order = 0;
  user_act act = user_act::place;
  std::size_t via = 0;
  unsigned tries = 1;
  bool was_unknown = false;
  bool edits_back = false;   // to the first terms
  bool is_impatient = false; // its user waits for a fraction of a second
  bool cancels_side = false; // all orders on the side of this one
};

/// Users of a pool. They ask any node, and another one when they hear nothing; now and then two ask at once with one
/// id, for the same order or for another. Pure.
class pool_users {
public:
  /// Unless they `vary`, all orders rest and take the pool's word for a loss, and edits are of the price alone.
  explicit pool_users(std::uint64_t seed, bool vary = false,
                      simulated_market market = simulated_deribit.markets.front());

  [[nodiscard]] std::vector<pool_call> calls_for(const user_operation& wanted);
  /// Gives what is asked after that.
  [[nodiscard]] std::optional<pool_call> hear(pool_call call, last_word what, const std::string& text,
                                              std::int64_t at_us);

  /// A cancel of all orders of a side is asked for. Gives those that it has to cancel: their users know of them.
  [[nodiscard]] std::vector<std::size_t> begin_cancel_all(bool buys);
  /// `what` holds for each of `meant`. Unless it `is_complete` it may still cancel orders that are placed later.
  void end_cancel_all(const std::vector<std::size_t>& meant, last_word what, bool is_complete, std::int64_t at_us);

  [[nodiscard]] const std::vector<pool_order>& orders() const noexcept { return orders_; }

  [[nodiscard]] std::string instrument() const { return std::string{market_.instrument}; }

private:
  std::size_t add(const user_operation& wanted, std::string id);

  void vary(pool_order& order, bool takes);

  simulated_market market_;
  base::rng chance_;
  base::rng flags_;
  std::optional<base::rng> variety_;
  std::vector<pool_order> orders_;
  std::vector<std::size_t> kept_; // that nobody has wanted to cancel
  std::int64_t takers_ = 0;
  bool cancels_all_ = false;     // now and then
  std::size_t open_cancels_ = 0; // of all orders, that may still be at work
};

} // namespace cafnode::chaos
