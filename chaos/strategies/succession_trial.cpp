#include "chaos/strategies/succession_trial.hpp"

#include "actors/pool/pool_board.hpp"
#include "chaos/run/node_text.hpp"
#include "chaos/run/observer.hpp"
#include "chaos/strategies/gateway_client.hpp"

#include <boost/json/serialize.hpp>
#include <fmt/format.h>

#include <algorithm>
#include <ranges>

namespace cafnode::chaos {

namespace {

using namespace std::chrono_literals;

/// In the order of `succession_hazards`.
enum class scene : std::uint8_t {
  host_lost,
  copy_cut_off,
  copy_hangs,
  copy_killed,
  clean_exit,
  holder_outlives_node,
  cancel_left_behind
};

constexpr const char* shared_key = "maker";
constexpr auto strategy_lease_time = 5s;
constexpr auto request_every = 300ms;
constexpr auto successor_within = 2500ms; // and the round trips below
constexpr int successor_round_trips = 3;
constexpr auto order_within = 5s; // it also waits for the rate that is left to its node
// Each request has a price of its own, by which the exchange's log shows whose it was.
constexpr std::int64_t first_prices_from = 50'000;
constexpr std::int64_t second_price = 53'000;
constexpr std::int64_t price_step = 10;
constexpr std::int64_t stop_trigger = 45'000;

class succession_trial : account_driver {
public:
  succession_trial(world& where, const run_plan& plan, const account_hooks& hooks)
      : account_driver{where, plan, hooks} {}

  strategy_findings run() {
    bool is_prepared = false;
    hooks_.set_scene([&] { is_prepared = prepare(); });
    if (!is_prepared) {
      blame("never_healthy", "the first copy has no key, no quote or no stop, or the second does not wait");
      return std::move(found_);
    }
    ++found_.teeth[succession_hazards.at(std::to_underlying(scene_))];
    is_busy_ = true;
    serve(1ms * chance_.between(0, 600));
    auto back_at = world_.time().now() + strike();
    for (const auto& fault : plan_.account->storms | std::views::join) {
      hooks_.strike(fault);
      back_at = std::max(back_at, world_.time().now() + fault.lasts);
    }
    serve_until(12s, [this] { return has_second_begun_ || scene_ == scene::holder_outlives_node; });
    serve(std::max<base::duration>(back_at - world_.time().now(), 0s) + 2s);
    is_busy_ = false;
    serve_until(60s, [this] { return is_back(); });
    serve(2s);
    check();
    for (auto* copy : {&second_, &first_, &leaver_})
      copy->reset();
    return std::move(found_);
  }

private:
  [[nodiscard]] bool is_calm() const { return plan_.account->storms.empty(); }

  [[nodiscard]] bool may_hand_over() const {
    return scene_ == scene::clean_exit || scene_ == scene::cancel_left_behind;
  }

  bool serve_until(base::duration most, const std::function<bool()>& holds) {
    return pass_until(
        most,
        [&] {
          act();
          return holds();
        },
        10ms);
  }

  void serve(base::duration span) {
    serve_until(span, [] { return false; });
  }

  void start(std::optional<gateway_client>& copy, const std::string& name, std::size_t node, std::uint64_t held = 0) {
    const bool stays = name == "first" && (scene_ == scene::copy_cut_off || scene_ == scene::cancel_left_behind);
    copy.emplace(world_,
                 client_login{.key = shared_key,
                              .secret = secret_of_key(shared_key),
                              .session = "trial",
                              .lease = strategy_lease_time,
                              .node = node,
                              .seed = chance_.next(),
                              .is_early = true,
                              .seeks_home = !stays,
                              .copy = name,
                              .held = held,
                              .stays = stays},
                 listener_);
  }

