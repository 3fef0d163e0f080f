#include "chaos/plan/proxy_plan.hpp"

#include "chaos/plan/chance.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

namespace cafnode::chaos {

using namespace std::chrono_literals;

namespace {

address_share draw_address_share(base::rng& chance, const proxy_needs& needs, std::size_t addresses) {
  const auto nodes = static_cast<std::uint32_t>(needs.nodes);
  const auto spare = addresses - 1;
  const auto least = static_cast<std::uint32_t>((needs.connections + spare - 1) / spare + 1); // one is for checks
  if (needs.is_calm || chance.chance(1, 3))
    return {nodes * std::max(least, 6U), nodes * 4, nodes * 20};
  return {nodes * least, nodes * static_cast<std::uint32_t>(chance.between(1, 2)),
          nodes * static_cast<std::uint32_t>(chance.between(3, 4))};
}

/// Most come just before or after a request.
proxy_fault draw_proxy_fault(base::rng& chance, const proxy_needs& needs) {
  using enum proxy_fault_kind;
  constexpr std::array kinds{kill, kill, stall, lag, late, late, late, ban, drain};
  proxy_fault fault;
  const auto request = needs.requests[chance.next() % needs.requests.size()];
  fault.at = std::max(0us, request + 1us * chance.between(-100'000, 30'000));
  fault.kind = kinds[chance.next() % kinds.size()];
  fault.pick = chance.next() % 1'000;
  fault.picks_busy = chance.chance(3, 4);
  fault.lasts = 1ms * (chance.chance(1, 2) ? chance.between(100, 2'000) : chance.between(2'000, 9'000));
  if (fault.kind == lag || (fault.kind == late && chance.chance(2, 3)))
    fault.delay = 1ms * chance.between(20, 1'200);
  if (fault.kind == ban)
    fault.lasts = std::chrono::ceil<std::chrono::seconds>(fault.lasts);
  return fault;
}

} // namespace

std::string_view to_string(proxy_fault_kind kind) noexcept {
  constexpr std::array<std::string_view, 6> names{"kill_proxy", "stall_proxy", "lag_proxy",
                                                  "late_proxy", "ban_address", "drain_proxy"};
  return names[static_cast<std::size_t>(kind)];
}

proxy_plan draw_proxies(std::uint64_t seed, const proxy_needs& needs) {
  auto chance = stream(seed, "proxies");
  proxy_plan plan{chance.next()};
  const auto addresses = static_cast<std::size_t>(chance.between(3, 4));
  for (std::size_t number = 1; number <= addresses; ++number)
    plan.proxies.push_back({fmt::format("proxy-{}", number), fmt::format("192.0.2.{}", number)});
  plan.proxies.back().is_backup = chance.chance(1, 3);
  if (chance.chance(1, 4))
    plan.proxies.push_back({fmt::format("proxy-{}", addresses + 1), plan.proxies.front().address});
  plan.share = draw_address_share(chance, needs, addresses);
  for (auto* each : {&plan.share.sockets, &plan.share.per_second, &plan.share.burst})
    *each *= needs.address_load;
  plan.check_every = chance.chance(1, 3) ? 3s : 5s;
  plan.first_ban = 1s * chance.between(4, 12);
  plan.restarts_in_ban = chance.chance(1, 2);
  if (needs.is_calm || needs.requests.empty())
    return plan;
  for (auto left = chance.between(1, 4); left > 0; --left)
    plan.faults.push_back(draw_proxy_fault(chance, needs));
  if (chance.chance(1, 3)) { // all die at once, or all but one
    auto outage = draw_proxy_fault(chance, needs);
    for (std::size_t index = chance.chance(1, 3) ? 0 : 1; index < plan.proxies.size(); ++index)
      plan.faults.push_back({outage.at, proxy_fault_kind::kill, outage.pick + index, false, outage.lasts});
  }
  std::ranges::stable_sort(plan.faults, {}, &proxy_fault::at);
  return plan;
}

std::string to_text(const proxy_plan& plan) {
  std::string text = "  proxies:";
  for (const auto& each : plan.proxies)
    text += fmt::format(" {} ({}{})", each.id, each.address, each.is_backup ? ", backup" : "");
  text += fmt::format("; each address has {} sockets, {} requests at once and {} a second\n", plan.share.sockets,
                      plan.share.burst, plan.share.per_second);
  for (const auto& each : plan.faults)
    text += fmt::format("  {:>9} us  {} for {} ms, delay {} ms\n", each.at.count(), to_string(each.kind),
                        each.lasts.count(), each.delay.count());
  return text;
}

} // namespace cafnode::chaos
