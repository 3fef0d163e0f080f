#include "sim/dialects/binance/venue.hpp"

#include "sim/dialects/binance/errors.hpp"
#include "sim/dialects/binance/order_socket.hpp"
#include "sim/dialects/binance/rest_api.hpp"
#include "sim/dialects/binance/stream_socket.hpp"
#include "sim/dialects/common/holdings.hpp"
#include "sim/engine/funding_clock.hpp"

namespace cafnode::sim::binance {

namespace {

/// Joins the parts. The end of a connection cancels nothing.
class binance_dialect final : public dialect {
public:
  binance_dialect(host_services& host, const exchange_options& market) : host_{host}, exchange_{host, market} {}

  void on_call(client& from, const http_call& call) override { serve_rest(calls_, from, call); }

  std::unique_ptr<socket_session> on_upgrade(client& from, const http_call& call) override {
    std::unique_ptr<session> made = call.path == "/ws-fapi/v1" ? orders_.open(from, call) : streams_.open(from, call);
    if (made)
      made->pinged = host_.now().steady;
    return made;
  }

  void on_message(client& from, std::string_view text) override {
    if (session_of(from).kind == socket_kind::orders)
      orders_.on_message(from, text);
    else
      streams_.on_message(from, text);
  }

  void on_oversized(client& from) override {
    if (from.ws)
      from.line->close(1009, "Payload too long");
    else
      from.line->refuse(413);
  }

  void on_closed(client& gone, bool /*is_stopping*/) override { streams_.on_closed(gone); }

  void refuse_banned(client& from, base::duration /*left*/) override { respond(from, limits_.ban_reply(from)); }

  void step(base::moment now) override {
    exchange_.core().step(now);
    countdowns_.watch();
    publish();
  }

  void watch_sessions() override {
    users_.watch();
    limits_.prune();
    streams_.prune();
    if (funding_.is_due(base::to_unix_ms(host_.clock.now().wall), options_.funding_every_ms))
      exchange_.pay_funding("");
    for (auto& [id, each] : host_.clients)
      if (each.ws && each.line->is_open())
        watch_socket(each);
  }

  market_control* market() override { return &exchange_.core(); }

  void publish() override {
    users_.publish();
    market_.publish();
  }

  std::vector<std::string> channels_of(const client& one) const override {
    return one.ws ? shown_streams(session_of(one).streams) : std::vector<std::string>{};
  }

  void on_fault(const fault_spec& fault, bool begins) override {
    const auto account = account_hit(host_, fault);
    if (!begins || !account)
      return;
    if (fault.type == fault_type::expire_tokens)
      users_.expire(*account);
    if (fault.type == fault_type::fire_timers)
      countdowns_.run_out(*account);
    if (fault.type == fault_type::forget_orders)
      exchange_.forget_closed(*account);
    if (fault.type == fault_type::funding)
      exchange_.pay_funding(*account);
    if (fault.type == fault_type::liquidate)
      exchange_.liquidate(*account, fault.text("how", ""), fault.number("percent", 100));
    if (fault.type == fault_type::book)
      exchange_.core().accounts().book_for_positions(*account, fault.text("word", ""),
                                                     numeric::parse(fault.text("amount", "")).value(), host_.now());
    users_.publish();
  }

  std::string misplaced_text(std::string_view shape) const override {
    if (shape == "reply_to_nobody")
      return R"({"id":999999999999,"status":200,"result":{}})";
    if (shape == "foreign_subscription")
      return R"({"stream":"nosuchusdt@kline_1m","data":{"e":"kline","E":1,"s":"NOSUCHUSDT","k":{}}})";
    return R"({"id":[],"status":"fine","e":7,"stream":7,"data":"none"})";
  }

  void on_key_revoked(std::string_view client_id) override {
    for (auto& [id, each] : host_.clients)
      if (each.ws && each.ws->client_id == client_id)
        orders_.refuse(each, error_of(-2015));
  }

private:
  void watch_socket(client& one) {
    session& state = session_of(one);
    const base::time_point now = host_.now().steady;
    if (now - one.opened >= std::chrono::milliseconds{options_.socket_life_ms})
      return one.line->close(1001, "");
    const bool awaits = one.line->awaits_pong();
    if (now - state.pinged < std::chrono::milliseconds{awaits ? options_.pong_limit_ms : options_.ping_every_ms})
      return;
    if (awaits) {
      note(host_, "heartbeat_missed", one);
      return one.line->close(1008, "Pong timeout");
    }
    for (const fault_type silent : {fault_type::mute, fault_type::stop_heartbeats})
      if (host_.faults.look(silent, one.line->id(), one.account()) != nullptr)
        return;
    state.pinged = now;
    one.line->ping();
  }

  host_services& host_;
  const settings& options_ = settings_of(host_);
  backend exchange_;
  request_limits limits_{host_};
  user_streams users_{host_, exchange_};
  market_streams market_{host_, exchange_};
  cancel_timers countdowns_{host_,
                            exchange_.core(),
                            {"instrument",
                             [this](const order& open, const std::string& symbol) {
                               return exchange_.symbols()[open.on].symbol == symbol &&
                                      (!is_trigger(open.type) || options_.countdown_takes_stops);
                             },
                             [this] { users_.publish(); }, options_.countdown_delay_ms,
                             options_.countdown_cancel_every_ms}};
  dispatcher calls_{host_, exchange_, limits_, users_, countdowns_};
  order_socket orders_{host_, limits_, calls_};
  stream_socket streams_{host_, market_, users_};
  funding_clock funding_;
};

} // namespace

const venue& describe() {
  static const venue described{
      "binance",
      "/ws-fapi/v1",
      "",
      usual_faults({fault_type::expire_tokens, fault_type::fire_timers, fault_type::stop_heartbeats}),
      [] { return std::make_unique<settings>(); },
      [](host_services& host, const exchange_options& market) {
        return std::make_unique<binance_dialect>(host, market);
      }};
  return described;
}

} // namespace cafnode::sim::binance
