#pragma once

#include "actors/pool/tenancy.hpp"
#include "trading/pools/order_parcels.hpp"
#include "trading/pools/wait_list.hpp"

#include <map>

namespace cafnode::pool {

/// Takes requests for the connections that this node has to their gates. An answer is given only when the log has what
/// it rests on, or a new owner would find that at the exchange: so a node that has lost a connection, and does not know
/// it yet, promises nothing.
class order_desk {
public:
  static constexpr std::size_t open_max = 2'048;
  static constexpr std::size_t live_orders_max = 40'000; // of all pools: a checkpoint has to fit into the log

  using on_routed = std::function<void(routed_answer)>;

  order_desk(keeper_context& context, tenancy& sessions) : at_{context}, sessions_{sessions} {}

  /// `done` is called once, perhaps at once. `is_local`: it comes from this node, whose user still waits.
  void serve(routed_wish wanted, on_routed done, bool is_local = false);
  /// Gives the answers for which the log has all by now.
  void settle();
  /// The next `settle` looks at all answers that wait: their time may be up, or their connections lost.
  void review();
  /// What still waits counts as latency.
  void tick();

private:
  struct open_wish {
    std::uint64_t number = 0;
    routed_wish wanted;
    on_routed done;
    base::time_point asked;
    bool bars = false; // a cancel of an id that the log does not know
    std::optional<order_outcome> answer{};
    std::uint64_t record = 0;  // that it waits for
    std::uint64_t command = 0; // likewise
    bool is_early = false;     // its answer needs nothing from the log at the node that has asked
    bool holds_block = false;  // see block_holder::enter
  };

  [[nodiscard]] std::optional<order_outcome> why_not_now(const routed_wish& wanted, const berth* here) const;
  [[nodiscard]] std::optional<routed_answer> why_too_late(const routed_wish& wanted, const berth& here, bool is_local);
  [[nodiscard]] std::string why_full(const berth& here) const;
  [[nodiscard]] bool looks_whole(const berth& here, const std::string& connection,
                                 const session::place_order& exit) const;
  [[nodiscard]] bool may_go_ahead(const berth& here, const routed_wish& wanted,
                                  const session::place_order& order) const;
  void begin(open_wish& one, berth& here, session::place_order order);
  void begin(open_wish& one, berth& here, const session::edit_order& order);
  void begin(open_wish& one, berth& here, const session::cancel_order& order);
  void begin(open_wish& one, berth& here, reconcile_wish);
  void begin(open_wish& one, berth& here, close_wish);
  template<class Order>
  void ask_gate(open_wish& one, berth& here, Order order);
  void answer(open_wish& one, order_outcome with);
  void await_log(open_wish& one, berth& here, const session::order_outcome& said);
  [[nodiscard]] bool could_be_undone(const open_wish& one, const berth& here) const;
  /// False: it waits on.
  [[nodiscard]] bool give_answer(open_wish& one);

  keeper_context& at_;
  tenancy& sessions_;
  std::map<std::uint64_t, open_wish> open_; // by number
  std::uint64_t last_ = 0;
  ready_set ready_;
  wait_list<std::uint64_t> for_commit_;
  edit_guard edits_;
  std::multiset<std::string> barring_; // the ids of open requests that bar them
};

} // namespace cafnode::pool
