#include "sim/dialects/deribit/venue.hpp"

#include "sim/dialects/deribit/make_exchange.hpp"
#include "sim/dialects/deribit/request_handler.hpp"
#include "sim/engine/funding_clock.hpp"

#include <algorithm>
#include <utility>

namespace cafnode::sim {

namespace {

class deribit_dialect final : public dialect {
public:
  deribit_dialect(host_services& host, exchange& market, std::unique_ptr<exchange> owned)
      : owned_{std::move(owned)},
        host_{host},
        core_{host, market},
        feeds_{core_},
        sessions_{core_},
        requests_{core_, sessions_, feeds_} {}

  void on_call(client& from, const http_call& call) override { requests_.on_call(from, call); }

  void on_message(client& from, std::string_view text) override { requests_.on_message(from, text); }

  void on_oversized(client& from) override { requests_.on_oversized(from); }

  void watch_sessions() override {
    sessions_.tick();
    if (core_.inside != nullptr &&
        funding_.is_due(base::to_unix_ms(host_.clock.now().wall), core_.options.funding_every_ms))
      core_.inside->pay_funding("", host_.now());
  }

  [[nodiscard]] market_control* market() override { return core_.inside; }

  void publish() override { feeds_.pump(); }

  void on_key_revoked(std::string_view client_id) override { core_.accounts.revoke_tokens_of(client_id); }

  [[nodiscard]] std::size_t tokens() const override { return core_.accounts.tokens(); }

  [[nodiscard]] std::unique_ptr<socket_session> on_upgrade(client& from, const http_call& call) override {
    if (call.path != "/ws/api/v2" && call.path != "/ws/api/v2/") {
      from.line->respond(404, R"({"error":"the WebSocket is at /ws/api/v2"})");
      return nullptr;
    }
    using ms = std::chrono::milliseconds;
    const settings& chosen = core_.options;
    const beat_rules rules{ms{chosen.hb_granularity_ms}, ms{chosen.hb_grace_ms}, ms{chosen.idle_close_no_heartbeat_ms},
                           chosen.hb_answer == "any_request"};
    return std::make_unique<session>(session_clock{rules, host_.now().steady});
  }

  void on_closed(client& gone, bool is_stopping) override {
    feeds_.forget(gone.line->id());
    if (!is_stopping)
      sessions_.after_close(gone);
    core_.accounts.forget_connection(gone.line->id());
  }

  void step(base::moment now) override {
    core_.market.step(now);
    feeds_.pump();
  }

  [[nodiscard]] std::vector<std::string> channels_of(const client& one) const override {
    std::vector<std::string> channels;
    for (const auto& heard : core_.subscriptions.channels_of(one.line->id()))
      channels.push_back(heard.first);
    return channels;
  }

  void on_fault(const fault_spec& fault, bool begins) override {
    if (fault.type == fault_type::expire_tokens && fault.target.connection == 0)
      core_.accounts.expire_account(fault.target.account, host_.now().steady);
    if ((fault.type == fault_type::liquidate || fault.type == fault_type::funding || fault.type == fault_type::book) &&
        begins)
      settle(fault);
    if (fault.type == fault_type::maintenance) {
      feeds_.publish({"platform_state", "", json_text(boost::json::object{{"maintenance", begins}})});
      feeds_.pump();
    }
  }

  void strike(const fault_spec& fault, client& one) override {
    if (fault.type == fault_type::test_request_storm)
      storm(fault, one);
    if (fault.type == fault_type::expire_tokens && fault.target.connection != 0)
      core_.accounts.expire_account(one.account(), host_.now().steady);
  }

