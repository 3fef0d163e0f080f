#include "actors/venues/okx/account_news.hpp"
#include "actors/venues/okx/encode.hpp"
#include "actors/venues/okx/handshake.hpp"
#include "actors/venues/okx/market_news.hpp"
#include "actors/venues/okx/queries.hpp"
#include "actors/venues/okx/stop_requests.hpp"
#include "actors/venues/okx/venue.hpp"
#include "actors/venues/rest/ping_watch.hpp"
#include "actors/venues/rest/query_machine.hpp"
#include "runtime/base/invariant.hpp"

#include <algorithm>

namespace cafnode::okx {

namespace {

constexpr std::chrono::seconds ping_interval_max{20}; // OKX closes a socket after 30 s of silence
constexpr std::chrono::seconds pong_patience_min{5};
constexpr std::chrono::seconds clock_interval{60}; // without orders no answer tells the time
constexpr std::chrono::seconds notice_period{60};

/// Hands each call and each frame to the part whose work it is, and keeps the lane alive.
class okx_machine final : public venues::rest::query_machine<connection, rest_client, queries> {
public:
  using request_id = venues::request_id;

  explicit okx_machine(venues::machine_config config) : query_machine{std::move(config)} {}

  [[nodiscard]] std::vector<venues::lane_spec> lanes() const override {
    return {{.name = lane_name(), .path = "/ws/v5/" + lane_name()}};
  }

  void open(base::moment now, venues::outbox& out) override {
    CAFNODE_INVARIANT(!asked_ping_at_, "a machine was opened twice");
    link_.enter(now, out);
    asked_ping_at_ = now.steady;
    asked_time_at_ = now.steady;
    if (link_.has_login())
      return handshake_.start();
    out.emit(venues::stage_reached{venues::stage::authenticating});
    out.emit(venues::stage_reached{venues::stage::subscribing});
    market_.want(link_.config().channels);
  }

  void answered(const venues::http_answer& answer, base::moment now, venues::outbox& out) override {
    if (!enter(now, out))
      return;
    const venues::rest::scratch_use use;
    rest_.answered(answer);
    orders_.release();
  }

  void receive(venues::lane from, std::string_view text, base::moment now, venues::outbox& out) override {
    if (!enter(now, out) || from != venues::first_lane)
      return;
    if (text == pong_frame) {
      if (const auto took = pings_.ponged(from, now.steady))
        out.emit(venues::heartbeat_acknowledged{*took});
      return;
    }
    const venues::rest::scratch_use use;
    static thread_local decoded_frame frame;
    if (const auto fault = decode_frame(use.memory.in, text, frame)) {
      link_.complain(*fault);
      return market_.on_unreadable(frame.head, *fault);
    }
    if (!frame.head.event.empty())
      on_event(frame);
    else if (frame.head.kind == channel_kind::none)
      orders_.on_answer(frame);
    else if (link_.trades())
      account_.tell(frame);
    else
      market_.tell(frame);
    link_.tell_notes(use.memory.in);
  }

  [[nodiscard]] std::optional<base::time_point> next_due() const override {
    if (!asked_ping_at_ || link_.is_over())
      return std::nullopt;
    std::optional due{ping_due()};
    for (const auto& one : {pings_.next_due(), rest_.next_due(), queries_.next_due(), market_.next_due(),
                            handshake_.next_due(), timer_.next_due(), orders_.next_due()})
      due = sooner(due, one);
    return due;
  }

  void tick(base::moment now, venues::outbox& out) override {
    if (!enter(now, out))
      return;
    if (pings_.silent_lane(now.steady))
      return link_.give_up(venues::give_up::unavailable, "the " + lane_name() + " lane does not answer pings");
    handshake_.tick();
    market_.tick();
    rest_.tick();
    timer_.tick();
    queries_.tick();
    if (orders_.tick())
      ping(); // is it the answer that was lost, or the lane?
    if (link_.is_over() || now.steady < ping_due())
      return;
    if (link_.has_login() && now.steady >= asked_time_at_ + clock_interval) {
      asked_time_at_ = now.steady;
      rest_.refresh_time();
    }
    asked_ping_at_ = now.steady;
    out.emit(venues::test_requested{});
  }

  void change(const venues::live_settings& settings, base::moment now, venues::outbox& out) override {
    if (!enter(now, out))
      return;
    link_.set_deadlines(settings);
    orders_.calls().take_deadlines();
    if (!link_.has_login())
      market_.want(settings.channels);
    else if (!settings.channels.empty())
      out.emit(venues::subscription_missing{settings.channels});
  }

  void answer_heartbeat(base::moment now, venues::outbox& out) override {
    if (enter(now, out))
      ping();
  }

  request_id place(const venues::order_request& order, base::moment now, venues::outbox& out) override {
    return !may_trade(now, out) ? 0 : order.trigger ? stops_.place(order) : orders_.place(order);
  }

  request_id edit(const venues::edit_request& change, base::moment now, venues::outbox& out) override {
    return !may_trade(now, out) ? 0 : change.trigger ? stops_.amend(change) : orders_.amend(change);
  }

