#pragma once

#include "runtime/process/process_base.hpp"
#include "trading/answer_once.hpp"
#include "trading/order_service.hpp"
#include "trading/request_counts.hpp"

#include <map>
#include <variant>

namespace cafnode::trading {

/// What the dispatcher of each node is called.
inline constexpr std::string_view dispatcher_name = "orders/service";

/// One request, from its arrival to its answer.
template<class Order>
struct order_call {
  order_call(std::string name, Order&& wanted, base::moment now, std::chrono::milliseconds within,
             session::on_outcome on_finish)
      : target{std::move(name)}, order{std::move(wanted)}, asked{now}, deadline{within}, finish{std::move(on_finish)} {}

  std::string target;
  Order order; // that of an order or an edit moves on to its gate
  base::moment asked;
  std::chrono::milliseconds deadline;
  session::on_outcome finish;
  observe::registry* metrics = nullptr; // null: it is not counted
  std::string_view kind{};
  std::shared_ptr<const session::connection_record> connection{}; // null: its target is no connection of this node
  /// Last, since its end may still answer.
  outcome_answer answer{[this](const session::order_outcome& said) {
    if (metrics != nullptr)
      count_request(*metrics, kind, connection.get(), said);
    std::exchange(finish, nullptr)(said);
  }};
};

template<class Order>
using shared_call = std::shared_ptr<order_call<Order>>;

class cancel_all_tally;

/// A cancel of many orders, with its progress, so that another dispatcher can finish it.
struct cancel_all_call {
  cancel_all_request wanted;
  base::time_point until;
  std::shared_ptr<answer_once<cancel_all_result>> answer;
  std::shared_ptr<cancel_all_tally> tally{}; // null: it has not begun
};

/// The dispatch queue has one more request.
struct work_queued {};

struct dispatcher_work {
  std::variant<std::function<void(order_dispatcher&)>, shared_call<session::place_order>,
               shared_call<session::edit_order>, shared_call<session::cancel_order>, std::shared_ptr<cancel_all_call>>
      what;
};

/// The process behind the order service: it asks gates, the pools and other nodes, and holds no state of orders.
/// When it is killed, open orders and edits are answered as in doubt. Its successor finishes each cancel-all, and the
/// cancels that wait for the pools.
///
/// Accepts: work_queued, dispatcher_work (from the queue); parcels of the schema `orders` (from other nodes).
/// Stops:   when asked, once no request is open.
class order_dispatcher final : public process::process_base {
public:
  /// Orders and edits beyond this are refused. The rest of process_base::asks_max is for cancels.
  static constexpr std::size_t open_max = 3'072;

  /// While the pools of this node restart, so many cancels wait for them, each for so long.
  static constexpr std::size_t waiting_cancels_max = 2'048;
  static constexpr std::chrono::minutes cancel_waits_for{5};

  /// Without a `queue` it is temporary, and does only what it is sent. It has no successor then, so its stop waits for
  /// the cancels that wait for the pools, for as long as `is_service_open`.
  order_dispatcher(caf::actor_config& config, std::string label, std::shared_ptr<const service_inputs> inputs,
                   std::shared_ptr<dispatch_queue> queue, std::function<bool()> is_service_open = {});

  void dispatch(const shared_call<session::place_order>& call);
  void dispatch(const shared_call<session::edit_order>& call);
  void dispatch(const shared_call<session::cancel_order>& call);
  void dispatch(const std::shared_ptr<cancel_all_call>& call);

  void change_rules(const risk::command::any& what, base::time_point until,
                    const std::shared_ptr<outcome_answer>& answer);

protected:
  caf::behavior behave() override;
  void on_stop(const caf::error& reason) override;
  void on_end(const caf::error& reason) override;

private:
  void dispatch(const std::function<void(order_dispatcher&)>& work) { work(*this); }

  /// The connection of this node's own that a request is for. Null: it was taken to the pools, or answered.
  template<class Order>
  [[nodiscard]] std::shared_ptr<session::connection_record> route(const shared_call<Order>& call);
  template<class Order>
  void ask_pools(const shared_call<Order>& call);
  /// `finish` gives the outcome to the call's answer.
  template<class Order, class OnFailure>
  void ask_for_outcome(const shared_call<Order>& call, const caf::actor& whom, caf::message question,
                       void (*finish)(outcome_answer&, const session::order_outcome&), OnFailure on_failure);
  void await_pools(const shared_call<session::cancel_order>& call);
  template<class Order>
  void ask_gate(const shared_call<Order>& call, const std::shared_ptr<session::connection_record>& connection);
  void cancel_while_down(const shared_call<session::cancel_order>& call,
                         const std::shared_ptr<session::connection_record>& connection);
  /// A request is open for as long as what this gives is held.
  [[nodiscard]] std::shared_ptr<void> hold_open();
  void end_if_idle();

  std::shared_ptr<const service_inputs> inputs_;
  std::shared_ptr<dispatch_queue> queue_;
  std::function<bool()> is_service_open_;
  std::map<std::uint64_t, dispatcher_work> unfinished_; // what a successor would take over, numbered like the deadlines
  std::shared_ptr<void> open_ = std::make_shared<int>(); // one owner more for each open request
  std::map<std::uint64_t, process::timer> deadlines_;    // of cancels that wait for the disk or the pools
  std::uint64_t last_deadline_ = 0;
  process::timer end_timer_;
};

} // namespace cafnode::trading

CAFNODE_LOCAL_MESSAGE(cafnode::trading::work_queued)
CAFNODE_LOCAL_MESSAGE(cafnode::trading::dispatcher_work)
