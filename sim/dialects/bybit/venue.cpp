#include "sim/dialects/bybit/venue.hpp"

#include "sim/dialects/bybit/private_streams.hpp"
#include "sim/dialects/bybit/rest_api.hpp"
#include "sim/dialects/bybit/socket_api.hpp"
#include "sim/engine/funding_clock.hpp"

namespace cafnode::sim::bybit {

namespace {

constexpr std::string_view ban_page =
    "<html><head><title>403 Forbidden</title></head><body>access too frequent</body></html>";

/// Joins the parts. The end of a connection cancels nothing.
class bybit_dialect final : public dialect {
public:
  bybit_dialect(host_services& host, const exchange_options& market) : host_{host}, exchange_{host, market} {}

  void on_call(client& from, const http_call& call) override {
    if (access_.admit_address(from, false))
      rest_.on_call(from, call);
    else
      refuse_banned(from, {});
  }

  std::unique_ptr<socket_session> on_upgrade(client& from, const http_call& call) override {
    if (access_.admit_address(from, true))
      return sockets_.open(from, call);
    refuse_banned(from, {});
    return nullptr;
  }

  void on_message(client& from, std::string_view text) override { sockets_.on_message(from, text); }

  void on_oversized(client& from) override {
    if (from.ws)
      sockets_.refuse(from, "the request is too long");
    else
      from.line->refuse(413);
  }

  void on_closed(client& gone, bool /*is_stopping*/) override {
    for (const std::string& name : channels_of(gone))
      market_.unsubscribe(gone, name);
  }

  void refuse_banned(client& from, base::duration /*left*/) override {
    from.line->respond(403, ban_page, {{"Content-Type", "text/html"}});
  }

  void step(base::moment now) override {
    exchange_.core().step(now);
    publish();
  }

  void watch_sessions() override {
    dcp_.watch();
    if (funding_.is_due(base::to_unix_ms(host_.clock.now().wall), settings_of(host_).funding_every_ms))
      exchange_.settle_positions("", "Funding");
    const base::time_point now = host_.now().steady;
    if (now - scanned_ < std::chrono::milliseconds{settings_of(host_).idle_scan_ms})
      return;
    scanned_ = now;
    access_.prune();
    for (auto& [id, each] : host_.clients)
      if (each.ws && each.line->is_open() && now - session_of(each).last_active >= session_of(each).idle_max) {
        note(host_, "heartbeat_missed", each);
        each.line->finish("server");
      }
  }

  market_control* market() override { return &exchange_.core(); }

  void publish() override {
    publish_private(host_, exchange_);
    market_.publish();
  }

  std::vector<std::string> channels_of(const client& one) const override {
    return one.ws ? session_of(one).topics : std::vector<std::string>{};
  }

  void on_fault(const fault_spec& fault, bool begins) override {
    if (!begins)
      return;
    if (fault.type == fault_type::maintenance)
      access_.on_maintenance();
    const auto account = account_hit(host_, fault);
    if (!account)
      return;
    if (const auto* labels = fault.params.if_contains("labels"); fault.type == fault_type::forget_orders)
      exchange_.forget_closed(*account, labels != nullptr && *labels == true);
    if (fault.type == fault_type::funding)
      exchange_.settle_positions(*account, "Funding");
    if (const auto how = fault.text("how", ""); fault.type == fault_type::liquidate)
      exchange_.settle_positions(*account,
                                 how == "adl"          ? "AdlTrade"
                                 : how == "settlement" ? "Delivery"
                                 : how == "split"      ? "ForwardSplitSettle"
                                                       : "BustTrade",
                                 fault.number("percent", 100));
    if (fault.type == fault_type::book)
      exchange_.core().accounts().book_for_positions(*account, fault.text("word", ""),
                                                     numeric::parse(fault.text("amount", "")).value(), host_.now());
    publish_private(host_, exchange_);
  }

  std::string misplaced_text(std::string_view shape) const override {
    if (shape == "reply_to_nobody")
      return R"({"reqId":"nobody","retCode":0,"retMsg":"OK","op":"order.create",)"
             R"("data":{"orderId":"nobody","orderLinkId":""},"connId":"nobody"})";
    if (shape == "foreign_subscription")
      return R"({"topic":"kline.1.NOSUCHUSDT","type":"snapshot","ts":1,"data":[]})";
    return R"({"topic":7,"op":[],"retCode":"zero","data":"none"})";
  }

private:
  host_services& host_;
  backend exchange_;
  access_control access_{host_};
  order_gateway orders_{host_, exchange_, access_};
  public_streams market_{host_, exchange_};
  dcp dcp_{host_, exchange_};
  rest_api rest_{host_, exchange_, access_, orders_, dcp_};
  socket_api sockets_{host_, access_, orders_, market_, dcp_};
  base::time_point scanned_{};
  funding_clock funding_;
};

} // namespace

const venue& describe() {
  static const venue described{"bybit",
                               "/v5/private",
                               "",
                               usual_faults(),
                               [] { return std::make_unique<settings>(); },
                               [](host_services& host, const exchange_options& market) {
                                 return std::make_unique<bybit_dialect>(host, market);
                               }};
  return described;
}

} // namespace cafnode::sim::bybit
