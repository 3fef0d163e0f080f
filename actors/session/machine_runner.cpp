#include "actors/session/machine_runner.hpp"

#include "runtime/base/invariant.hpp"

#include <algorithm>
#include <utility>

namespace cafnode::session {

class machine_runner::lane_socket final : public net::ws_link_handler {
public:
  lane_socket(machine_runner& runner, venues::lane lane, std::string name)
      : runner_{runner}, lane_{lane}, name_{std::move(name)} {}

  void on_link_open() override { runner_.push({input::kind::opened, lane_}); }

  void on_link_frame() override { runner_.push({input::kind::frame, lane_}); }

  void on_link_ping() override {
    if (!std::exchange(has_ping, true))
      runner_.push({input::kind::ping, lane_});
  }

  void on_link_closed(const net::close_info& info) override { runner_.lane_closed(name_, info); }

  std::unique_ptr<net::ws_link> link;
  bool has_ping = false; // among the inputs

private:
  machine_runner& runner_;
  venues::lane lane_;
  std::string name_;
};

machine_runner::machine_runner(std::unique_ptr<venues::machine> machine, runner_tools tools, runner_listener& listener)
    : machine_{std::move(machine)}, tools_{std::move(tools)}, listener_{listener} {}

machine_runner::~machine_runner() = default;

void machine_runner::start() {
  const auto wanted = machine_->lanes();
  lanes_.resize(wanted.size());
  for (std::size_t lane = 0; lane < wanted.size(); ++lane)
    if (!wanted[lane].later) {
      ++dialing_;
      open_lane(static_cast<venues::lane>(lane), wanted[lane]);
    }
  if (dialing_ == 0)
    tools_.wake_in({});
}

void machine_runner::step() {
  if (lanes_.empty() || std::exchange(is_stepping_, true))
    return;
  if (!is_open_ && dialing_ == 0 && is_running())
    open_machine();
  while (!end_) {
    if (!inputs_.empty()) {
      const auto next = std::move(inputs_.front());
      inputs_.pop_front();
      handle(next);
    } else if (const auto now = tools_.now(); now.steady >= armed_for_ && is_running()) {
      armed_for_ = base::time_point::max();
      machine_->tick(now, *this);
      settle();
    } else {
      break;
    }
  }
  is_stepping_ = false;
  if (end_ && !std::exchange(has_told_end_, true))
    listener_.on_closed(*end_);
}

void machine_runner::handle(const input& next) {
  if (next.what == input::kind::opened && !is_open_) {
    if (--dialing_ == 0 && is_running())
      open_machine();
    return;
  }
  if (next.what == input::kind::ping)
    lanes_[next.lane]->has_ping = false;
  if (is_running()) {
    const auto now = tools_.now();
    if (next.what == input::kind::opened)
      machine_->lane_opened(next.lane, now, *this);
    else if (next.what == input::kind::frame)
      machine_->receive(next.lane, lanes_[next.lane]->link->frame(), now, *this);
    else if (next.what == input::kind::ping)
      machine_->pinged(next.lane, now, *this);
    else if (calls_.erase(next.answer.request) != 0)
      machine_->answered(next.answer, now, *this);
    settle();
  }
  if (next.what == input::kind::opened || next.what == input::kind::frame)
    lanes_[next.lane]->link->read_next();
}

void machine_runner::open_machine() {
  std::vector<net::ws_link*> open; // not those that the machine dials now
  each_link([&open](net::ws_link& link) { open.push_back(&link); });
  is_open_ = true;
  machine_->open(tools_.now(), *this);
  settle();
  for (auto* link : open)
    link->read_next();
}

void machine_runner::settle() {
  if (std::exchange(owes_heartbeat_, false) && is_running())
    machine_->answer_heartbeat(tools_.now(), *this);
  if (is_running())
    listener_.on_settled();
  arm();
}

void machine_runner::arm() {
  const auto due = is_open_ && is_running() ? machine_->next_due() : std::nullopt;
  if (!due || *due >= armed_for_)
    return;
  const auto now = tools_.now().steady;
  armed_for_ = std::max<base::time_point>(*due, now + std::chrono::milliseconds{1});
  tools_.wake_in(armed_for_ - now);
}

void machine_runner::close() {
  constexpr std::uint16_t normal_closure = 1000;
  if (!is_running())
    return;
  is_closing_ = true;
  calls_.clear();
  each_link([](net::ws_link& link) { link.close(normal_closure, "done"); });
  if (live_ == 0 && !end_) {
    end_.emplace().cause = net::close_cause::by_us;
    tools_.wake_in({});
  }
}

void machine_runner::each_link(const std::function<void(net::ws_link&)>& visit) {
  for (const auto& one : lanes_)
    if (one)
      visit(*one->link);
}

void machine_runner::push(input next) {
  if (end_)
    return;
  inputs_.push_back(std::move(next));
  tools_.wake();
}

void machine_runner::lane_closed(const std::string& name, net::close_info info) {
  --live_;
  if (end_ || (is_closing_ && live_ != 0))
    return;
  if (lanes_.size() > 1)
    info.detail = "lane " + name + ": " + info.detail;
  end_ = std::move(info);
  calls_.clear();
  tools_.wake();
}

void machine_runner::send(venues::lane to, std::string_view frame) {
  if (to < lanes_.size() && lanes_[to])
    lanes_[to]->link->send(frame);
}

void machine_runner::emit(const venues::event& happened) {
  if (const auto* reached = std::get_if<venues::stage_reached>(&happened))
    is_resumed_ = reached->stage == venues::stage::resumed;
  owes_heartbeat_ = owes_heartbeat_ || std::holds_alternative<venues::test_requested>(happened);
  listener_.on_event(happened);
}

bool machine_runner::ask(const venues::http_request& request) {
  if (!tools_.make_call || !is_running() || calls_.size() >= venues::http_requests_max)
    return false;
  CAFNODE_INVARIANT(!calls_.contains(request.request), "an HTTP request has the number of one that is under way");
  calls_[request.request] = tools_.make_call(
      request, [] { return true; },
      [this, id = request.request](net::http_outcome outcome) {
        push({input::kind::answer, venues::first_lane, answer_of(id, std::move(outcome))});
      });
  return true;
}

void machine_runner::open_lane(venues::lane lane, const venues::lane_spec& where) {
  if (!is_running())
    return;
  CAFNODE_INVARIANT(lane < lanes_.size() && !lanes_[lane], "a lane was opened twice, or one that there is not");
  auto& made = lanes_[lane] = std::make_unique<lane_socket>(*this, lane, where.name);
  ++live_;
  made->link = tools_.make_link(where, *made);
  made->link->open();
}

void machine_runner::close(venues::give_up why, std::string_view text, std::chrono::milliseconds retry_after) {
  if (is_running())
    listener_.on_give_up(why, text, retry_after);
  close();
}

} // namespace cafnode::session
