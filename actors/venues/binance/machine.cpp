#include "actors/venues/binance/account_news.hpp"
#include "actors/venues/binance/handshake.hpp"
#include "actors/venues/binance/market_feeds.hpp"
#include "actors/venues/binance/order_requests.hpp"
#include "actors/venues/binance/probes.hpp"
#include "actors/venues/binance/queries.hpp"
#include "actors/venues/binance/venue.hpp"
#include "actors/venues/rest/query_machine.hpp"
#include "runtime/base/invariant.hpp"
#include "runtime/base/rng.hpp"

namespace cafnode::binance {

namespace {

std::vector<venues::lane_spec> lanes_of(const connection& link) {
  if (!link.has_login())
    return {{.name = "public", .path = "/public/stream"}, {.name = "market", .path = "/market/stream"}};
  std::vector<venues::lane_spec> all{{.name = "trade", .path = "/ws-fapi/v1"}};
  if (link.trades())
    all.push_back({.name = "private", .later = true});
  return all;
}

/// Binance ends each socket after 24 hours. Each connection renews at a random time between 80 % and 90 % of
/// `renew_after`, so that connections which began together do not renew together.
base::duration lifetime_of(const venues::machine_config& config) {
  const auto whole = config.own.binance.renew_after;
  const auto drawn = base::rng{config.nonce_seed}.next() % static_cast<std::uint64_t>(whole.count() / 10 + 1);
  return whole - whole / 10 - std::chrono::milliseconds{static_cast<std::int64_t>(drawn)};
}

/// Hands each call and each frame to the part whose work it is.
class binance_machine final : public venues::rest::query_machine<connection, rest_client, queries> {
public:
  using request_id = venues::request_id;

  explicit binance_machine(venues::machine_config config) : query_machine{std::move(config)}, lanes_{lanes_of(link_)} {}

  [[nodiscard]] std::vector<venues::lane_spec> lanes() const override { return lanes_; }

  void open(base::moment now, venues::outbox& out) override {
    CAFNODE_INVARIANT(!is_open_, "a machine was opened twice");
    is_open_ = true;
    link_.enter(now, out);
    probes_.start();
    opened_at_ = now.steady;
    ends_at_ = now.steady + lifetime_of(link_.config());
    if (link_.has_login())
      return handshake_.start();
    out.emit(venues::stage_reached{venues::stage::authenticating});
    out.emit(venues::stage_reached{venues::stage::subscribing});
    feeds_.want(link_.config().channels);
  }

  void lane_opened(venues::lane, base::moment now, venues::outbox& out) override {
    if (enter(now, out) && link_.trades())
      handshake_.on_stream_open();
  }

  void lane_missing(venues::lane) override { handshake_.on_stream_missing(); }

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
    auto& in = use.memory.in;
    if (link_.has_login() && from == trade_lane)
      return on_trade_frame(text, in);
    if (const auto id = link_.has_login() ? news_.receive(text, in) : feeds_.receive(from, text, in); id != 0)
      probes_.on_answer(from, id);
  }

  [[nodiscard]] std::optional<base::time_point> next_due() const override {
    if (!is_open_ || link_.is_over())
      return std::nullopt;
    const auto due = sooner(sooner(probes_.next_due(), ends_at_), sooner(rest_.next_due(), queries_.lists_due()));
    if (!link_.has_login())
      return sooner(due, feeds_.next_due());
    return sooner(sooner(due, handshake_.next_due()), sooner(key_.next_due(), orders_.next_due()));
  }

  void tick(base::moment now, venues::outbox& out) override {
    if (!enter(now, out))
      return;
    if (const auto silent = probes_.tick())
      return link_.give_up(venues::give_up::unavailable, "the " + lanes_[*silent].name + " lane gives no sign of life");
    handshake_.tick();
    key_.tick();
    feeds_.tick();
    rest_.tick();
    if (!link_.is_over())
      queries_.retry_lists();
    if (orders_.tick())
      probes_.ask_trade_lane();
    if (link_.is_over() || !ends_at_ || now.steady < *ends_at_)
      return;
    ends_at_.reset();
    const auto left = opened_at_ + link_.config().own.binance.renew_after - now.steady;
    out.emit(
        venues::connection_ending{"Binance ends a socket after 24 hours, and this one is near binance.renew_after",
                                  std::chrono::floor<std::chrono::milliseconds>(std::max<base::duration>(left, {}))});
  }

