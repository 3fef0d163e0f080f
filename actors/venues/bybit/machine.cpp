#include "actors/venues/bybit/account_news.hpp"
#include "actors/venues/bybit/handshake.hpp"
#include "actors/venues/bybit/market_news.hpp"
#include "actors/venues/bybit/order_requests.hpp"
#include "actors/venues/bybit/queries.hpp"
#include "actors/venues/bybit/venue.hpp"
#include "actors/venues/rest/ping_watch.hpp"
#include "actors/venues/rest/query_machine.hpp"
#include "runtime/base/invariant.hpp"

#include <algorithm>

namespace cafnode::bybit {

namespace {

constexpr std::chrono::seconds ping_interval_max{20}; // as Bybit advises
constexpr std::chrono::seconds pong_patience_min{5};

std::vector<venues::lane_spec> lanes_of(const connection& link) {
  if (!link.has_login())
    return {{.name = "public", .path = "/v5/public/" + std::string{word_of(link.category())}}};
  std::vector<venues::lane_spec> all{{.name = "private", .path = "/v5/private"}};
  if (link.has_trade_lane())
    all.push_back({.name = "trade", .path = "/v5/trade", .is_optional = true});
  return all;
}

/// Hands each call and each frame to the part whose work it is, and keeps the lanes alive.
class bybit_machine final : public venues::rest::query_machine<connection, rest_client, queries> {
public:
  using request_id = venues::request_id;

  explicit bybit_machine(venues::machine_config config) : query_machine{std::move(config)}, lanes_{lanes_of(link_)} {}

  [[nodiscard]] std::vector<venues::lane_spec> lanes() const override { return lanes_; }

  void lane_missing(venues::lane) override { link_.do_without_trade_lane(); }

  void open(base::moment now, venues::outbox& out) override {
    CAFNODE_INVARIANT(!asked_ping_at_, "a machine was opened twice");
    link_.enter(now, out);
    asked_ping_at_ = now.steady;
    if (lanes_.size() > trade_lane && !link_.has_trade_lane())
      out.emit(venues::upkeep_failed{"this host has no socket /v5/trade, so orders go by REST; if that is as it should "
                                     "be, set orders.by_rest: true"});
    if (link_.has_login())
      return handshake_.start();
    out.emit(venues::stage_reached{venues::stage::authenticating});
    out.emit(venues::stage_reached{venues::stage::subscribing});
    topics_.want(link_.config().channels);
  }

  void answered(const venues::http_answer& answer, base::moment now, venues::outbox& out) override {
    if (!enter(now, out))
      return;
    const venues::rest::scratch_use use;
    rest_.answered(answer);
  }

  void receive(venues::lane from, std::string_view text, base::moment now, venues::outbox& out) override {
    if (!enter(now, out) || from >= lanes_.size())
      return;
    const venues::rest::scratch_use use;
    static thread_local decoded_frame frame;
    if (const auto fault = decode_frame(use.memory.in, text, frame)) {
      link_.complain(*fault);
      if (!topics_.gives_up(frame.head.topic, *fault))
        lose_market_news(link_, topics_, frame.head.topic);
      return;
    }
    if (frame.head.kind == topic_kind::none)
      on_answer(from, frame.head);
    else if (link_.trades())
      tell_account_news(link_, frame);
    else
      tell_market_news(link_, topics_, frame);
    link_.tell_notes(use.memory.in);
  }

  [[nodiscard]] std::optional<base::time_point> next_due() const override {
    if (!asked_ping_at_ || link_.is_over())
      return std::nullopt;
    if (orders_.has_batches())
      return link_.now().steady;
    const auto due = sooner(ping_due(), pings_.next_due());
    if (!link_.has_login())
      return sooner(due, sooner(rest_.next_due(), topics_.next_due()));
    return sooner(sooner(due, handshake_.next_due()),
                  sooner(sooner(rest_.next_due(), queries_.next_due()), orders_.next_due()));
  }

  void tick(base::moment now, venues::outbox& out) override {
    if (!enter(now, out))
      return;
    if (const auto silent = pings_.silent_lane(now.steady))
      return link_.give_up(venues::give_up::unavailable, "the " + lanes_[*silent].name + " lane does not answer pings");
    handshake_.tick();
    topics_.tick();
    rest_.tick();
    queries_.tick();
    orders_.send_batches();
    if (orders_.tick())
      ping(trade_lane); // is it the answer that was lost, or the lane?
    if (link_.is_over() || now.steady < ping_due())
      return;
    asked_ping_at_ = now.steady;
    out.emit(venues::test_requested{});
  }

