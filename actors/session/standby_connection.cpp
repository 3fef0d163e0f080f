#include "actors/session/standby_connection.hpp"

#include "actors/session/write_permit.hpp"

#include <utility>

namespace cafnode::session {

standby_connection::standby_connection(caf::abstract_actor& owner, const write_permit& permit, std::uint32_t set,
                                       std::unique_ptr<venues::machine> machine, link_maker make_link,
                                       call_maker make_call)
    : permit_{&permit},
      machine_{std::move(machine)},
      make_link_{std::move(make_link)},
      make_call_{std::move(make_call)},
      links_{owner, permit, set},
      calls_{owner} {
  links_.open(machine_->lanes(), make_link_);
}

void standby_connection::on(const link_opened& opened, base::moment now) {
  const bool was_last = links_.opened(opened.lane);
  if (stage_ == stage::dialing && was_last) {
    stage_ = stage::subscribing;
    machine_->open(now, *this);
    links_.read_all();
  } else if (stage_ == stage::subscribing) {
    machine_->lane_opened(opened.lane, now, *this);
    links_.read_next(opened.lane);
  }
}

void standby_connection::on(const link_frame_ready& ready, base::moment now) {
  if (stage_ != stage::subscribing)
    return;
  machine_->receive(ready.lane, links_.frame(ready.lane), now, *this);
  answer_test(now);
  links_.read_next(ready.lane);
}

void standby_connection::on(const link_pinged& ping, base::moment now) {
  links_.took_ping(ping.lane);
  if (stage_ == stage::subscribing)
    machine_->pinged(ping.lane, now, *this);
}

void standby_connection::on(const link_gone& gone, base::moment /*now*/) {
  if (links_.closed(gone.lane) || stage_ != stage::closing)
    stage_ = stage::over;
}

void standby_connection::on(const http_answered& answered, base::moment now) {
  if (calls_.took(answered.answer.request) && stage_ == stage::subscribing)
    machine_->answered(answered.answer, now, *this);
}

std::optional<base::time_point> standby_connection::next_due() const {
  return stage_ == stage::subscribing ? machine_->next_due() : std::nullopt;
}

void standby_connection::tick(base::moment now) {
  if (stage_ != stage::subscribing)
    return;
  machine_->tick(now, *this);
  answer_test(now);
}

void standby_connection::answer_test(base::moment now) {
  if (std::exchange(owes_heartbeat_, false) && !is_over())
    machine_->answer_heartbeat(now, *this);
}

bool standby_connection::ask(const venues::http_request& request) {
  return calls_.ask(
      request, make_call_, [permit = permit_] { return permit->holds(); }, set());
}

void standby_connection::swap(lane_links& links, http_calls& calls, std::unique_ptr<venues::machine>& machine) {
  constexpr std::uint16_t normal_closure = 1000;
  links_.swap(links);
  std::swap(calls_, calls);
  calls_.drop();
  machine_.swap(machine);
  make_link_ = nullptr;
  stage_ = stage::closing;
  links_.proven();
  links_.close(normal_closure, "rotated");
}

void standby_connection::send(venues::lane to, std::string_view frame) {
  static_cast<void>(links_.send(to, frame, 0));
}

void standby_connection::open_lane(venues::lane lane, const venues::lane_spec& where) {
  links_.open_later(lane, where, make_link_);
}

void standby_connection::emit(const venues::event& happened) {
  const auto* reached = std::get_if<venues::stage_reached>(&happened);
  if (reached != nullptr && reached->stage == venues::stage::resumed && stage_ == stage::subscribing)
    stage_ = stage::ready;
  owes_heartbeat_ = owes_heartbeat_ || std::holds_alternative<venues::test_requested>(happened);
}

void standby_connection::close(venues::give_up why, std::string_view /*text*/, std::chrono::milliseconds retry_after) {
  if (why == venues::give_up::banned)
    ban_ = retry_after;
  stage_ = stage::over;
}

} // namespace cafnode::session
