#include "chaos/strategies/takeover_trial.hpp"

#include "actors/pool/pool_board.hpp"
#include "chaos/run/direct_plan.hpp"
#include "chaos/run/node_text.hpp"
#include "chaos/strategies/gateway_client.hpp"
#include "trading/strategy_service.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::chaos {

namespace {

using namespace std::chrono_literals;

constexpr const char* quoting_key = "quoter";
constexpr auto reaction_time = 20ms;
constexpr auto cancel_within = 1'000ms;
constexpr auto unlogged_cancel_within = 2'500ms;
constexpr auto exit_within = 2'000ms;
constexpr auto flatten_within = 5'000ms; // the lost home's block has to end first

class takeover_trial : account_driver {
public:
  takeover_trial(world& where, const run_plan& plan, const account_hooks& hooks) : account_driver{where, plan, hooks} {}

  strategy_findings run() {
    const auto scene = plan_.seed % takeover_hazards.size();
    if (!prepare(scene == 6)) {
      blame("never_healthy", "the strategy has no position and no orders at the home");
      return std::move(found_);
    }
    ++found_.teeth[takeover_hazards.at(scene)];
    if (scene <= 2)
      get_out(scene == 0 ? "kill_node" : scene == 1 ? "freeze_node" : "swallow_dials");
    else if (scene == 3)
      cancel_unlogged_order();
    else if (scene == 4)
      move_away();
    else if (scene == 5)
      exit_in_part();
    else if (scene == 6)
      flatten_beside_other_key();
    else
      exit_beside_entry();
    client_->log_out();
    serve(1s);
    return std::move(found_);
  }

private:
  [[nodiscard]] std::size_t resting() { return world_.desk().open_orders(account_name(0)).size(); }

  bool serve_until(base::time_point end, const std::function<bool()>& holds) {
    return pass_until(
        end - world_.time().now(),
        [&] {
          client_->tick();
          return holds();
        },
        10ms);
  }

  void serve(base::duration span) {
    serve_until(world_.time().now() + span, [] { return false; });
  }

  /// Without a price it is a market order. A sell is reduce-only.
  void send(const std::string& id, std::int64_t count, std::int64_t price = 0) {
    boost::json::object order{{"id", id},
                              {"first", true},
                              {"instrument", market_.instrument},
                              {"side", count > 0 ? "buy" : "sell"},
                              {"amount", lots(std::abs(count)).to_string()},
                              {"reduce_only", count < 0}};
    if (price != 0)
      order["price"] = std::to_string(price);
    else
      order["type"] = "market";
    call("order.place", std::move(order));
  }

  void call(const std::string& method, boost::json::object params) {
    auto request = fmt::format("{} {}", method, std::string_view{params.at("id").as_string()});
    hooks_.note("STRATEGY " + request);
    client_->call({method, std::move(params), [this, request](const call_outcome& said) {
                     hooks_.note(fmt::format("STRATEGY {} has ended: {} {}", request, said.reason, said.text));
                   }});
  }

