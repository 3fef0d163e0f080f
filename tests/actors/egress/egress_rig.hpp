#pragma once

#include "actors/egress/address_guard.hpp"
#include "actors/egress/board.hpp"
#include "actors/egress/egress_state.hpp"
#include "actors/egress/proxy_dial.hpp"
#include "actors/egress/way.hpp"

#include <doctest/doctest.h>
#include <fmt/format.h>

#include <map>
#include <memory>
#include <string>
#include <vector>

namespace cafnode::egress {

using namespace std::chrono_literals;

struct hand_clock final : base::clock_source {
  base::moment at{base::time_point{1h}, base::wall_time{1'800'000'000s}};

  [[nodiscard]] base::moment now() const override { return at; }
};

/// A link whose peer the test plays.
struct played_link final : net::ws_link {
  played_link(net::dial_options dialed, net::ws_link_handler& told) : options{std::move(dialed)}, handler{told} {}

  void open() override { is_dialed = true; }

  void read_next() override {}

  [[nodiscard]] std::string_view frame() const noexcept override { return {}; }

  bool send(std::string_view text) override {
    sent.emplace_back(text);
    return true;
  }

  void close(std::uint16_t /*code*/, std::string_view /*reason*/) override {}

  [[nodiscard]] std::size_t queued_bytes() const noexcept override { return 0; }

  [[nodiscard]] std::chrono::microseconds upgrade_time() const noexcept override { return 2ms; }

  net::dial_options options;
  net::ws_link_handler& handler;
  bool is_dialed = false;
  std::vector<std::string> sent;
};

/// A metered link, with its owner's side and its peer's.
struct open_socket final : net::ws_link_handler {
  void on_link_open() override {}

  void on_link_frame() override {}

  void on_link_closed(const net::close_info& info) override { closed = info; }

  /// The dial or the link ends so.
  void end(net::close_cause cause, std::uint16_t status = 0, std::chrono::milliseconds retry_after = {}) const {
    peer->handler.on_link_closed({cause, status, {}, "played", status, retry_after});
  }

  std::unique_ptr<net::ws_link> link;
  played_link* peer = nullptr;
  std::optional<net::close_info> closed;
};

/// A board without processes: the test gives the plan, the results of checks and the time. The proxies are called p1,
/// p2 and so on, each with an address of its own, in the group `default` of the exchange `deribit`.
class egress_rig {
public:
  explicit egress_rig(std::size_t count = 3, std::string node = "tokyo-1")
      : proxies{std::make_shared<board>(clock, std::move(node))} {
    for (std::size_t each = 1; each <= count; ++each) {
      auto& made = configs.emplace_back();
      made.id = fmt::format("p{}", each);
      made.host = fmt::format("proxy-{}.test", each);
      made.port = 1080;
    }
    exchange.name = "deribit";
  }

  void apply() {
    egress_plan plan{1, settings};
    for (const auto& each : configs)
      plan.proxies.push_back(std::make_shared<const proxy>(proxy{each, proxy_options_of(each).value()}));
    auto entry = std::make_shared<conf::connection_config>();
    entry->name = "alpha";
    plan.demands.push_back({"default", std::make_shared<conf::exchange_config>(exchange), {{entry, "key"}}});
    state().routes.use(std::move(plan), now());
  }

  /// All proxies have passed their checks, and their budgets are full.
  void start() {
    apply();
    for (const auto& one : state().routes.routes_of({})) {
      state().routes.passed(*one, 2ms, now());
      one->logins["key"].is_accepted = true;
    }
    pass(10s);
    static_cast<void>(events());
  }

  void pass(base::duration span) {
    const auto end = now() + span;
    while (!timers_.empty() && timers_.begin()->first <= end) {
      const auto due = timers_.extract(timers_.begin());
      clock.at = clock.at + (due.key() - now());
      due.mapped()();
    }
    clock.at = clock.at + (end - now());
    state().routes.tick(now());
    state().holds.tick(now());
  }

  [[nodiscard]] static way_request request(std::string name, purpose use = purpose::orders) {
    return {std::move(name), "deribit", "default", use == purpose::orders ? "key" : "", use};
  }

  [[nodiscard]] std::shared_ptr<way> take(std::string name, purpose use = purpose::orders) const {
    auto found = proxies->acquire(request(std::move(name), use));
    REQUIRE_MESSAGE(found.has_value(), (found ? "" : found.fault().why));
    return std::move(found).value();
  }

  /// Why it gets no way.
  [[nodiscard]] std::string refusal(std::string name) const {
    const auto found = proxies->acquire(request(std::move(name)));
    return found ? "it has " + found.value()->proxy_id() : found.fault().why;
  }

  [[nodiscard]] std::unique_ptr<open_socket> dial(way& through, bool logs_in = false, net::link_limits limits = {}) {
    auto made = std::make_unique<open_socket>();
    link_tools tools;
    tools.make_link = [&made](net::dial_options options, net::link_limits, net::ws_link_handler& handler) {
      auto link = std::make_unique<played_link>(std::move(options), handler);
      made->peer = link.get();
      return link;
    };
    tools.after = timers();
    made->link = address_guard{proxies, exchange, through.shared_from_this(), purpose::orders}.link(tools, {}, limits,
                                                                                                    *made, logs_in);
    made->link->open();
    return made;
  }

  [[nodiscard]] decltype(link_tools::after) timers() {
    return [this](base::duration wait, std::function<void()> what) { timers_.emplace(now() + wait, std::move(what)); };
  }

  [[nodiscard]] route& route_of(std::string_view id) const { return *state().routes.routes_of(id).at(0); }

  void fail(std::string_view id, int times) const {
    for (; times > 0; --times)
      state().routes.failed(route_of(id), "refused", true, now());
  }

  /// Their kinds, an alert with an exclamation mark.
  [[nodiscard]] std::vector<std::string> events() const {
    std::vector<std::string> kinds;
    for (const auto& each : state().events.take())
      kinds.push_back(each.event.kind + (each.is_alert ? "!" : ""));
    return kinds;
  }

  [[nodiscard]] egress_state& state() const {
    return *proxies->with([](egress_state& held, base::moment) { return &held; });
  }

  [[nodiscard]] base::time_point now() const { return clock.at.steady; }

  hand_clock clock;
  std::shared_ptr<board> proxies;
  std::vector<conf::proxy_config> configs;
  conf::exchange_config exchange;
  conf::egress_config settings;

private:
  std::multimap<base::time_point, std::function<void()>> timers_;
};

[[nodiscard]] inline bool says(const std::string& text, std::string_view part) {
  return text.find(part) != std::string::npos;
}

} // namespace cafnode::egress