  void call(std::optional<gateway_client>& copy, const std::string& method, boost::json::object params) {
    const bool is_late = &copy == &first_ && has_second_begun_;
    const auto request =
        fmt::format("{} {} {}", &copy == &first_ ? "first" : "second", method, boost::json::serialize(params));
    hooks_.note("STRATEGY " + request);
    found_.teeth["late_request"] += is_late ? 1 : 0;
    copy->call({method, std::move(params), [this, request, method, is_late](const call_outcome& said) {
                  hooks_.note(fmt::format("STRATEGY {} has ended: {} {}", request, said.reason, said.text));
                  if (said.what != call_outcome::kind::done)
                    return;
                  has_second_saved_ = has_second_saved_ || request.starts_with("second state.save");
                  // A node that is cut off may say that it has cancelled what the end of the lease cancels anyway.
                  if (is_late && !method.starts_with("order.cancel"))
                    blame("old_holder_acted", "the first copy was told that this was done: " + request);
                }});
  }

  [[nodiscard]] boost::json::object quote(const std::string& id, std::int64_t price) const {
    return {{"id", id},
            {"first", true},
            {"instrument", market_.instrument},
            {"side", "buy"},
            {"amount", lots(1).to_string()},
            {"price", std::to_string(price)}};
  }

  [[nodiscard]] boost::json::object stop(const std::string& id) const {
    return {{"id", id},           {"instrument", market_.instrument},
            {"side", "sell"},     {"amount", lots(1).to_string()},
            {"protective", true}, {"trigger_price", std::to_string(stop_trigger)}};
  }

  bool prepare() {
    for (const auto& host : world_.computers())
      host->serve_strategies();
    change(risk::command::create_key{{.name = shared_key,
                                      .secret = base::secret{secret_of_key(shared_key)},
                                      .pools = {std::string{pool_name}},
                                      .is_exclusive = true}});
    const auto& home = picture_of(world_)->tables().home_of(pool_name)->node;
    const auto is_home = [&home](const auto& host) { return host->name() == home; };
    home_ = static_cast<std::size_t>(std::ranges::find_if(world_.computers(), is_home) - world_.computers().begin());
    start(first_, "first", home_);
    if (!serve_until(5s, [this] { return first_->held() != 0; }))
      return false;
    start(second_, "second", home_ + 1 + chance_.next() % 2);
    auto entry = quote("entry", 0);
    entry.erase("price");
    entry["type"] = "market";
    for (const auto& order : {entry, quote("quote", first_prices_from), stop("stop")}) {
      call(first_, "order.place", order);
      serve_until(5s, [this] { return first_->is_idle(); });
      serve(700ms);
    }
    return serve_until(3s, [this] { return rests("quote") && rests("stop"); }) && second_->held() == 0;
  }

  /// Gives how long the fault lasts.
  base::duration strike() {
    const auto lasts = 1ms * chance_.between(3'500, 7'000);
    const auto home = world_.computers()[home_]->name();
    struck_us_ = world_.age_us();
    switch (scene_) {
    case scene::host_lost:
      hooks_.strike({"freeze_node", home, {}, lasts});
      pause_first(lasts);
      return lasts;
    case scene::copy_cut_off:
      hooks_.strike({"net_cut", home, {}, lasts});
      return lasts;
    case scene::copy_hangs:
      if (auto* socket = first_->socket()) // what it has just asked arrives after its successor has begun
        socket->stall_to_node(world_.time().now() + strategy_lease_time + lasts / 2);
      send_next();
      pause_first(strategy_lease_time + lasts / 2);
      return strategy_lease_time + lasts / 2;
    case scene::holder_outlives_node:
      hooks_.strike({chance_.chance(1, 2) ? "kill_node" : "freeze_node", home, {}, lasts});
      return lasts;
    case scene::cancel_left_behind:
      return leave_cancel_behind();
    case scene::copy_killed:
    case scene::clean_exit:
      break;
    }
    end_first();
    return 1s;
  }

