#include "sim/dialects/okx/venue.hpp"

#include "sim/dialects/common/holdings.hpp"
#include "sim/dialects/okx/private_streams.hpp"
#include "sim/dialects/okx/rest_api.hpp"
#include "sim/dialects/okx/socket_api.hpp"
#include "sim/engine/funding_clock.hpp"

namespace cafnode::sim::okx {

namespace {

/// Joins the parts. The end of a connection cancels nothing.
class okx_dialect final : public dialect {
public:
  okx_dialect(host_services& host, const exchange_options& market) : host_{host}, exchange_{host, market} {}

  void on_call(client& from, const http_call& call) override { rest_.on_call(from, call); }

  std::unique_ptr<socket_session> on_upgrade(client& from, const http_call& call) override {
    return sockets_.open(from, call);
  }

  void on_message(client& from, std::string_view text) override { sockets_.on_message(from, text); }

  void on_oversized(client& from) override {
    if (from.ws)
      from.line->close(1009, "The request message exceeds the maximum frame length");
    else
      from.line->refuse(413);
  }

  void on_closed(client& gone, bool /*is_stopping*/) override {
    for (const std::string& name : channels_of(gone))
      market_.unsubscribe(gone, name);
  }

  void refuse_banned(client& from, base::duration /*left*/) override {
    from.line->respond(403, "<html><head><title>403 Forbidden</title></head></html>", {{"Content-Type", "text/html"}});
  }

  void step(base::moment now) override {
    exchange_.core().step(now);
    publish();
  }

  void watch_sessions() override {
    timers_.watch();
    if (funding_.is_due(base::to_unix_ms(host_.clock.now().wall), options_.funding_every_ms))
      exchange_.pay_funding("");
    const base::time_point now = host_.now().steady;
    for (auto& [id, each] : host_.clients)
      if (each.ws && each.line->is_open() &&
          now - session_of(each).last_sent >= std::chrono::milliseconds{options_.idle_cut_ms}) {
        note(host_, "heartbeat_missed", each);
        each.line->close(4004, "No data received in 30s.");
      }
    if (now - pruned_ < std::chrono::seconds{10})
      return;
    pruned_ = now;
    access_.prune();
  }

  market_control* market() override { return &exchange_.core(); }

  void publish() override {
    publish_private(host_, exchange_);
    market_.publish();
  }

  std::vector<std::string> channels_of(const client& one) const override {
    std::vector<std::string> names;
    if (one.ws)
      for (const auto& each : session_of(one).subscriptions)
        names.push_back(each.first);
    return names;
  }

  void on_fault(const fault_spec& fault, bool begins) override {
    if (begins && fault.type == fault_type::maintenance && fault.text("how", "") == "restart")
      for (auto& [id, each] : host_.clients)
        if (each.ws && each.line->is_open() && fault.target.hits(id, each.account()))
          announce(fault, each);
    const auto account = account_hit(host_, fault);
    if (!begins || !account)
      return;
    if (fault.type == fault_type::forget_orders)
      exchange_.forget_closed(*account);
    if (fault.type == fault_type::fire_timers)
      timers_.run_out(*account);
    if (fault.type == fault_type::funding)
      exchange_.pay_funding(*account);
    if (fault.type == fault_type::liquidate)
      exchange_.liquidate(*account, fault.text("how", ""), fault.number("percent", 100));
    if (fault.type == fault_type::book)
      exchange_.core().accounts().book_for_positions(*account, fault.text("word", ""),
                                                     numeric::parse(fault.text("amount", "")).value(), host_.now());
    publish_private(host_, exchange_);
  }

  void strike(const fault_spec& fault, client& one) override {
    if (fault.type == fault_type::announce_close)
      announce(fault, one);
  }

  std::string misplaced_text(std::string_view shape) const override {
    if (shape == "reply_to_nobody")
      return R"({"id":"nobody","op":"order","code":"0","msg":"",)"
             R"("data":[{"clOrdId":"","ordId":"1","tag":"","ts":"1","sCode":"0","sMsg":""}]})";
    if (shape == "foreign_subscription")
      return R"({"arg":{"channel":"candle1m","instId":"NOSUCH-USDT"},"data":[]})";
    return R"({"arg":7,"event":[],"code":{},"data":"none"})";
  }

private:
  void announce(const fault_spec& fault, client& one) {
    const std::int64_t span_ms = std::clamp<std::int64_t>(fault.number("ms", options_.notice_ms), 0, 1'000'000'000);
    sockets_.announce_close(one, std::chrono::milliseconds{span_ms});
  }

  /// A timer without a tag cancels every order of its account.
  [[nodiscard]] cancel_timers::rules timer_rules() {
    const auto covers = [this](const order& open, const std::string& tag) {
      if (is_trigger(open.type))
        return options_.timer_takes_stops &&
               (tag.empty() || find_algo(exchange_, open.account, open.id)->row.latest().order.tag == tag);
      const account_records& records = exchange_.state_of(open.account).records;
      return tag.empty() || records.with_id(exchange_.instruments()[open.on], open.id)->row.latest().tag == tag;
    };
    return {"tag", covers, [this] { publish_private(host_, exchange_); }, options_.timer_delay_ms,
            options_.timer_cancel_every_ms};
  }

  host_services& host_;
  const settings& options_ = settings_of(host_);
  backend exchange_;
  access_control access_{host_};
  order_gateway orders_{host_, exchange_, access_};
  public_streams market_{host_, exchange_};
  cancel_timers timers_{host_, exchange_.core(), timer_rules()};
  rest_api rest_{host_, exchange_, access_, orders_, timers_};
  socket_api sockets_{host_, exchange_, access_, orders_, market_};
  funding_clock funding_;
  base::time_point pruned_{};
};

} // namespace

const venue& describe() {
  static const venue described{
      "okx",
      "/ws/v5/private",
      "/api/v5",
      usual_faults({fault_type::announce_close, fault_type::fire_timers}),
      [] { return std::make_unique<settings>(); },
      [](host_services& host, const exchange_options& market) { return std::make_unique<okx_dialect>(host, market); }};
  return described;
}

} // namespace cafnode::sim::okx