  void change(const venues::live_settings& settings, base::moment now, venues::outbox& out) override {
    if (!enter(now, out))
      return;
    link_.set_deadlines(settings);
    orders_.take_deadlines();
    if (!link_.has_login())
      feeds_.want(settings.channels);
    else if (!settings.channels.empty())
      out.emit(venues::subscription_missing{settings.channels});
  }

  void answer_heartbeat(base::moment now, venues::outbox& out) override {
    if (enter(now, out))
      probes_.ask_all(!link_.has_login() || handshake_.has_stream());
  }

  void probe_orders(base::moment now, venues::outbox& out) override {
    if (enter(now, out) && link_.has_login() && handshake_.has_stream())
      probes_.ask_for_orders();
  }

  request_id place(const venues::order_request& order, base::moment now, venues::outbox& out) override {
    return may_trade(now, out) ? orders_.place(order) : 0;
  }

  request_id edit(const venues::edit_request& change, base::moment now, venues::outbox& out) override {
    return may_trade(now, out) ? orders_.modify(change) : 0;
  }

  request_id cancel_order(const venues::order_ref& order, base::moment now, venues::outbox& out) override {
    return may_trade(now, out) ? orders_.cancel(order) : 0;
  }

  void expect_orders_in(std::string_view instrument) override { link_.symbols().listing().use(instrument); }

  void expect_stops_in(std::string_view instrument) override { queries_.expect_stops_in(instrument); }

  request_id list_order_fills(const venues::order_ref& order, bool is_old, base::moment now,
                              venues::outbox& out) override {
    return may_query(now, out) ? queries_.fills_of(order, is_old) : 0;
  }

  [[nodiscard]] std::string why_no_orders(base::time_point now) const override {
    auto missing = handshake_.why_no_orders();
    return missing.empty() ? orders_.why_no_orders(now) : missing;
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

  [[nodiscard]] venues::traffic traffic() const noexcept override { return queries_.traffic_with(orders_.traffic()); }

  [[nodiscard]] std::size_t pending() const noexcept override { return orders_.pending() + queries_.pending(); }

private:
  [[nodiscard]] bool takes_requests() const noexcept override {
    return handshake_.is_logged_in() || feeds_.is_resumed();
  }

  /// False before `open` and after the end.
  bool enter(base::moment now, venues::outbox& out) {
    link_.enter(now, out);
    return is_open_ && !link_.is_over();
  }

  bool may_trade(base::moment now, venues::outbox& out) { return may_query(now, out) && link_.trades(); }

  void on_trade_frame(std::string_view text, reader& in) {
    answer_frame answer;
    if (!in.start(text) || !read_answer(in, answer))
      return link_.complain(fault_of(in));
    probes_.heard_weight(answer.weight);
    if (answer.id < first_probe_id) {
      orders_.on_answer(answer, in);
      if (answer.error.code == code_outside_window) // REST may be down, and a probe's answer tells the time too.
        probes_.ask_trade_lane();
    } else if (const auto asked = probes_.on_answer(trade_lane, answer.id); asked && answer.result != nullptr) {
      in.go_to(answer.result);
      link_.heard_time(read_server_time(in), *asked);
      orders_.heard_weight(answer.weight, *asked);
    }
    link_.tell_notes(in);
    if (answer.has_error)
      on_error(answer);
  }

  /// What an error means for the connection. A socket that has spent its weight can send nothing, not even a cancel,
  /// without earning a ban: so the whole address waits.
  void on_error(const answer_frame& answer) {
    const auto& error = answer.error;
    const auto failure = failure_of("the trade lane", error);
    if (error.status == status_banned || error.is_warning())
      link_.give_up(venues::give_up::banned, failure.text, error.wait_from(link_.exchange_ms()));
    else if (error.code == code_hedge_mode)
      link_.refuse_hedge_mode();
    else if (error.status == status_region || (answer.id == 0 && failure.disposition == venues::disposition::fatal))
      link_.give_up(venues::give_up::refused, failure.text);
  }

  std::vector<venues::lane_spec> lanes_;
  probes probes_{link_};
  listen_key key_{rest_};
  handshake handshake_{rest_, key_};
  order_requests orders_{rest_};
  account_news news_{link_, key_};
  market_feeds feeds_{rest_};
  base::time_point opened_at_{};
  std::optional<base::time_point> ends_at_; // when to tell the end
  bool is_open_ = false;
};

} // namespace

std::unique_ptr<venues::machine> make_machine(venues::machine_config config) {
  return std::make_unique<binance_machine>(std::move(config));
}

} // namespace cafnode::binance
