#include "control/dashboard/dashboard_service.hpp"

#include "control/generated/dashboard.hpp"

#include <utility>

namespace cafnode::control {

namespace {

constexpr std::chrono::milliseconds snapshot_wait_max{1'500};
constexpr std::chrono::seconds snapshot_keeps_polling{5};
constexpr std::chrono::milliseconds tick_message_interval{500};

class tick_feed final : public feed {
public:
  tick_feed(std::shared_ptr<const base::time_point> due, std::shared_ptr<const base::clock_source> clock,
            base::time_point started)
      : due_{std::move(due)}, clock_{std::move(clock)}, started_{started} {}

  std::optional<std::string> next() override {
    if (std::exchange(sent_, *due_) == *due_)
      return std::nullopt;
    const auto now = clock_->now();
    return api::to_json(api::stream_tick{.type = "tick",
                                         .at_ms = base::to_unix_ms(now.wall),
                                         .uptime_ms = (now.steady - started_) / std::chrono::milliseconds{1}});
  }

private:
  std::shared_ptr<const base::time_point> due_;
  std::shared_ptr<const base::clock_source> clock_;
  base::time_point started_;
  std::optional<base::time_point> sent_;
};

} // namespace

dashboard_service::dashboard_service(const node_views& views, const control_actions& actions, net::http_handler local,
                                     std::shared_ptr<subscription_hub> hub)
    : views_{views},
      inputs_{views.dashboard ? views.dashboard : std::make_shared<dashboard_inputs>()},
      hub_{std::move(hub)},
      chaos_{views, local},
      reader_{views, actions, std::move(local)},
      poller_{std::make_shared<view_poller>(
          views.clock,
          [this](const std::string& node, net::http_request request, route_reader::on_response done) {
            reader_.read(node, std::move(request), std::move(done));
          },
          hub_->waker())},
      meter_{views, *inputs_},
      source_{views, reader_, *poller_} {}

void dashboard_service::start() {
  after({}, &dashboard_service::sample);
}

void dashboard_service::after(base::duration delay, void (dashboard_service::*step)()) {
  if (inputs_->post_after)
    inputs_->post_after(delay, [self = weak_from_this(), step] {
      if (const auto alive = self.lock())
        (*alive.*step)();
    });
}

void dashboard_service::sample() {
  after(node_meter::interval, &dashboard_service::sample);
  meter_.take_sample();
  chaos_.tick();
}

void dashboard_service::answer_snapshot(std::shared_ptr<net::http_reply> reply) {
  const auto now = views_.clock->now().steady;
  wanted_until_ = now + snapshot_keeps_polling;
  waiting_.push_back({std::move(reply), now + snapshot_wait_max});
  keep_ticking();
  answer_waiting(now);
}

void dashboard_service::answer_waiting(base::time_point now) {
  if (waiting_.empty() || (!source_.is_complete() && now < waiting_.front().until))
    return;
  const auto body = source_.refresh().written();
  for (const auto& each : std::exchange(waiting_, {}))
    each.reply->send({200, "application/json", body});
  hub_->wake();
}

base::result<std::unique_ptr<feed>, api_fault> dashboard_service::open_feed(view_request wanted,
                                                                            const std::string& id) {
  if (wanted.view == "dashboard")
    return follow_table(source_.table(), id);
  if (wanted.node.empty())
    wanted.node = views_.facts.name;
  const auto view = poller_->watch(wanted);
  if (!view)
    return base::failure{view.fault()};
  return follow_table({view.value(), &view.value()->table()}, id);
}

std::unique_ptr<feed> dashboard_service::open_ticks() {
  keep_ticking();
  return std::make_unique<tick_feed>(last_tick_message_, views_.clock, views_.facts.started.steady);
}

void dashboard_service::keep_ticking() {
  if (std::exchange(is_ticking_, true))
    return;
  source_.refresh(); // the table is as old as the last viewer
  poller_->poll();
  after(tick_interval, &dashboard_service::tick);
}

void dashboard_service::tick() {
  const auto now = views_.clock->now().steady;
  const bool has_viewers = last_tick_message_.use_count() > 1;
  if (!has_viewers && waiting_.empty() && now >= wanted_until_) {
    is_ticking_ = false;
    return source_.pause();
  }
  after(tick_interval, &dashboard_service::tick);
  const bool is_message_due = now - *last_tick_message_ >= tick_message_interval;
  if (is_message_due)
    *last_tick_message_ = now;
  if (source_.refresh_if_due() || is_message_due)
    hub_->wake();
  poller_->poll();
  answer_waiting(now);
}

} // namespace cafnode::control
