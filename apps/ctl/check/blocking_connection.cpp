#include "apps/ctl/check/blocking_connection.hpp"

#include "actors/egress/ban.hpp"
#include "actors/session/machine_settings.hpp"

#include <boost/asio/executor_work_guard.hpp>
#include <fmt/format.h>

namespace cafnode::exchange_check {

bool blocking_connection::open(venues::machine_config config, base::duration within) {
  drop();
  constexpr std::int64_t dials_of_a_check = 20; // at most
  if (const auto& rules = session::venue_of(settings_.exchange).address;
      rules.dials != 0 && rules.dials < dials_of_a_check)
    pause(2 * base::duration{rules.dial_window} / rules.dials);
  end_ = {};
  replies_.clear();
  config.nonce_seed = static_cast<std::uint64_t>(settings_.clock.now().wall.time_since_epoch().count());
  auto recorder = settings_.recording
                      ? std::make_unique<session::recording::recorder>(
                            settings_.recording, session::venue_of(settings_.exchange).name, "check", config)
                      : nullptr;
  runner_.emplace(io_, settings_.clock, settings_.exchange,
                  session::venue_of(settings_.exchange).make(std::move(config)),
                  static_cast<session::runner_listener&>(*this), settings_.proxy, std::move(recorder));
  if (!wait([this] { return is_ready() || !end_.text.empty(); }, within))
    end_.text =
        settings_.is_interrupted() ? "interrupted" : "the exchange did not let the connection in within its time";
  return is_ready();
}

venues::request_id blocking_connection::send(const sender& request) {
  return is_ready() ? request(**runner_) : 0;
}

reply blocking_connection::await(venues::request_id request, base::duration within) {
  wait([this, request] { return request == 0 || replies_.contains(request) || !is_ready(); }, within);
  if (auto answered = replies_.extract(request); answered)
    return std::move(answered.mapped());
  venues::request_failed failure;
  failure.text = settings_.is_interrupted() ? "interrupted"
                 : !is_ready()              ? "the connection has ended: " + end_.text
                 : request == 0             ? "this exchange has no such request"
                                            : "no answer in time";
  return {std::move(failure)};
}

bool blocking_connection::wait(const std::function<bool()>& is_done, base::duration within) {
  constexpr std::chrono::milliseconds signals_every{20};
  const auto deadline = settings_.clock.now().steady + within;
  const auto busy = boost::asio::make_work_guard(io_);
  io_.restart();
  while (!is_done()) {
    const auto now = settings_.clock.now().steady;
    if (now >= deadline || settings_.is_interrupted())
      return false;
    io_.run_one_until(std::min<base::time_point>(deadline, now + signals_every));
  }
  return true;
}

void blocking_connection::on_event(const venues::event& happened) {
  settings_.on_event(happened);
  std::visit(
      [this, &happened]<class Event>(const Event& each) {
        if constexpr (requires { each.request; }) {
          auto& made = replies_[each.request];
          made.answer = happened;
          if constexpr (std::is_same_v<Event, venues::request_failed>)
            made.failure = each;
          else if constexpr (std::is_same_v<Event, venues::read_answered>)
            made.result = each.result;
        }
      },
      happened);
}

void blocking_connection::on_give_up(venues::give_up why, std::string_view text, std::chrono::milliseconds) {
  end_ = {std::string{text}, why};
}

void blocking_connection::on_closed(const net::close_info& info) {
  const bool is_banned = egress::closes_address(session::venue_of(settings_.exchange).address, info.http_status);
  if (end_.text.empty())
    end_ = {fmt::format(
                "{}: {}{}", net::to_string(info.cause), info.detail,
                is_banned ? "; this address is banned or in a forbidden place: send nothing more from it for now" : ""),
            is_banned ? venues::give_up::banned : venues::give_up::unavailable};
}

} // namespace cafnode::exchange_check
