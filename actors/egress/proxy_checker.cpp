#include "actors/egress/proxy_checker.hpp"

#include "actors/egress/address_guard.hpp"
#include "actors/egress/egress_state.hpp"
#include "runtime/process/control.hpp"

#include <utility>
#include <vector>

namespace cafnode::egress {

namespace {

constexpr std::chrono::milliseconds checker_tick{100};

} // namespace

/// Dials the exchange through a proxy, and closes once the upgrade is answered. The link itself reports how it went.
class proxy_checker::health_check final : private net::ws_link_handler {
public:
  health_check(route_ptr checked, const address_guard& guard, const link_tools& tools, net::dial_options target)
      : on{std::move(checked)}, link_{guard.link(tools, std::move(target), {}, *this, false)} {
    link_->open();
  }

  route_ptr on;
  bool is_over = false;

private:
  void on_link_open() override {
    constexpr std::uint16_t normal_closure = 1000;
    link_->proven();
    link_->close(normal_closure, "checked");
  }

  void on_link_frame() override {}

  void on_link_closed(const net::close_info& /*info*/) override { is_over = true; }

  std::unique_ptr<net::ws_link> link_;
};

proxy_checker::proxy_checker(caf::actor_config& config, std::shared_ptr<const egress_inputs> inputs)
    : process_base{config, std::string{root_name} + "/checker"}, inputs_{std::move(inputs)} {}

proxy_checker::~proxy_checker() = default;

caf::behavior proxy_checker::behave() {
  inputs_->board->with([](egress_state& state, base::moment) { state.checks.abandon(); });
  tick();
  return {[](const posted_call& call) { call.what(); }};
}

void proxy_checker::tick() {
  timer_ = after(checker_tick, [this] { tick(); });
  std::vector<std::pair<due_check, std::shared_ptr<way>>> begun;
  std::chrono::milliseconds deadline{};
  auto events = inputs_->board->with([&](egress_state& state, base::moment at) {
    for (const auto& each : checks_)
      if (each.is_over)
        state.checks.checked(*each.on, at.steady);
    state.routes.tick(at.steady);
    state.holds.tick(at.steady);
    state.save_bans(at);
    for (auto& each : state.checks.due(at.steady)) {
      auto through = way::of(inputs_->board, state, state.holds.begin_check(each.on, each.use, at.steady));
      begun.emplace_back(std::move(each), std::move(through));
    }
    deadline = state.routes.plan().settings.check_deadline;
    return state.events.take();
  });
  checks_.remove_if([](const health_check& each) { return each.is_over; });
  for (auto& [check, through] : begun) {
    if (check.user.entry) {
      begin_login(check, std::move(through));
      continue;
    }
    auto target = inputs_->target_of(*check.exchange);
    target.deadline = deadline;
    checks_.emplace_back(check.on, address_guard{inputs_->board, *check.exchange, through, check.use},
                         link_tools{inputs_->make_link, timers_.lend()}, std::move(target));
  }
  for (auto& [event, is_alert] : events) {
    event.at = now();
    inputs_->tell(std::move(event), is_alert);
  }
}

void proxy_checker::begin_login(const due_check& check, std::shared_ptr<way> through) {
  const auto number = ++last_login_;
  const auto started = inputs_->check_login(
      check, std::move(through),
      posted_to<login_result>(*this, [this, number](const login_result& result) { end_login(number, result); }));
  if (!started)
    return inputs_->board->with([&](egress_state& state, base::moment at) { state.checks.postpone(check, at.steady); });
  logins_.emplace(number, std::pair{check, *started});
  if (*started) // its result comes before its end, but may be overtaken by the news of that
    watch(*started, [this, number](const caf::error&) {
      posted_to<login_result>(*this, [this, number](const login_result& result) { end_login(number, result); })(
          {"the check was ended"});
    });
}

void proxy_checker::end_login(std::uint64_t number, const login_result& result) {
  if (const auto ended = logins_.extract(number))
    inputs_->board->with([&](egress_state& state, base::moment at) {
      state.checks.logged_in(ended.mapped().first, result, at);
      state.save_bans(at);
    });
}

void proxy_checker::on_end(const caf::error& /*reason*/) {
  checks_.clear();
  for (const auto& [number, login] : std::exchange(logins_, {}))
    if (login.second)
      process::ask_to_stop(login.second);
}

} // namespace cafnode::egress