  request_id cancel_order(const venues::order_ref& order, base::moment now, venues::outbox& out) override {
    return !may_trade(now, out) ? 0 : order.is_stop ? stops_.cancel(order) : orders_.cancel(order);
  }

  void expect_stops_in(std::string_view) override { queries_.expect_stops(); }

  request_id list_order_fills(const venues::order_ref& order, bool is_old, base::moment now,
                              venues::outbox& out) override {
    return may_query(now, out) ? queries_.fills_of(order, is_old) : 0;
  }

  void log_out(base::moment, venues::outbox&) override {}

  [[nodiscard]] bool has_logout() const noexcept override { return false; }

  [[nodiscard]] bool ends_for_heartbeat(std::uint16_t code) const noexcept override { return code == 4004; }

  void abandon(base::moment now, venues::outbox& out) override {
    link_.enter(now, out);
    link_.end();
    timer_.abandon();
    orders_.abandon();
    queries_.abandon();
  }

  [[nodiscard]] venues::credits setup_cost() const override { return {.other = handshake_.requests() * query_credits}; }

  [[nodiscard]] std::string why_no_orders(base::time_point now) const override {
    if (auto missing = handshake_.why_no_orders(); !missing.empty())
      return missing;
    return timer_.covers_orders_at(now) ? std::string{} : timer_.why_not_set();
  }

  [[nodiscard]] venues::traffic traffic() const noexcept override {
    auto sum = queries_.traffic_with(orders_.calls().traffic());
    sum.sent.other += rest_.extra_queries() * query_credits;
    sum.answered.other += rest_.extra_queries() * query_credits;
    return sum;
  }

  [[nodiscard]] std::size_t pending() const noexcept override { return orders_.calls().pending() + queries_.pending(); }

  [[nodiscard]] venues::ticker_query ticker_of(std::string_view instrument) const override {
    return {"/api/v5/market/ticker", R"({"instId":")" + std::string{instrument} + "\"}", {"/0/askPx", "/0/last"}};
  }

private:
  [[nodiscard]] bool takes_requests() const noexcept override {
    return handshake_.is_logged_in() || market_.is_resumed();
  }

  [[nodiscard]] std::string lane_name() const { return link_.has_login() ? "private" : "public"; }

  /// False before `open` and after the end.
  bool enter(base::moment now, venues::outbox& out) {
    link_.enter(now, out);
    return asked_ping_at_ && !link_.is_over();
  }

  bool may_trade(base::moment now, venues::outbox& out) { return may_query(now, out) && link_.trades(); }

  void on_event(const decoded_frame& frame) {
    const auto& head = frame.head;
    const auto event = head.event;
    const bool is_answer = event == "login" || event == "subscribe" || event == "unsubscribe" || event == "error";
    if (event == "notice" && head.code == code_closing_soon) {
      if (!std::exchange(has_told_ending_, true))
        link_.out().emit(venues::connection_ending{"64008: OKX will close this socket for an upgrade", notice_period});
    } else if (event == "channel-conn-count-error") {
      const auto text = "OKX has ended the subscription of '" + std::string{head.channel.substr(0, 40)} +
                        "': a sub-account has 30 connections to it at most";
      if (head.channel == "positions")
        link_.out().emit(venues::upkeep_failed{text});
      else if (!link_.out().stays_to_cancel(text))
        link_.give_up(venues::give_up::unavailable, text);
    } else if (!is_answer) {
      if (event != "channel-conn-count")
        link_.complain({fault_kind::unknown_message, failure_of("the event '" + std::string{event.substr(0, 40)} + "'",
                                                                head.code.value_or(0), head.message)
                                                         .text});
    } else if (!link_.has_login()) {
      market_.on_answer(head);
    } else if (!handshake_.is_done() && (number_in(head.request) == 0 || !handshake_.is_logged_in())) {
      handshake_.on_event(head);
    } else if (event == "error" && head.code.value_or(0) != 0) {
      orders_.on_answer(frame);
    }
  }

  void ping() {
    pings_.pinged(venues::first_lane, link_.now().steady,
                  std::max<base::duration>(link_.config().query_deadline, pong_patience_min));
    link_.send(venues::first_lane, ping_frame);
  }

  [[nodiscard]] base::time_point ping_due() const {
    return *asked_ping_at_ + std::min(link_.config().heartbeat_interval, ping_interval_max);
  }

  venues::rest::ping_watch pings_{1};
  instrument_codes codes_{rest_};
  cancel_timer timer_{rest_};
  handshake handshake_{rest_, codes_, timer_};
  order_requests orders_{rest_, codes_, timer_};
  stop_requests stops_{rest_, orders_.calls()};
  account_news account_{link_, orders_, timer_};
  market_news market_{link_};
  std::optional<base::time_point> asked_ping_at_; // nothing before `open`
  base::time_point asked_time_at_{};
  bool has_told_ending_ = false;
};

} // namespace

std::unique_ptr<venues::machine> make_machine(venues::machine_config config) {
  return std::make_unique<okx_machine>(std::move(config));
}

} // namespace cafnode::okx
