#include "chaos/proxies/proxy_network.hpp"

#include "actors/egress/outgoing_address.hpp"
#include "actors/venues/registry.hpp"
#include "conf/venue_profile.hpp"
#include "runtime/base/invariant.hpp"

#include <algorithm>
#include <utility>

namespace cafnode::chaos {

namespace {

constexpr sim::travel_time to_proxy{std::chrono::microseconds{50}, std::chrono::microseconds{300}};

} // namespace

proxy_network::proxy_network(const proxy_plan& plan, sim::virtual_exchange& exchange, sim::agenda& time,
                             conf::venue venue)
    : context_{exchange, time, time.now().steady, simulated(venue)},
      chance_{plan.seed},
      counts_messages_{venues::find_venue(conf::word_of(venue))->address.counts_messages} {
  for (const auto& each : plan.proxies)
    proxies_.push_back({each});
}

proxy_network::virtual_proxy& proxy_network::find(std::string_view id) {
  const auto found = std::ranges::find_if(proxies_, [id](const virtual_proxy& each) { return each.about.id == id; });
  CAFNODE_INVARIANT(found != proxies_.end(), "a node has dialed a proxy that it was not given");
  return *found;
}

dial_record& proxy_network::begin_dial(dial_origin by, std::string_view proxy) {
  const auto now_us = context_.now_us();
  return history_.dials.emplace_back(dial_record{
      std::move(by), std::string{proxy}, proxy.empty() ? "" : find(proxy).about.address, now_us, -1, {now_us}});
}

std::optional<sim::memory_link> proxy_network::connect(dial_record& dial) {
  auto& proxy = find(dial.proxy);
  if (proxy.condition.kills > 0)
    return std::nullopt;
  const auto one_way = [this] {
    return std::make_shared<sim::one_way>(context_.time, to_proxy, base::rng{chance_.next()});
  };
  const sim::memory_link near{one_way(), one_way()};
  std::erase_if(proxy.tunnels, [](const auto& each) { return each->is_over(); });
  proxy.tunnels.emplace_back(std::make_shared<virtual_tunnel>(context_, proxy.condition, dial, near))->start();
  return near;
}

void proxy_network::note_sent(dial_record& dial, std::string_view text) const {
  if (dial.has_login)
    return;
  if (counts_messages_)
    dial.requests_us.push_back(context_.now_us());
  const auto has = [text](std::string_view word) { return text.find(word) != std::string_view::npos; };
  // Where each order is signed, the first one is the login.
  dial.has_login = has(context_.venue.login_text) || std::ranges::any_of(context_.venue.order_texts, has);
}

void proxy_network::note_closed(dial_record& dial) const {
  if (dial.to_us < 0)
    dial.to_us = context_.now_us();
}

void proxy_network::note_process_end(const std::string& node) {
  history_.process_ends_us.emplace(node, context_.now_us());
}

std::function<void()> proxy_network::strike(proxy_fault_kind kind, std::size_t proxy, base::duration delay) {
  auto& struck = proxies_.at(proxy);
  if (kind == proxy_fault_kind::late)
    return deliver_late(struck, delay);
  if (kind == proxy_fault_kind::lag) {
    struck.condition.lag += delay;
    return [&struck, delay] { struck.condition.lag -= delay; };
  }
  if (kind == proxy_fault_kind::stall) {
    ++struck.condition.stalls;
    return [&struck] {
      --struck.condition.stalls;
      for (const auto& each : struck.tunnels)
        each->forward();
    };
  }
  CAFNODE_INVARIANT(kind == proxy_fault_kind::kill, "bans and drains are not done by proxies");
  ++struck.condition.kills;
  for (const auto& each : struck.tunnels)
    each->kill();
  return [&struck] { --struck.condition.kills; };
}

std::function<void()> proxy_network::deliver_late(const virtual_proxy& proxy, base::duration delay) {
  const auto held = std::make_shared<std::vector<std::shared_ptr<virtual_tunnel>>>(proxy.tunnels);
  for (const auto& each : *held)
    each->hold(true);
  context_.time.at(context_.time.now().steady + delay, [held] {
    for (const auto& each : *held)
      each->reset_node_side();
  });
  return [held] {
    for (const auto& each : std::exchange(*held, {}))
      each->hold(false);
  };
}

} // namespace cafnode::chaos