  [[nodiscard]] std::string misplaced_text(std::string_view shape) const override {
    if (shape == "wrong_shape")
      return R"({"jsonrpc":"2.0","method":"subscription","params":[1,2,{"channel":7}]})";
    if (shape == "reply_to_nobody")
      return R"({"jsonrpc":"2.0","id":987654321987,"result":{"order":{"order_id":"1"},"trades":[]}})";
    return write_notification("ticker.NOT-SUBSCRIBED.100ms", "{}", "");
  }

private:
  void settle(const fault_spec& fault) {
    const client* one = host_.find(fault.target.connection);
    const std::string account{one != nullptr ? one->account() : std::string_view{fault.target.account}};
    if (core_.inside == nullptr || (fault.target.connection != 0 && account.empty()))
      return;
    const auto how = fault.text("how", "");
    if (fault.type == fault_type::funding)
      core_.inside->pay_funding(account, host_.now());
    else if (fault.type == fault_type::book)
      core_.inside->book_for_positions(account, fault.text("word", ""),
                                       numeric::parse(fault.text("amount", "")).value(), host_.now());
    else
      core_.inside->liquidate(account, host_.now(), fault.number("percent", 100), how == "lsp" ? "lsp_transfer" : "");
    feeds_.pump();
  }

  void storm(const fault_spec& spec, client& one) {
    static const frame_text frame = make_frame(write_heartbeat("test_request"));
    const std::int64_t count = std::clamp<std::int64_t>(spec.count == 0 ? 20 : spec.count, 1, 10'000);
    const std::chrono::milliseconds apart{std::clamp<std::int64_t>(spec.number("every_ms", 0), 0, 60'000)};
    for (std::int64_t number = 0; number < count; ++number)
      host_.after(apart * number, [&host = host_, id = one.line->id()] {
        client* to = host.find(id);
        if (to == nullptr || !to->ws)
          return;
        ++to->ws->beats.asked;
        rpc_session_of(*to).beat.asked_at(host.now().steady);
        note(host, "heartbeat_asked", *to, {{"storm", true}});
        deliver(host, *to, frame);
      });
  }

  std::unique_ptr<exchange> owned_;
  host_services& host_;
  front_core core_;
  feed_publisher feeds_;
  session_handler sessions_;
  request_handler requests_;
  funding_clock funding_;
};

std::unique_ptr<dialect> make_deribit(host_services& host, exchange_options options) {
  const auto& given = dynamic_cast<const settings&>(host.options);
  options.stops_max = static_cast<std::size_t>(given.stops_max);
  options.chain_options = static_cast<std::size_t>(given.extra_instruments);
  options.chain_days = given.chain_days;
  options.chain_tick_ms = given.chain_tick_ms;
  auto owned = make_exchange(std::move(options), host.audit, host.clock.now());
  exchange& market = *owned;
  return std::make_unique<deribit_dialect>(host, market, std::move(owned));
}

} // namespace

const venue& describe_deribit() {
  using enum fault_type;
  static const venue deribit{.name = "deribit",
                             .socket_path = "/ws/api/v2",
                             .http_path = "/api/v2",
                             .faults = {close,
                                        garble,
                                        test_request_storm,
                                        expire_tokens,
                                        mute,
                                        freeze,
                                        delay,
                                        drop_acks,
                                        duplicate_replies,
                                        delay_events,
                                        duplicate_events,
                                        reorder_events,
                                        lose_events,
                                        refuse_auth,
                                        refuse_upgrade,
                                        ignore_upgrade,
                                        rate_limit,
                                        reject_next,
                                        late_cod,
                                        no_cod,
                                        query_lag,
                                        late_instruments,
                                        maintenance,
                                        settlement,
                                        gap,
                                        mute_channel,
                                        lag_channel,
                                        cross_book,
                                        bad_mark,
                                        ignore_test,
                                        execute_late,
                                        stop_heartbeats,
                                        clock_offset,
                                        funding,
                                        liquidate,
                                        fault_type::book},
                             .make_settings = [] { return std::make_unique<settings>(); },
                             .make_dialect = make_deribit,
                             .logs_requests = false};
  return deribit;
}

dialect_factory deribit_over(exchange& market) {
  return [&market](host_services& host, const exchange_options&) {
    return std::make_unique<deribit_dialect>(host, market, nullptr);
  };
}

} // namespace cafnode::sim
