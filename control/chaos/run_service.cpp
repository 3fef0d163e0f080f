#include "control/chaos/run_service.hpp"

#include "control/cluster/relay.hpp"
#include "runtime/exact_json/value.hpp"
#include "runtime/faults/fault_desk.hpp"

#include <memory>
#include <utility>

namespace cafnode::control {

namespace {

using query = std::vector<std::pair<std::string, std::string>>;

net::http_request local_request(std::string method, std::string path, query parameters = {}) {
  net::http_request request;
  request.method = std::move(method);
  request.path = std::move(path);
  request.query = std::move(parameters);
  request.origin = net::http_origin::local;
  request.headers.emplace_back("x-caf-node", "1");
  return request;
}

void send_and_forget(const net::http_handler& api, net::http_request request) {
  api(std::move(request), reply_to_node([](const std::string&) {}));
}

void take_back_pushes(const net::http_handler& api, const std::string& run_id,
                      std::shared_ptr<std::atomic<bool>> has_pushes) {
  api(local_request("POST", "/api/v1/config/rollback", {{"run", run_id}, {"who", "caf-node"}}),
      reply_to_node([has_pushes = std::move(has_pushes)](const std::string& text) {
        if (const auto response = read_answer(text); response && response->status == 200)
          *has_pushes = false;
      }));
}

/// Null if the node cannot list its orders now.
exact_json::value live_orders(const net::http_handler& api, const std::string& after) {
  const auto written = std::make_shared<std::string>();
  api(local_request("GET", "/api/v1/orders", {{"state", "live"}, {"after", after}}),
      reply_to_node([written](std::string text) { *written = std::move(text); }));
  const auto response = read_answer(*written);
  return response && response->status == 200 ? exact_json::parse_or_null(response->body) : exact_json::value{};
}

} // namespace

run_service::run_service(const node_views& views, net::http_handler local) : views_{views}, local_{std::move(local)} {}

void run_service::tick() {
  if (!views_.chaos || registry_.runs().empty())
    return;
  const auto now = views_.clock->now().steady;
  const auto holder = views_.chaos->look().held_by;
  for (const auto& each : registry_.expire(now, holder && holder->until > now ? holder->run : "")) {
    if (each.has_drained)
      send_and_forget(local_, local_request("POST", "/api/v1/nodes/" + views_.facts.name + "/undrain"));
    cleanups_[each.id] = {.after = {}, .has_orders = each.has_orders};
  }
  for (auto next = cleanups_.begin(); next != cleanups_.end();) {
    auto& [id, state] = *next;
    const bool is_over =
        !registry_.is_abandoned(id) || ++state.ticks > cleanup_ticks_max || (!state.has_orders && !*state.has_pushes);
    if (!is_over && state.has_orders)
      state.has_orders = !cancel_orders(id, state);
    if (!is_over && *state.has_pushes)
      take_back_pushes(local_, id, state.has_pushes);
    next = is_over ? cleanups_.erase(next) : std::next(next);
  }
}

bool run_service::cancel_orders(const std::string& run_id, cleanup& state) const {
  const auto page = live_orders(local_, state.after);
  if (page.is_null())
    return false;
  const auto prefix = order_prefix(run_id);
  std::size_t cancels = 0;
  for (const auto& order : page["orders"].list()) {
    const auto& id = order["id"].string();
    if (!id.starts_with(prefix))
      continue;
    state.has_found = true;
    if (!order["wanted"].is_false() && cancels++ < cancels_per_tick)
      send_and_forget(local_, local_request("DELETE", "/api/v1/orders",
                                            {{"id", id}, {"connection", order["connection"].string()}}));
  }
  state.after = page["next"].string();
  return state.after.empty() && !std::exchange(state.has_found, false);
}

} // namespace cafnode::control