  /// The first copy has two sockets. It cancels at a node that is cut off, and logs out at another.
  base::duration leave_cancel_behind() {
    const auto node = chance_.next() % world_.computers().size();
    const auto held = first_->held();
    is_busy_ = false;
    start(leaver_, "first", node + 1, held);
    serve(1'500ms);
    start(first_, "first", node, held);
    serve(1'500ms);
    const auto lasts = 1ms * (chance_.chance(1, 3) ? chance_.between(200, 2'000) : chance_.between(3'500, 7'000));
    hooks_.strike({"net_cut", world_.computers()[node]->name(), {}, lasts});
    serve(1ms * chance_.between(0, 300));
    if (chance_.chance(1, 2))
      call(first_, "order.cancel", {{"id", "quote"}});
    else
      call(first_, "order.cancel_all", {});
    serve(1ms * chance_.between(0, 100));
    leaver_->log_out();
    is_busy_ = true;
    return lasts;
  }

  void pause_first(base::duration lasts) {
    first_runs_from_ = world_.time().now() + lasts;
    first_->pause(first_runs_from_);
  }

  /// Its last request may be slow in the exchange's engine. Later it comes back with the lease that it had.
  void end_first() {
    if ((is_engine_slow_ = chance_.chance(1, 2)))
      hooks_.strike({std::string{simulated(plan_.world.venue).late_execution}, {}, {{"ms", "1500"}}, 600ms});
    call(first_, "order.place", quote("last", first_prices_from + price_step * ++requests_));
    is_busy_ = false;
    serve(500ms);
    struck_us_ = world_.age_us();
    if (scene_ == scene::clean_exit)
      first_->log_out();
    ended_lease_ = first_->held();
    first_.reset();
    is_busy_ = true;
  }

  void act() {
    const auto now = world_.time().now();
    for (auto* copy : {&second_, &leaver_})
      if (*copy)
        (*copy)->tick();
    if (second_ && second_->held() != 0 && !std::exchange(has_second_begun_, true)) {
      passed_us_ = world_.age_us();
      call(second_, "order.place", quote("anchor", second_price));
      call(second_, "state.save", {{"value", "second"}});
      next_request_at_ = now;
    }
    if (!first_ && has_second_begun_)
      start(first_, "first", chance_.next(), ended_lease_);
    if (!first_ || now < first_runs_from_)
      return;
    first_->tick();
    if (is_busy_ && now >= next_request_at_)
      send_next();
  }

  /// These cancels come only once they are too late, so that whatever they take is a fault.
  void send_next() {
    next_request_at_ = world_.time().now() + (has_second_begun_ ? request_every / 3 : request_every);
    const auto price = first_prices_from + price_step * (++requests_ % 250);
    const auto late_id = fmt::format("late-{}", requests_);
    switch (chance_.between(0, has_second_begun_ ? 8 : 2)) {
    case 0:
    case 1:
      return call(first_, "order.edit", {{"id", "quote"}, {"price", std::to_string(price)}});
    case 2:
      return call(first_, "state.save", {{"value", "first"}, {"sequence", requests_}});
    case 3:
      return call(first_, "order.place", quote(late_id, price));
    case 4:
      return call(first_, "order.place", stop(late_id));
    case 5:
      return call(first_, "order.edit", {{"id", "stop"}, {"trigger_price", std::to_string(stop_trigger - price_step)}});
    case 6:
      return call(first_, "order.cancel", {{"id", "stop"}});
    case 7:
      return call(first_, "order.cancel", {{"id", chance_.chance(1, 2) ? "anchor" : "quote"}});
    default:
      return call(first_, "order.cancel_all", {{"protective", true}});
    }
  }

  [[nodiscard]] std::optional<orders::intent> logged(const std::string& id) {
    const auto* picture = picture_of(world_);
    return picture != nullptr ? picture->state.order(std::string{pool_name}, orders::keyed_id(id, shared_key))
                              : std::nullopt;
  }

  [[nodiscard]] bool rests(const std::string& id) {
    const auto order = logged(id);
    return order && order->is_wanted && order->latest().standing == orders::standing::open;
  }

  /// Whether it has ended by no rule and by no loss.
  [[nodiscard]] bool is_cancelled_by_user(const std::string& id) {
    const auto order = logged(id);
    return order && order->note.empty() &&
           (!order->is_wanted ||
            (is_calm() && order->latest().is_over() && order->latest().is_known() && !orders::wants_again(*order)));
  }

  void check() {
    if (scene_ == scene::holder_outlives_node && has_second_begun_ && is_calm())
      blame("holder_dropped", "the first copy has only lost its node, and the second has got the key");
    if (!has_second_begun_) {
      if (scene_ != scene::holder_outlives_node && is_calm())
        blame("succession_slow", "the second copy has never got the key");
      return;
    }
    const auto story = read_audit(world_.exchange().audit());
    auto second_us = std::numeric_limits<std::int64_t>::max();
    for (const auto& order : story.orders | std::views::values)
      if (order.price == base::numeric::whole(second_price))
        second_us = std::min(second_us, order.placed_us);
    check_exchange(story, second_us);
    check_log(story, second_us);
  }

  void check_exchange(const exchange_story& story, std::int64_t second_us) {
    for (const auto& order : story.orders | std::views::values)
      for (const auto& step : order.steps) {
        // The nodes place an order again that the second copy has taken over.
        const bool is_request =
            step.what == order_step::edited || (step.what == order_step::placed && (!may_hand_over() || is_calm()));
        if (is_request && step.at_us > second_us && step.price >= base::numeric::whole(first_prices_from) &&
            step.price < base::numeric::whole(second_price) && !order.is_stop)
          blame("old_holder_acted",
                fmt::format("the exchange took the first copy's price {} {} ms after the second's order",
                            step.price.to_string(), (step.at_us - second_us) / 1000));
      }
    const bool has_bound =
        is_calm() && scene_ != scene::copy_hangs && scene_ != scene::cancel_left_behind && !is_engine_slow_;
    const auto key_within =
        successor_within + successor_round_trips * 2 * way_between(plan_.world.cluster->apart, 0, 2);
    if (has_bound && (passed_us_ - struck_us_ > key_within / 1us || second_us - struck_us_ > order_within / 1us))
      blame("succession_slow", fmt::format("the second copy had the key {} ms after the loss, and an order after {} ms",
                                           (passed_us_ - struck_us_) / 1000, (second_us - struck_us_) / 1000));
  }

  void check_log(const exchange_story& story, std::int64_t second_us) {
    // A node without a master cancels the quote of a lease that has run out, and the log never learns why.
    const auto has_ended_before = [&](const orders::intent& order) {
      const auto seen = story.orders.find(order.latest().report.order_id);
      return !order.asked.is_protective && seen != story.orders.end() && !seen->second.lives() &&
             seen->second.over_us < second_us;
    };
    for (const auto* id : {"stop", "anchor", "quote"})
      if (is_cancelled_by_user(id) && !has_ended_before(*logged(id)))
        blame("old_holder_acted", fmt::format("the first copy has cancelled the order {}", id));
    if (const auto order = logged("stop"); order && order->trigger_price != base::numeric::whole(stop_trigger))
      blame("old_holder_acted", "the first copy has moved the stop");
    for (std::int64_t number = 1; number <= requests_; ++number)
      if (const auto order = logged(fmt::format("late-{}", number)); order && order->latest().is_known())
        blame("old_holder_acted", "the exchange has got the first copy's order " + order->id);
    const auto* picture = picture_of(world_);
    const auto* saved = picture != nullptr ? risk::entry_of(picture->tables().rules.saved(), shared_key) : nullptr;
    if (has_second_saved_ && saved != nullptr && *saved->text != "second")
      blame("old_holder_acted", "the first copy has replaced what the second has saved");
    if (scene_ == scene::clean_exit && is_calm() && !rests("quote"))
      blame("handover_gap", "the quote of the first copy does not rest");
  }

  scene scene_ = static_cast<scene>(plan_.seed % succession_hazards.size());
  deaf_listener listener_;
  std::optional<gateway_client> first_;
  std::optional<gateway_client> second_;
  std::optional<gateway_client> leaver_; // the first copy's other socket
  std::size_t home_ = 0;
  std::int64_t requests_ = 0; // of the first copy
  std::int64_t struck_us_ = 0;
  std::int64_t passed_us_ = 0;
  std::uint64_t ended_lease_ = 0;
  base::time_point first_runs_from_{};
  base::time_point next_request_at_{};
  bool is_busy_ = false;
  bool is_engine_slow_ = false;
  bool has_second_begun_ = false;
  bool has_second_saved_ = false;
};

} // namespace

strategy_findings try_succession(world& where, const run_plan& plan, const account_hooks& hooks) {
  return succession_trial{where, plan, hooks}.run();
}

} // namespace cafnode::chaos
