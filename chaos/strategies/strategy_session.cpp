#include "chaos/strategies/strategy_session.hpp"

#include "actors/pool/pool_board.hpp"
#include "chaos/plan/chance.hpp"
#include "chaos/run/observer.hpp"
#include "chaos/strategies/client_events.hpp"

#include <fmt/format.h>

namespace cafnode::chaos {

strategy_session::strategy_session(world& where, strategy_history& history, std::string name, strategy_traits traits)
    : world_{where}, history_{history}, name_{std::move(name)}, traits_{std::move(traits)}, node_{traits_.node} {
  start();
}

bool strategy_session::may_trade() const noexcept {
  return is_running() && reading_ && (lease_ != 0 || traits_.timeout.count() == 0);
}

void strategy_session::say(const std::string& text) {
  history_.lines.emplace(world_.age_us(), fmt::format("{} of {}: {}", session(), key(), text));
}

void strategy_session::tick() {
  auto& host = *world_.computers()[node_];
  if (traits_.dies_with_node && node_start_ != 0 && (host.node() == nullptr || host.starts() != node_start_))
    die();
  if (is_running())
    client_->tick();
}

void strategy_session::hang(std::chrono::milliseconds lasts) {
  say(fmt::format("it hangs for {} ms", lasts.count()));
  hangs_until_ = world_.time().now() + lasts;
  client_->pause(hangs_until_);
}

void strategy_session::die() {
  if (!client_)
    return;
  say("it ends");
  client_.reset();
  if (lease_ != 0)
    history_.leases[lease_].is_kept = false;
  set_reading(false);
}

void strategy_session::leave() {
  if (is_running())
    client_->log_out();
  die();
}

void strategy_session::start() {
  if (client_)
    return;
  const auto first_node = node_ + (sessions_++ == 0 ? 0 : 1);
  node_start_ = lease_ = 0;
  hangs_until_ = {};
  reading_.reset();
  shown_.emplace();
  tap_ = std::make_shared<session_tap>(world_, history_, traits_);
  client_.emplace(world_,
                  client_login{key(), secret_of_key(key()), session(), traits_.timeout, first_node,
                               stream(world_.plan().exchange_seed, name_, sessions_).next(), traits_.is_early,
                               traits_.seeks_home},
                  static_cast<client_listener&>(*this));
}

void strategy_session::set_reading(bool is_current) {
  if (reading_)
    history_.readings[*reading_].is_current = is_current;
}

void strategy_session::on_note(std::size_t node, const std::string& text) {
  say(world_.computers()[node]->name() + ": " + text);
}

void strategy_session::on_lease(std::size_t node, std::uint64_t number, std::int64_t asked_us) {
  auto& lease = history_.leases[number];
  lease.confirmed_us = std::max(lease.confirmed_us, asked_us);
  lease.confirmed_at[node] = std::max(lease.confirmed_at[node], asked_us);
  lease.is_kept = true;
  if (std::exchange(held_at_, node) != node && number == lease_)
    ++history_.teeth["lease_moved"];
  if (number == lease_)
    return;
  if (lease_ != 0)
    on_lease_ended(lease_);
  lease_ = number;
  on_note(node, fmt::format("it holds lease {}", number));
}

void strategy_session::on_lease_ended(std::uint64_t number) {
  auto& lease = history_.leases[number];
  if (lease.ended_us == never_us)
    say(fmt::format("lease {} has ended", number));
  lease.is_kept = false;
  lease.ended_us = std::min(lease.ended_us, world_.age_us());
}

void strategy_session::on_subscribed(std::size_t node, const boost::json::object& result) {
  node_ = node;
  node_start_ = world_.computers()[node]->starts();
  const auto number = result.at("seq").to_number<std::uint64_t>();
  if (!reading_) {
    reading_ = history_.readings.size();
    history_.readings.push_back({session(), key(), number});
  } else if (!result.at("resumed").as_bool()) { // no run recovers its log, or has more events than are kept
    auto& reading = history_.readings[*reading_];
    reading.trouble = fmt::format("{} does not resume after {}, and gives a snapshot at {}",
                                  world_.computers()[node]->name(), reading.after + reading.events.size(), number);
  }
  set_reading(true);
}

void strategy_session::on_event(std::size_t node, const boost::json::object& params) {
  const auto event = event_in(params);
  history_.readings[*reading_].events.push_back({event, world_.age_us(), world_.computers()[node]->name()});
  merge(params, false);
  // The socket of a revoked key is closed before the response, so the stream tells of this refusal.
  if (event->order.status == orders::order_status::rejected && event->order.reason == "not_permitted")
    ++history_.teeth["not_permitted"];
}

void strategy_session::on_notice(std::size_t node, std::string_view method, const boost::json::object& params) {
  if (!method.starts_with("early_"))
    return;
  history_.teeth["early_fill"] += params.contains("fill") ? 1 : 0;
  if (const auto* picture = params.contains("fill") ? picture_of(world_) : nullptr) {
    const auto is_here = [&](const auto& each) { return each.second.node == world_.computers()[node]->name(); };
    history_.teeth["fill_forwarded"] += std::ranges::none_of(picture->tables().connections, is_here) ? 1 : 0;
  }
  merge(params, true);
}

void strategy_session::on_result(const boost::json::object& result) {
  if (result.contains("epoch"))
    merge(result, true);
}

void strategy_session::merge(const boost::json::object& params, bool is_early) {
  if (!traits_.is_early || !reading_)
    return;
  auto told = order_in(params);
  told.at_us = world_.age_us();
  told.session = *reading_;
  const auto& view = told.view;
  say(fmt::format("{} {} {}: {} {} of {} at {}{}{} ({}.{}) {} {}", is_early ? "early" : "numbered", view.order_id,
                  view.id, to_string(view.status), view.filled.to_string(), view.terms.amount.to_string(),
                  view.terms.price.to_string(), view.is_in_doubt ? ", in doubt" : "",
                  view.is_cancelling ? ", cancelling" : "", view.version.epoch, view.version.record, view.reason,
                  told.trade_id));
  if (is_early) {
    history_.early.push_back(told);
    const auto* picture = picture_of(world_);
    const auto* home = picture != nullptr ? picture->tables().home_of(pool_name) : nullptr;
    history_.teeth["told_beside_successor"] +=
        home != nullptr && !home->unswept.keys.empty() && view.version.epoch < home->epoch ? 1 : 0;
  }
  if (auto shown = show_to_strategy(*shown_, params, std::move(told), is_early))
    history_.merged.push_back(std::move(*shown));
}

} // namespace cafnode::chaos
