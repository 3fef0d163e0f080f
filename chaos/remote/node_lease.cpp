#include "chaos/remote/node_lease.hpp"

#include "chaos/stage/machine_time.hpp"

#include <boost/json/serialize.hpp>

#include <algorithm>
#include <utility>

namespace cafnode::chaos {

namespace {

using std::chrono::microseconds;
using std::chrono::milliseconds;

constexpr milliseconds lease_max{600'000}; // that a node gives

} // namespace

node_lease::node_lease(const api_address& address, const std::string& run)
    : hand_{address, run}, api_{address}, run_{run} {}

node_lease::~node_lease() {
  if (!thread_)
    return;
  thread_.reset(); // who lets go must not take hold again
  send_report();
  hand_.let_go();
}

std::optional<call_failure> node_lease::acquire() {
  started_ = read_started();
  held_until_us_ = machine_us() + microseconds{node_hand::lease}.count();
  auto refused = hand_.claim();
  if (!refused)
    thread_ = std::make_unique<life_sign>([this] { renew(); });
  return refused;
}

void node_lease::set_report(boost::json::object report) {
  const std::lock_guard guard{mutex_};
  report_ = std::move(report);
}

void node_lease::announce_drain(bool is_drained) {
  std::unique_lock guard{mutex_};
  is_drained_ = is_drained;
  guard.unlock();
  send_report();
}

void node_lease::announce_orders() {
  std::unique_lock guard{mutex_};
  has_orders_ = true;
  guard.unlock();
  send_report();
}

void node_lease::extend(milliseconds span) {
  std::unique_lock guard{mutex_};
  extended_until_us_ = std::max(extended_until_us_, machine_us() + microseconds{span}.count());
  guard.unlock();
  renew();
}

void node_lease::pause(milliseconds span) {
  const std::scoped_lock guard{renewal_mutex_, mutex_};
  paused_until_us_ = machine_us() + microseconds{span}.count();
}

base::result<begun_fault, call_failure> node_lease::begin(const fault_order& order) const {
  return hand_.try_begin(order, span());
}

milliseconds node_lease::span() const {
  const std::lock_guard guard{mutex_};
  const milliseconds extra{std::max<std::int64_t>(0, extended_until_us_ - machine_us()) / 1000};
  return std::min(node_hand::lease + extra, lease_max);
}

void node_lease::renew() {
  const std::lock_guard one_at_a_time{renewal_mutex_};
  if (const std::lock_guard guard{mutex_}; machine_us() < paused_until_us_)
    return;
  const auto asked_us = machine_us();
  const bool was_held = check_hold();
  if (hand_.claim(span()))
    return;
  if (!was_held || started_.empty())
    started_ = read_started();
  held_until_us_ = asked_us + microseconds{node_hand::lease}.count();
  send_report();
}

std::string node_lease::read_started() const {
  const auto status = api_.call("GET", "/api/v1/status");
  const auto* node = status && status.value().is_object() ? status.value().get_object().if_contains("node") : nullptr;
  return node == nullptr ? std::string{} : text_in(*node, "started");
}

/// A node also forgets the hold when it restarts. That is no loss: the run goes on.
bool node_lease::check_hold() {
  const auto renewed =
      api_.call("POST", "/api/v1/chaos/renew", boost::json::serialize(boost::json::object{{"run", run_}}));
  if (renewed)
    return true;
  const bool is_early = machine_us() < held_until_us_;
  if (renewed.fault().status == 409 && !started_.empty() && started_ == read_started())
    hold_ = is_early ? hold_state::revoked : hold_state::expired;
  return false;
}

/// A node that lacks the route, or does not answer, only shows less.
void node_lease::send_report() {
  std::unique_lock guard{mutex_};
  if (report_.empty())
    return;
  auto body = report_;
  body.insert({{"sequence", ++sequence_}, {"has_drained", is_drained_}, {"has_orders", has_orders_}});
  guard.unlock();
  static_cast<void>(api_.call("POST", "/api/v1/chaos/runs", boost::json::serialize(body)));
}

} // namespace cafnode::chaos
