#include "chaos/run/proxy_operator.hpp"

#include "actors/egress/board.hpp"
#include "chaos/plan/catalogue.hpp"
#include "chaos/proxies/proxy_network.hpp"
#include "runtime/base/invariant.hpp"

#include <boost/json/value.hpp>
#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace cafnode::chaos {

using namespace std::chrono_literals;

namespace {

constexpr auto recovery_max = 3min; // a silent socket's place is held for 30 s, and cool-downs grow to minutes
constexpr auto drain_max = 60s;

boost::json::value call_exchange(world& where, std::string method, const std::string& path, std::string body = {}) {
  sim::http_call call;
  call.method = std::move(method);
  call.aim_at(path);
  call.headers = {{"host", "localhost"}};
  call.body = std::move(body);
  auto answer = where.exchange().control(call);
  CAFNODE_INVARIANT(answer.status == 200, "the exchange has refused a control call");
  return std::move(answer.body);
}

void close_session(world& where, const dial_record& dial) {
  call_exchange(where, "POST", "/kill", fmt::format(R"({{"target":{},"code":1001}})", dial.session));
}

user_operation resting_order(std::size_t connection, bool ends_with_session) {
  user_operation wanted{0us, user_act::place, connection, 0, true, 3'000, base::numeric::whole(10)};
  wanted.ends_with_session = ends_with_session;
  return wanted;
}

/// Null: its process does not run, or stands still.
egress::board* egress_of(computer& host, base::time_point now) {
  return host.node() == nullptr || host.is_frozen(now) ? nullptr : host.node()->assembly().egress().get();
}

} // namespace

proxy_operator::proxy_operator(world& where, proxy_hooks hooks)
    : world_{where}, plan_{where.plan().proxies.value()}, network_{*where.proxies()}, hooks_{std::move(hooks)} {}

bool proxy_operator::wait(base::duration most, const std::function<bool()>& holds) {
  for (const auto end = world_.time().now() + most; !holds(); world_.time().pass(50ms))
    if (world_.time().now() >= end)
      return false;
  return true;
}

/// If it fails, the simulation's own rules say so at the end.
void proxy_operator::settle() {
  wait(recovery_max, [this] { return clear_drains() && hooks_.is_settled(); });
}

void proxy_operator::rehearse() {
  settle();
  rehearse_ban();
  settle();
  rehearse_drain();
  settle();
}

void proxy_operator::rehearse_ban() {
  const auto sessions = open_sessions();
  if (sessions.empty())
    return;
  const auto& banned = *sessions[plan_.seed % sessions.size()];
  ban(banned.address, plan_.first_ban, &banned);
  const auto is_heard = [this] { return std::ranges::any_of(network_.history().dials, &dial_record::ban_us); };
  // The dial may wait for the account's credits for longer than one ban lasts.
  for (const auto end = world_.time().now() + recovery_max;
       !wait(plan_.first_ban, is_heard) && world_.time().now() < end;)
    ban(banned.address, plan_.first_ban, nullptr);
  world_.time().pass(1500ms);
  if (banned.by.connection.ends_with("-probe") && !plan_.restarts_in_ban) {
    world_.time().pass(1600ms); // all nodes know of the ban by then, so their probes must not dial again
    for (const auto* each : open_sessions())
      if (each->by.connection == banned.by.connection)
        close_session(world_, *each);
  }
  if (plan_.restarts_in_ban)
    hooks_.strike({"kill_node", banned.by.node, {}, 200ms});
  world_.time().pass(plan_.first_ban);
}

void proxy_operator::rehearse_drain() {
  const dial_record* session = nullptr;
  std::size_t placed = 0;
  for (; session == nullptr && placed < 20; ++placed) { // injected faults refuse some
    hooks_.ask(resting_order((plan_.seed + placed) % connections_of(world_.plan()).size(), plan_.seed % 4 == 0));
    wait(3s, [&] { return (session = session_with_order()) != nullptr; });
  }
  if (session == nullptr || !wait(drain_max, [&] { return drain(session->proxy, plan_.seed); }))
    return;
  planned_drain planned{session->proxy, world_.age_us()};
  planned.has_session_orders = hooks_.has_session_orders && hooks_.has_session_orders();
  const auto is_empty = [&] { return std::ranges::count(open_sessions(), planned.proxy, &dial_record::proxy) == 0; };
  const auto is_waiting = [&] { return planned.has_session_orders && waits_for_orders(planned.proxy); };
  if (wait(drain_max, [&] { return is_empty() || is_waiting(); }) && is_waiting())
    end_session_orders(planned, placed);
  wait(drain_max, is_empty);
  world_.time().pass(1s); // longer than cancel-on-disconnect takes
  planned.to_us = world_.age_us();
  undrain(planned.proxy);
  network_.history().drains.push_back(std::move(planned));
}

void proxy_operator::end_session_orders(planned_drain& planned, std::size_t placed) {
  planned.waits_from_us = world_.age_us();
  world_.time().pass(4s);
  planned.waits_to_us = world_.age_us();
  for (; placed > 0; --placed)
    hooks_.ask({0us, user_act::cancel, 0, 0, true, 3'000, base::numeric::whole(10)});
}

bool proxy_operator::waits_for_orders(const std::string& proxy) const {
  for (const auto& host : world_.computers())
    if (const auto* board = egress_of(*host, world_.time().now()))
      for (const auto& route : board->view().routes)
        if (route.id == proxy && !route.waiting_for_orders.empty())
          return true;
  return false;
}

base::duration proxy_operator::arm() {
  base::duration last{};
  for (const auto& each : plan_.faults) {
    last = std::max<base::duration>(last, each.at + each.lasts);
    world_.time().agenda().at(world_.time().now() + each.at, [this, &each] { strike(each); });
  }
  return last;
}

void proxy_operator::strike(const proxy_fault& fault) {
  if (is_recovering_)
    return;
  const auto target = target_of(fault);
  const auto& proxy = plan_.proxies[target];
  const auto number = ++struck_;
  if (fault.kind == proxy_fault_kind::ban) {
    const auto sessions = open_sessions();
    const auto found = std::ranges::find(sessions, proxy.address, &dial_record::address);
    ban(proxy.address, fault.lasts, found == sessions.end() ? nullptr : *found);
  } else if (fault.kind != proxy_fault_kind::drain) {
    heals_[number] = network_.strike(fault.kind, target, fault.delay);
  } else if (drain(proxy.id, fault.pick)) {
    heals_[number] = [this, &proxy] { undrain(proxy.id); };
  }
  world_.time().agenda().at(world_.time().now() + fault.lasts, [this, number] { heal(number); });
  hooks_.announce({std::string{to_string(fault.kind)}, proxy.id, {}, fault.lasts});
}

void proxy_operator::heal(std::size_t fault) {
  if (const auto found = heals_.extract(fault))
    found.mapped()();
}

void proxy_operator::note(const fault_order& fault) {
  const auto* kind = find_fault_kind(fault.type);
  if (kind == nullptr || kind->at == aim::exchange || kind->at == aim::connection)
    return;
  const auto now_us = world_.age_us();
  const auto end_us = now_us + fault.lasts / 1us;
  network_.history().cluster_faults.push_back({now_us, end_us + 20 * log_second}); // as long as nodes may disagree
  if (fault.type.starts_with("disk_") || fault.type == "put_back_state" || fault.type == "freeze_node" ||
      fault.type == "step_clock")
    network_.history().disk_faults.push_back({now_us, end_us});
}

void proxy_operator::recover() {
  is_recovering_ = true;
  while (!heals_.empty())
    heal(heals_.begin()->first);
  settle();
}

std::size_t proxy_operator::target_of(const proxy_fault& fault) const {
  const auto sessions = open_sessions();
  if (!fault.picks_busy || sessions.empty())
    return fault.pick % plan_.proxies.size();
  const auto busy = std::ranges::find(plan_.proxies, sessions[fault.pick % sessions.size()]->proxy, &planned_proxy::id);
  return static_cast<std::size_t>(busy - plan_.proxies.begin());
}

/// Of connections, through a proxy, as far as the exchange.
std::vector<const dial_record*> proxy_operator::open_sessions() const {
  std::vector<const dial_record*> open;
  for (const auto& dial : network_.history().dials)
    if (dial.to_us < 0 && dial.session != 0 && !dial.by.connection.empty())
      open.push_back(&dial);
  return open;
}

const dial_record* proxy_operator::session_with_order() {
  const auto orders = call_exchange(world_, "GET", "/orders");
  for (const auto* session : open_sessions())
    for (const auto& order : orders.as_array())
      if (order.at("connection").to_number<std::uint64_t>() == (world_.plan().orders_by_rest ? 0 : session->session))
        return session;
  return nullptr;
}

/// A close frame is the exchange's doing, so that connection keeps its proxy and meets the ban when it dials again.
void proxy_operator::ban(const std::string& address, std::chrono::milliseconds lasts, const dial_record* closed) {
  call_exchange(world_, "POST", "/faults",
                fmt::format(R"({{"type":"refuse_upgrade","for_ms":{},"params":{{"status":429,"address":"{}",)"
                            R"("retry_after_s":{}}}}})",
                            lasts.count(), address, lasts / 1s));
  if (closed != nullptr)
    close_session(world_, *closed);
}

bool proxy_operator::drain(const std::string& proxy, std::size_t via) {
  auto* board = egress_of(*world_.computers()[via % world_.computers().size()], world_.time().now());
  return board != nullptr && board->drain(proxy, true, false).has_value();
}

void proxy_operator::undrain(const std::string& proxy) {
  for (const auto& host : world_.computers())
    if (auto* board = egress_of(*host, world_.time().now()))
      static_cast<void>(board->drain(proxy, false, false));
}

/// A node that was away at the end of a drain still has it on its disk. True: none was left.
bool proxy_operator::clear_drains() {
  bool is_clear = true;
  for (const auto& host : world_.computers())
    if (auto* board = egress_of(*host, world_.time().now()))
      for (const auto& route : board->view().routes)
        if (route.state == egress::proxy_state::draining) {
          static_cast<void>(board->drain(route.id, false, false));
          is_clear = false;
        }
  return is_clear;
}

} // namespace cafnode::chaos