  void change(const venues::live_settings& settings, base::moment now, venues::outbox& out) override {
    if (!enter(now, out))
      return;
    link_.set_deadlines(settings);
    orders_.take_deadlines();
    if (!link_.has_login())
      topics_.want(settings.channels);
    else if (!settings.channels.empty())
      out.emit(venues::subscription_missing{settings.channels});
  }

  void answer_heartbeat(base::moment now, venues::outbox& out) override {
    if (enter(now, out))
      for (std::size_t i = 0; i < lanes_.size(); ++i)
        ping(static_cast<venues::lane>(i));
  }

  request_id place(const venues::order_request& order, base::moment now, venues::outbox& out) override {
    return may_trade(now, out) ? orders_.place(order) : 0;
  }

  request_id edit(const venues::edit_request& change, base::moment now, venues::outbox& out) override {
    return may_trade(now, out) ? orders_.amend(change) : 0;
  }

  request_id cancel_order(const venues::order_ref& order, base::moment now, venues::outbox& out) override {
    return may_trade(now, out) ? orders_.cancel(order) : 0;
  }

  void log_out(base::moment, venues::outbox&) override {}

  [[nodiscard]] bool has_logout() const noexcept override { return false; }

  void abandon(base::moment now, venues::outbox& out) override {
    link_.enter(now, out);
    link_.end();
    orders_.abandon();
    queries_.abandon();
  }

  [[nodiscard]] venues::credits setup_cost() const override { return {.other = handshake_.requests() * query_credits}; }

  [[nodiscard]] std::string why_no_orders(base::time_point) const override { return handshake_.why_no_orders(); }

  [[nodiscard]] venues::traffic traffic() const noexcept override { return queries_.traffic_with(orders_.traffic()); }

  [[nodiscard]] std::size_t pending() const noexcept override { return orders_.pending() + queries_.pending(); }

  [[nodiscard]] venues::ticker_query ticker_of(std::string_view instrument) const override {
    auto params = R"({"category":")" + std::string{word_of(link_.category())};
    params.append(R"(","symbol":")").append(instrument).append("\"}");
    return {"/v5/market/tickers", std::move(params), {"/list/0/markPrice", "/list/0/ask1Price", "/list/0/lastPrice"}};
  }

private:
  [[nodiscard]] bool takes_requests() const noexcept override {
    return handshake_.is_logged_in() || topics_.is_resumed();
  }

  /// False before `open` and after the end.
  bool enter(base::moment now, venues::outbox& out) {
    link_.enter(now, out);
    return asked_ping_at_ && !link_.is_over();
  }

  bool may_trade(base::moment now, venues::outbox& out) { return may_query(now, out) && link_.trades(); }

  void on_answer(venues::lane from, const frame_head& head) {
    if (head.is_pong()) {
      if (const auto took = pings_.ponged(from, link_.now().steady))
        link_.out().emit(
            venues::heartbeat_acknowledged{*took, link_.has_trade_lane() && from != trade_lane, from != private_lane});
    } else if (head.op == "auth") {
      handshake_.on_login(from, head);
    } else if (from == trade_lane) {
      orders_.on_answer(head);
    } else if (head.op == "subscribe" || head.op == "unsubscribe") {
      link_.has_login() ? handshake_.on_subscribed(head) : topics_.on_answer(head);
    } else {
      link_.complain({fault_kind::unknown_message, "a frame with the op '" + std::string{head.op.substr(0, 40)} +
                                                       "': " + std::string{head.message.substr(0, 100)}});
    }
  }

  void ping(venues::lane on) {
    if (on == trade_lane && !link_.has_trade_lane())
      return;
    pings_.pinged(on, link_.now().steady, std::max<base::duration>(link_.config().query_deadline, pong_patience_min));
    link_.send(on, ping_frame);
  }

  /// With DCP, pings are what keeps the orders alive.
  [[nodiscard]] base::time_point ping_due() const {
    const base::duration window = handshake_.dcp_window();
    const base::duration interval = std::min(link_.config().heartbeat_interval, ping_interval_max);
    return *asked_ping_at_ + (window.count() == 0 ? interval : std::min(interval, window / 3));
  }

  std::vector<venues::lane_spec> lanes_;
  venues::rest::ping_watch pings_{lanes_.size()};
  handshake handshake_{rest_};
  order_requests orders_{rest_};
  subscriptions topics_{link_};
  std::optional<base::time_point> asked_ping_at_; // nothing before `open`
};

} // namespace

std::unique_ptr<venues::machine> make_machine(venues::machine_config config) {
  return std::make_unique<bybit_machine>(std::move(config));
}

} // namespace cafnode::bybit
