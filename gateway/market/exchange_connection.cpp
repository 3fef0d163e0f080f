#include "gateway/market/exchange_connection.hpp"

#include "actors/session/from_config.hpp"

#include <fmt/format.h>

namespace cafnode::gateway {

namespace {

constexpr std::chrono::seconds metered_probe_after_min{2}; // each probe is charged to the address

} // namespace

struct exchange_connection::lane_socket final : net::ws_link_handler {
  lane_socket(exchange_connection& of, venues::lane number) : owner{&of}, lane{number} {}

  void on_link_open() override { owner->on_lane_open(); }

  void on_link_frame() override { owner->on_lane_frame(*this); }

  void on_link_closed(const net::close_info& info) override { owner->on_lane_closed(info); }

  exchange_connection* owner;
  venues::lane lane;
  std::unique_ptr<net::ws_link> link;
};

exchange_connection::exchange_connection(const event_loop& loop, const source_spec& spec,
                                         std::unique_ptr<venues::machine> machine, exchange_route route,
                                         std::function<void()> on_input)
    : loop_{loop},
      route_{std::move(route)},
      has_login_{spec.has_login()},
      query_credits_{session::venue_of(*spec.exchange).query_credits},
      on_input_{std::move(on_input)},
      spending_{spec.budget},
      silence_{is_metered() ? std::max<base::duration>(spec.probe_after, metered_probe_after_min) : spec.probe_after,
               2 * spec.probe_after},
      machine_{std::move(machine)} {
  for (const auto& lane : machine_->lanes())
    if (!lane.later) { // only the account's stream is, which is not followed here
      auto& socket =
          *sockets_.emplace_back(std::make_unique<lane_socket>(*this, static_cast<venues::lane>(sockets_.size())));
      socket.link = route_.link(lane, socket);
    }
  for (const auto& each : sockets_)
    each->link->open();
}

exchange_connection::~exchange_connection() {
  spending_.ended(loop_.now());
}

void exchange_connection::tick() {
  if (!is_open_ || failure_)
    return;
  const auto now = loop_.clock->now();
  bool is_held = false;
  std::uint64_t received = 0;
  for (const auto& each : sockets_) {
    is_held = is_held || (is_metered() && each->link->queued_bytes() != 0);
    received += each->link->bytes_received();
  }
  was_held_ = was_held_ || is_held;
  if (const auto due = machine_->next_due(); due && *due <= now.steady)
    machine_->tick(now, *this);
  const auto verdict = silence_.look(received, is_held, now.steady);
  if (verdict == silence_watch::verdict::probe)
    probe();
  else if (verdict == silence_watch::verdict::silent)
    fail_as_silent("it has fallen silent");
}

void exchange_connection::settle() {
  if (!is_open_)
    return;
  if (std::exchange(owes_heartbeat_, false))
    probe();
  if (has_login_) {
    spending_.saw(machine_->traffic(), loop_.now());
    spending_.end_turn(loop_.now());
  }
}

void exchange_connection::subscribe(std::vector<std::string> channels) {
  machine_->change({std::move(channels), query_deadline, query_deadline}, loop_.clock->now(), *this);
}

bool exchange_connection::send_read(const exchange_read& wanted, on_read& done) {
  const auto now = loop_.clock->now();
  if (!is_live() || !spending_.can_spare(query_credits_, now.steady) ||
      (is_metered() && asked_.size() >= metered_reads_max))
    return false;
  const auto request = wanted.what == exchange_read::kind::positions ? machine_->list_positions(now, *this)
                       : wanted.what == exchange_read::kind::balances
                           ? machine_->list_balances(now, *this)
                           : machine_->read(wanted.method, wanted.params, now, *this);
  if (request == 0)
    return false;
  asked_.emplace(request, std::move(done));
  spending_.saw(machine_->traffic(), now.steady);
  return true;
}

void exchange_connection::probe() {
  was_held_ = false;
  machine_->answer_heartbeat(loop_.clock->now(), *this);
}

void exchange_connection::fail(std::string why, base::duration pause) {
  if (!failure_)
    failure_ = {std::move(why), pause};
}

void exchange_connection::fail_as_silent(std::string why) {
  if (way() && !failure_)
    way()->fell_silent(why);
  fail(std::move(why));
}

void exchange_connection::abandon() {
  route_.drop_requests();
  if (std::exchange(is_open_, false))
    machine_->abandon(loop_.clock->now(), *this);
}

void exchange_connection::on_lane_open() {
  if (failure_ || ++opened_ != sockets_.size())
    return;
  is_open_ = true;
  silence_.start(loop_.now());
  machine_->open(loop_.clock->now(), *this);
  for (const auto& each : sockets_)
    each->link->read_next();
}

void exchange_connection::on_lane_frame(const lane_socket& from) {
  if (failure_)
    return;
  frame_ = from.link->frame();
  machine_->receive(from.lane, frame_, loop_.clock->now(), *this);
  frame_ = {};
  note_exchange_time();
  on_input_();
  from.link->read_next();
}

void exchange_connection::note_exchange_time() {
  if (const auto at_ms = has_exchange_time_ ? 0 : machine_->take_exchange_ms(); at_ms != 0) {
    has_exchange_time_ = true;
    items_.insert(items_.begin(), {feed_item::kind::clock, {}, {.at_ms = at_ms, .received = loop_.now()}});
  }
}

void exchange_connection::on_lane_closed(const net::close_info& info) {
  fail(fmt::format("{}: {}", net::to_string(info.cause), info.reason.empty() ? info.detail : info.reason),
       info.retry_after);
  on_input_();
}

void exchange_connection::send(venues::lane to, std::string_view frame) {
  if (to < sockets_.size())
    sockets_[to]->link->send(frame);
}

bool exchange_connection::ask(const venues::http_request& request) {
  return route_.ask(request, [this](const venues::http_answer& answer) {
    if (failure_)
      return;
    machine_->answered(answer, loop_.clock->now(), *this);
    note_exchange_time();
    on_input_();
  });
}

bool exchange_connection::may_spend(const venues::credits& cost) {
  const bool is_granted = spending_.ask_turn(session::standing::fresh, cost, loop_.now()).granted;
  if (!is_granted) // no connection with orders ever waits behind this one
    spending_.forget_ask(loop_.now());
  return is_granted;
}

void exchange_connection::close(venues::give_up why, std::string_view text, std::chrono::milliseconds retry_after) {
  if (why == venues::give_up::over_rate && is_metered())
    way()->over_rate(retry_after);
  else if (why == venues::give_up::over_rate)
    spending_.drain(loop_.now());
  else if (why == venues::give_up::banned)
    route_.banned(retry_after);
  fail(std::string{text}, why == venues::give_up::refused ? refused_pause : retry_after);
}

void exchange_connection::emit(const venues::event& happened) {
  if (const auto* reached = std::get_if<venues::stage_reached>(&happened);
      reached != nullptr && reached->stage == venues::stage::resumed) {
    is_resumed_ = true;
    for (const auto& each : sockets_)
      each->link->proven();
  } else if (std::holds_alternative<venues::connection_ending>(happened)) {
    is_ending_ = true;
  } else if (std::holds_alternative<venues::test_requested>(happened)) {
    owes_heartbeat_ = true;
  } else if (const auto* answered = std::get_if<venues::heartbeat_acknowledged>(&happened)) {
    confirmed_ = std::max(confirmed_, loop_.now() - answered->round_trip);
    if (way())
      way()->measured(answered->round_trip);
  } else {
    add_feed_items(items_, happened, frame_, loop_.clock->now());
    take_answer(happened);
  }
}

void exchange_connection::take_answer(const venues::event& happened) {
  using venues::refusal_reason;
  const auto answer = [this](venues::request_id request, read_result result) {
    if (auto open = asked_.extract(request))
      answers_.emplace_back(std::move(open.mapped()), std::move(result));
  };
  if (const auto* read = std::get_if<venues::read_answered>(&happened))
    answer(read->request, {.result = std::string{read->result}});
  else if (const auto* positions = std::get_if<venues::positions_listed>(&happened))
    answer(positions->request, positions->unreadable == 0
                                   ? read_result{.positions = positions->positions}
                                   : read_result{refusal_reason::no_answer, "some positions cannot be read"});
  else if (const auto* balances = std::get_if<venues::balances_listed>(&happened))
    answer(balances->request, {.balances = balances->balances});
  else if (const auto* failed = std::get_if<venues::request_failed>(&happened))
    answer(failed->request, failed->code == 0
                                ? read_result{refusal_reason::no_answer, failed->text}
                                : read_result{refusal_reason::exchange_refused, failed->text, std::string{frame_}});
}

} // namespace cafnode::gateway
