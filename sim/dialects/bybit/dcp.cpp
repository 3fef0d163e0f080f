#include "sim/dialects/bybit/dcp.hpp"

#include "sim/dialects/bybit/private_streams.hpp"

#include <fmt/format.h>

namespace cafnode::sim::bybit {

bool dcp::is_enabled(const std::string& account) const {
  std::string names = "," + options_.dcp_accounts + ",";
  std::erase(names, ' ');
  return names == ",all," || names.find("," + account + ",") != std::string::npos;
}

void dcp::on_alive(const client& socket) {
  const session& state = session_of(socket);
  for (const bool is_spot : {false, true}) {
    if (!state.hears(is_spot ? "dcp.spot" : "dcp.future") || !is_enabled(state.account))
      continue;
    timer& one = timers_[{state.account, is_spot}];
    one.alive = host_.now().steady;
    one.connection = socket.line->id();
  }
}

status dcp::set_window(const std::string& account, params& given) {
  const std::string_view product = given.text("product");
  const std::chrono::seconds window{given.integer("timeWindow").value_or(0)};
  if (window.count() < 3 || window.count() > 300)
    given.refuse("timeWindow must be 3 to 300");
  const bool is_listed = product == "SPOT" || product == "DERIVATIVES";
  if (!is_listed && !product.empty() && product != "OPTIONS")
    given.refuse("product invalid");
  if (given.mistake().failed())
    return given.mistake();
  if (!is_enabled(account))
    return {10005, "Permission denied: DCP is not enabled for this account"};
  if (is_listed) // the default is OPTIONS, of which there are none here
    host_.after(std::chrono::milliseconds{options_.dcp_change_ms},
                [this, key = timer_key{account, product == "SPOT"}, window] { timers_[key].window = window; });
  return {};
}

std::string dcp::describe(const std::string& account) {
  const auto info = [this, &account](bool is_spot) {
    return fmt::format(R"({{"product":"{}","dcpStatus":"ON","timeWindow":"{}"}})", is_spot ? "SPOT" : "DERIVATIVES",
                       std::chrono::ceil<std::chrono::seconds>(window_of(timers_[{account, is_spot}])).count());
  };
  return fmt::format(R"({{"dcpInfos":[{}]}})", is_enabled(account) ? info(true) + "," + info(false) : "");
}

void dcp::watch() {
  if (!options_.dcp_needs_pings)
    for (const auto& [id, each] : host_.clients)
      if (each.ws && each.line->is_open())
        on_alive(each);
  for (auto& [key, one] : timers_) {
    if (!one.alive || host_.now().steady - *one.alive < window_of(one))
      continue;
    one.alive.reset();
    if (!is_enabled(key.first) || host_.faults.strike(fault_type::no_cod, one.connection, key.first))
      continue;
    const auto late = host_.faults.strike(fault_type::late_cod, one.connection, key.first);
    const std::chrono::milliseconds wait{late ? std::clamp<std::int64_t>(late->number("ms", 5'000), 0, 1'000'000'000)
                                              : 0};
    host_.after(wait, [this, which = key, connection = one.connection] { fire(which, connection); });
  }
}

/// Once it has begun, a socket that comes back does not stop it.
void dcp::fire(const timer_key& key, std::uint64_t connection) {
  std::int64_t count = 0;
  for (const order* each : exchange_.core().orders().live(key.first)) {
    if ((exchange_.symbols()[each->on].group == category::spot) != key.second ||
        (is_trigger(each->type) && !options_.dcp_takes_stops))
      continue;
    host_.after(std::chrono::milliseconds{options_.dcp_cancel_every_ms * count++},
                [this, id = each->id, on = each->on] {
                  if (order* open = exchange_.core().orders().find(id, on); open != nullptr && open->is_live())
                    exchange_.core().cancel_for(*open, cancel_reason::disconnect, host_.now());
                  publish_private(host_, exchange_);
                });
  }
  host_.audit.record("cancelled_on_disconnect",
                     {{"connection", connection}, {"account", key.first}, {"orders", count}});
}

} // namespace cafnode::sim::bybit
