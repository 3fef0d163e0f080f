#include "actors/session/machine_runner.hpp"

#include "runtime/base/invariant.hpp"

#include <algorithm>
#include <utility>

namespace cafnode::session {

using input_kind = runner_input::kind;

namespace {

/// A login is signed with the time, and the request for the time may fail. The date of the upgrade is coarse, so it
/// only replaces a clock that is plainly wrong. The first dated answer then corrects it.
void correct_by_upgrade(venues::machine& machine, const lane_table& lanes, base::moment now) {
  constexpr std::int64_t error_max_ms = 3'000;
  std::int64_t date_ms = 0;
  lanes.each([&date_ms](const net::ws_link& link) { date_ms = std::max(date_ms, link.upgrade_date_ms()); });
  if (date_ms != 0 && std::abs(date_ms - base::to_unix_ms(now.wall)) > error_max_ms)
    machine.correct_clock(date_ms, now.steady, now.steady);
}

} // namespace

machine_runner::machine_runner(std::unique_ptr<venues::machine> machine, runner_tools tools, runner_listener& listener,
                               std::unique_ptr<recording::recorder> recorder)
    : machine_{std::move(machine)}, tools_{std::move(tools)}, listener_{&listener}, recorder_{std::move(recorder)} {}

void machine_runner::start() {
  CAFNODE_INVARIANT(!is_open_, "a connection was dialed again after its machine was opened");
  const auto wanted = machine_->lanes();
  drop();
  lanes_.reset(wanted.size());
  is_muted_ = has_ended_ = false;
  dialing_ = live_ = 0;
  for (std::size_t lane = 0; lane < wanted.size(); ++lane)
    if (!wanted[lane].later) {
      ++dialing_;
      out_.open_lane(static_cast<venues::lane>(lane), wanted[lane]);
    }
  if (dialing_ == 0) {
    ++dialing_;
    push({input_kind::opened});
  }
}

void machine_runner::open() {
  std::vector<net::ws_link*> first; // not those that the machine dials now
  lanes_.each([&first](net::ws_link& link) { first.push_back(&link); });
  is_open_ = true;
  const auto at = tools_.now();
  call_at(at, &venues::machine::open);
  settle({input_kind::opened, at});
  for (auto* link : first)
    if (!lanes_.empty())
      link->read_next();
}

void machine_runner::hand_to(runner_tools tools, runner_listener& listener) {
  tools_ = std::move(tools);
  listener_ = &listener;
  armed_for_ = base::time_point::max();
  arm();
  for (auto left = inputs_.size(); left > 0; --left)
    tools_.wake();
}

// -- inputs -----------------------------------------------------------------------------------------------------------

void machine_runner::on_lane(venues::lane lane, lane_table::news what) {
  static_assert(static_cast<input_kind>(lane_table::news::closed) == input_kind::closed);
  push({static_cast<input_kind>(what), lane});
}

void machine_runner::push(waiting_input next) {
  if (has_ended_)
    return;
  inputs_.push_back(next);
  tools_.wake();
}

void machine_runner::step() {
  if (std::exchange(is_stepping_, true))
    return;
  for (;;) {
    if (!inputs_.empty())
      step_once(); // with the link's backlog: one frame for each round of a busy loop would fall behind
    else if (armed_for_ != base::time_point::max() && tools_.now().steady >= armed_for_)
      tick();
    else
      break;
  }
  is_stepping_ = false;
}

bool machine_runner::step_once() {
  if (inputs_.empty())
    return false;
  if (auto* link = handle_next())
    link->read_backlog();
  return true;
}

void machine_runner::tick() {
  armed_for_ = base::time_point::max();
  if (is_open_ && is_running())
    deliver({input_kind::tick});
}

net::ws_link* machine_runner::handle_next() {
  const auto next = inputs_.front();
  inputs_.erase(inputs_.begin());
  if (next.what == input_kind::ping)
    lanes_.took_ping(next.lane);
  const bool reads_on = is_open_ && (next.what == input_kind::opened || next.what == input_kind::frame);
  if (next.what == input_kind::closed)
    take_closed(next.lane);
  else if (is_open_ && is_running())
    deliver(next);
  else if (!is_open_ && next.what == input_kind::opened)
    take_dialed();
  auto* link = reads_on ? lanes_.link(next.lane) : nullptr; // the owner may have dropped it by now
  if (link != nullptr)
    link->read_next();
  return link;
}

void machine_runner::deliver(waiting_input next) {
  runner_input input{next.what, tools_.now()};
  if (next.what == input_kind::frame) {
    input.frame = lanes_.link(next.lane)->frame();
    listener_->on_input(input);
    if (recorder_)
      recorder_->add("received", input.at, next.lane, input.frame);
    machine_->receive(next.lane, input.frame, input.at, out_);
  } else if (next.what == input_kind::answer) {
    const auto answer = std::move(calls_.extract(next.request).mapped().answer);
    input.status = answer.status;
    listener_->on_input(input);
    if (recorder_)
      recorder_->add_answer(answer, input.at);
    machine_->answered(answer, input.at, out_);
  } else if (listener_->on_input(input); next.what == input_kind::tick) {
    call_at(input.at, &venues::machine::tick);
  } else {
    call_at(input.at, next.what == input_kind::ping ? &venues::machine::pinged : &venues::machine::lane_opened,
            next.lane);
  }
  settle(input);
}

void machine_runner::take_dialed() {
  if (--dialing_ != 0 || !is_running())
    return;
  correct_by_upgrade(*machine_, lanes_, tools_.now());
  if (listener_->on_dialed())
    open();
}

void machine_runner::take_closed(venues::lane lane) {
  const bool had_socket = live_ != 0;
  live_ -= had_socket ? 1 : 0;
  if (had_socket && lanes_.link(lane) == nullptr && !is_closing_) {
    if (recorder_)
      recorder_->add("lane_missing", tools_.now(), lane);
    machine_->lane_missing(lane);
    if (!is_open_)
      return take_dialed();
    const auto end = lanes_.end_of(lane); // the machine dials again, and does not learn why
    listener_->on_event(venues::upkeep_failed{end.reason.empty() ? end.detail : end.reason + "; " + end.detail});
    return arm();
  }
  if (is_closing_ && live_ != 0)
    return;
  net::close_info info;
  info.cause = net::close_cause::by_us;
  if (had_socket)
    info = lanes_.end_of(lane);
  if (recorder_)
    recorder_->add("closed", tools_.now(), lane, net::to_string(info.cause), info.code, info.reason, info.http_status);
  has_ended_ = true;
  inputs_.clear();
  mute();
  listener_->on_closed(info);
}

void machine_runner::settle(const runner_input& handled) {
  if (std::exchange(owes_heartbeat_, false) && is_running())
    call(&venues::machine::answer_heartbeat);
  if (is_running() || tools_.is_supervised)
    listener_->on_settled(handled);
  arm();
}

/// An earlier timer that finds nothing to do costs less than a new one for every request.
void machine_runner::arm() {
  const auto due = is_open_ && is_running() && tools_.wake_in ? machine_->next_due() : std::nullopt;
  if (!due || *due >= armed_for_)
    return;
  const auto now = tools_.now().steady;
  const auto at = std::max<base::time_point>(*due, now + std::chrono::milliseconds{1});
  if (at < armed_for_) {
    armed_for_ = at;
    tools_.wake_in(at - now);
  }
}

// -- the end ----------------------------------------------------------------------------------------------------------

void machine_runner::mute() {
  is_muted_ = true;
  calls_.clear();
}

void machine_runner::close_lanes(std::uint16_t code, std::string_view reason) {
  if (has_ended_ || std::exchange(is_closing_, true))
    return;
  lanes_.each([&](net::ws_link& link) { link.close(code, reason); });
  if (live_ == 0)
    push({input_kind::closed});
}

void machine_runner::close(std::string_view reason) {
  constexpr std::uint16_t normal_closure = 1000;
  mute();
  close_lanes(normal_closure, reason);
}

void machine_runner::drop() {
  lanes_.reset();
  calls_.clear();
  inputs_.clear();
}

// -- what the machine does --------------------------------------------------------------------------------------------

bool machine_runner::effects::write(venues::request_id request, venues::lane to, std::string_view frame) {
  auto* link = runner_.lanes_.link(to);
  const auto epoch = link != nullptr ? runner_.listener_->epoch_of(request) : std::nullopt;
  if (epoch && link->send_marked(frame, *epoch)) {
    runner_.listener_->on_sent();
    if (runner_.recorder_)
      runner_.recorder_->add("sent", {}, to, frame);
  }
  return epoch.has_value();
}

bool machine_runner::effects::decided(bool is_allowed) {
  if (runner_.recorder_)
    runner_.recorder_->add_decision(is_allowed);
  return is_allowed;
}

void machine_runner::effects::emit(const venues::event& happened) {
  if (const auto* reached = std::get_if<venues::stage_reached>(&happened))
    runner_.is_resumed_ = reached->stage == venues::stage::resumed;
  if (std::holds_alternative<venues::test_requested>(happened) && !runner_.tools_.is_supervised)
    runner_.owes_heartbeat_ = true;
  runner_.listener_->on_event(happened);
}

bool machine_runner::effects::ask(const venues::http_request& request) {
  auto& calls = runner_.calls_;
  const bool has_room = runner_.tools_.make_call && runner_.is_running() && calls.size() < venues::http_requests_max;
  auto permit = has_room ? runner_.listener_->permit_for(request) : nullptr;
  if (!decided(permit != nullptr))
    return false;
  CAFNODE_INVARIANT(!calls.contains(request.request), "an HTTP request has the number of one that is under way");
  if (runner_.recorder_)
    runner_.recorder_->add_request(request);
  const auto done = [&runner = runner_, id = request.request](net::http_outcome outcome) {
    if (const auto open = runner.calls_.find(id); open != runner.calls_.end()) {
      open->second.answer = answer_of(id, std::move(outcome));
      runner.push({input_kind::answer, venues::first_lane, id});
    }
  };
  calls[request.request].ask = runner_.tools_.make_call(request, std::move(permit), done);
  return true;
}

void machine_runner::effects::open_lane(venues::lane lane, const venues::lane_spec& where) {
  if (!runner_.is_running() || runner_.is_closing_)
    return;
  ++runner_.live_;
  runner_.lanes_.dial(lane, where, runner_.tools_.make_link);
}

void machine_runner::effects::close(venues::give_up why, std::string_view text, std::chrono::milliseconds retry_after) {
  if (runner_.is_running())
    runner_.listener_->on_give_up(why, text, retry_after);
  if (!runner_.tools_.is_supervised)
    runner_.close();
}

} // namespace cafnode::session