  bool prepare(bool has_other_key) {
    for (const auto& host : world_.computers())
      host->serve_strategies();
    change(risk::command::create_key{{.name = quoting_key, .secret = base::secret{secret_of_key(quoting_key)}}});
    if (has_other_key) {
      change(risk::command::create_key{{.name = "other", .lease_ms = 0}});
      trade("other", 2 * account_lot);
    }
    client_.emplace(world_,
                    client_login{quoting_key, secret_of_key(quoting_key), "trial", 5s, chance_.next() % 3,
                                 chance_.next(), true, true},
                    listener_);
    serve(4s);
    for (const auto& [id, price] : {std::pair{"entry", 0}, {"kept", 50'000}, {"cancelled", 50'100}}) {
      send(id, price == 0 ? 3 : 1, price);
      serve(1s);
    }
    serve(3s + 1ms * chance_.between(0, 1'000)); // the rate budget fills up again
    return resting() == 2 && account_size() == lots(has_other_key ? 5 : 3);
  }

  void strike_home(std::string type, std::chrono::milliseconds lasts) {
    hooks_.strike({std::move(type), std::string{old_home_target}, {}, lasts});
    lost_at_ = world_.time().now();
  }

  void expect(const char* rule, base::duration within, std::string_view what, const std::function<bool()>& holds) {
    if (!serve_until(lost_at_ + within, holds))
      blame(rule, fmt::format("{} ms after the loss, {}", within / 1ms, what));
  }

  void expect_size(std::int64_t count) {
    if (found_.violations.empty() && account_size() != lots(count))
      blame("exit_twice",
            fmt::format("the account holds {}, and not {}", account_size().to_string(), lots(count).to_string()));
  }

  /// A frozen home thaws with the first copy of the exit, when the position may be open again.
  void get_out(const std::string& fault) {
    const auto lasts = 1ms * chance_.between(2'500, 6'000);
    if (fault == "swallow_dials")
      hooks_.strike({"hold_link", pool_connection(0), {}, lasts});
    strike_home(fault, lasts);
    serve(reaction_time);
    call("order.cancel", {{"id", "cancelled"}});
    send("exit", -3);
    expect("cancel_slow", cancel_within, "the order rests", [this] { return resting() < 2; });
    expect("exit_slow", exit_within, "the position is open", [this] { return account_size().is_zero(); });
    if (fault == "freeze_node")
      send("entry-again", 3);
    serve(15s);
    expect_size(fault == "freeze_node" ? 3 : 0);
  }

  /// No list can tell of the order in time.
  void cancel_unlogged_order() {
    hooks_.strike({"exchange_delay_queries", {}, {{"ms", "4000"}}, 4s});
    strike_home("net_cut", 400ms);
    send("unlogged", 1, 50'200);
    serve(300ms);
    strike_home("kill_node", 4s);
    serve(reaction_time);
    call("order.cancel", {{"id", "unlogged"}});
    expect("cancel_slow", unlogged_cancel_within, "the unlogged order rests", [this] { return resting() < 3; });
    serve(15s);
  }

  void move_away() {
    strike_home("net_cut", 15s);
    serve(25s);
    if (resting() != 2)
      blame("moved_orders_cancelled", fmt::format("{} of its 2 orders rest", resting()));
  }

  /// No witness hears of the exit before its repetition reaches the new home.
  void exit_in_part() {
    hooks_.strike({std::string{simulated(plan_.world.venue).late_execution}, {}, {{"ms", "1900"}}, 200ms});
    strike_home("net_cut", 300ms);
    send("exit", -1);
    serve(200ms);
    strike_home("kill_node", 4s);
    serve(25s);
    if (account_size() != lots(3)) // it may have ended with its connection
      expect_size(2);
  }

  /// The entry fills while the exchange holds the first copy of the exit, which then finds a position again.
  void exit_beside_entry() {
    send("next-entry", 3, price_ - 500);
    serve(3s);
    hooks_.strike({std::string{simulated(plan_.world.venue).late_execution}, {}, {{"ms", "1900"}}, 200ms});
    strike_home("net_cut", 300ms);
    send("exit", -3);
    serve(200ms);
    strike_home("kill_node", 4s);
    serve(1'500ms);
    move_price(price_ - 1'000);
    serve(25s);
    base::numeric sold;
    for (const auto& [id, order] : read_audit(world_.exchange().audit()).orders)
      sold += order.account == account_name(0) && !order.buys ? order.filled : base::numeric{};
    if (sold > lots(3))
      blame("exit_twice", fmt::format("an exit for {} has sold {}", lots(3).to_string(), sold.to_string()));
  }

  void flatten_beside_other_key() {
    strike_home("kill_node", 6s);
    serve(reaction_time);
    const auto runs = [](const auto& host) { return host->node() != nullptr; };
    const auto now_ms = base::to_unix_ms(world::beginning.wall) + world_.age_us() / 1000;
    (*std::ranges::find_if(world_.computers(), runs))
        ->node()
        ->strategies()
        .change(risk::command::flatten{risk::key_scope(quoting_key), base::numeric::whole(1), "drill", now_ms}, 3s,
                [](const auto&) {});
    expect("exit_slow", flatten_within, "the key is not flat", [this] { return account_size() <= lots(2); });
    serve(25s);
    expect_size(2);
  }

  deaf_listener listener_;
  std::optional<gateway_client> client_;
  base::time_point lost_at_{};
};

} // namespace

strategy_findings try_takeover(world& where, const run_plan& plan, const account_hooks& hooks) {
  return takeover_trial{where, plan, hooks}.run();
}

} // namespace cafnode::chaos
