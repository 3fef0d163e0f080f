#include "gateway/market/exchange_source.hpp"

#include "actors/session/from_config.hpp"
#include "runtime/net/tls_source.hpp"

#include <fmt/format.h>

namespace cafnode::gateway {

namespace {

using namespace std::chrono_literals;
using venues::refusal_reason;

constexpr auto idle_max = 60s;
constexpr auto read_wait_max = 4s; // for the connection, or for credits
constexpr auto refused_pause = 60s;
constexpr auto subscribe_gap = 100ms; // what is wanted meanwhile goes into one call
constexpr base::backoff_config dial_pauses{100ms, 5s, 50};

std::shared_ptr<net::tls_source> trust_of(const conf::exchange_config& exchange) {
  return exchange.url.tls ? std::make_shared<net::tls_source>(net::tls_client_options{exchange.url.ca_file, true})
                          : nullptr;
}

book_levels levels_of(const venues::book_changed& change) {
  book_levels levels;
  for (auto [from, to] : {std::pair{change.bids, &levels.bids}, std::pair{change.asks, &levels.asks}}) {
    to->reserve(from.size());
    for (const auto& each : from)
      to->push_back({each.price, each.change == venues::level_change::removed ? decimal{} : each.amount});
  }
  return levels;
}

} // namespace

exchange_source::exchange_source(const event_loop& loop, source_spec spec, topic_table& topics,
                                 std::function<void(const topic*)> on_news)
    : loop_{loop},
      spec_{std::move(spec)},
      topics_{topics},
      on_news_{std::move(on_news)},
      spending_{spec_.budget},
      chance_{static_cast<std::uint64_t>(loop.now().time_since_epoch().count())},
      pauses_{dial_pauses} {
  trust_ = trust_of(*spec_.exchange);
}

exchange_source::~exchange_source() {
  spending_.ended(loop_.now());
}

bool exchange_source::is_failing(base::duration patience) const {
  return !is_live_ && down_since_ != base::time_point{} && (!trouble_.empty() || loop_.now() - down_since_ >= patience);
}

// -- the connection ---------------------------------------------------------------------------------------------------

void exchange_source::follow(const std::shared_ptr<const conf::exchange_config>& exchange,
                             const conf::auth_config& auth) {
  const auto address = [](const conf::endpoint_config& url) {
    return std::tie(url.host, url.port, url.path, url.tls, url.ca_file);
  };
  const bool has_login = spec_.auth.method != conf::auth_method::none;
  const bool is_same = address(exchange->url) == address(spec_.exchange->url) && (!has_login || auth == spec_.auth);
  spec_.exchange = exchange;
  if (is_same)
    return;
  if (has_login)
    spec_.auth = auth;
  trust_ = trust_of(*exchange);
  if (link_)
    fail("its configuration has changed", {});
  dial_from_ = {};
}

void exchange_source::tick() {
  const auto now = loop_.now();
  const bool is_needed = topics_.size() != 0 || !waiting_.empty() || !asked_.empty();
  if (is_needed)
    needed_at_ = now;
  if (is_needed && !is_live_ && down_since_ == base::time_point{})
    down_since_ = now;
  if (is_broken_ || (link_ && now - needed_at_ > idle_max))
    hang_up();
  if (!link_ && !is_needed) {
    down_since_ = {};
    trouble_.clear();
    lacks_credits_ = false;
  }
  if (!link_ && is_needed && now >= dial_from_)
    dial();
  if (is_open_) {
    if (const auto due = machine_->next_due(); due && *due <= now)
      machine_->tick(loop_.clock->now(), *this);
    watch_silence();
  }
  settle();
}

void exchange_source::dial() {
  const auto& exchange = *spec_.exchange;
  venues::machine_config config;
  config.auth = spec_.auth.method == conf::auth_method::none               ? venues::auth_method::none
                : spec_.auth.method == conf::auth_method::client_signature ? venues::auth_method::client_signature
                                                                           : venues::auth_method::client_credentials;
  config.heartbeat_interval = std::chrono::duration_cast<std::chrono::seconds>(exchange.heartbeat.interval);
  config.cancel_on_disconnect = exchange.cancel_on_disconnect; // as the connections with orders, whose key it has
  config.query_deadline = 10s;
  config.nonce_seed = chance_.next();
  config.own.deribit.scope = exchange.deribit.scope;
  config.follows_orders = false;
  auto ready = session::with_login(std::move(config), spec_.auth);
  if (!ready)
    return fail(ready.fault(), refused_pause);
  machine_ = session::venue_of(exchange).make(std::move(ready).value());
  if (const auto cost = machine_->setup_cost().other; cost != 0 && !spending_.can_spare(cost, loop_.now())) {
    lacks_credits_ = true;
    return;
  }
  lacks_credits_ = false;
  auto options = session::dial_options_of(exchange, machine_->lanes().front());
  options.tls_from = trust_;
  const auto& limits = exchange.limits;
  link_ = loop_.make_link(std::move(options),
                          {std::max(limits.frame_bytes_max, limits.instruments_bytes_max), limits.send_queue_bytes_max},
                          *this);
  link_->open();
}

void exchange_source::fail(std::string why, base::duration pause) {
  if (std::exchange(is_broken_, true))
    return;
  trouble_ = std::move(why);
  dial_from_ = loop_.now() + std::max<base::duration>(pause, pauses_.next(chance_));
  if (std::exchange(is_live_, false))
    topics_.set_stale("the connection to the exchange is lost: " + trouble_, loop_.now());
}

void exchange_source::hang_up() {
  if (is_open_)
    machine_->abandon(loop_.clock->now(), *this);
  link_.reset();
  machine_.reset();
  spending_.ended(loop_.now());
  subscribed_.reset();
  is_open_ = is_live_ = is_broken_ = owes_heartbeat_ = false;
}

void exchange_source::watch_silence() {
  const auto now = loop_.now();
  if (const auto heard = link_->bytes_received(); std::exchange(heard_, heard) != heard) {
    heard_at_ = now;
    has_probed_ = false;
  } else if (!has_probed_ && now - heard_at_ >= spec_.probe_after) {
    has_probed_ = owes_heartbeat_ = true;
    heard_at_ = now; // this thread may have been the one that stood still
  } else if (has_probed_ && now - heard_at_ >= 2 * spec_.probe_after) {
    fail("it has fallen silent", {});
  }
}

void exchange_source::on_link_open() {
  is_open_ = true;
  has_probed_ = false;
  heard_at_ = loop_.now();
  machine_->open(loop_.clock->now(), *this);
  link_->read_next();
}

void exchange_source::on_link_frame() {
  if (is_broken_)
    return;
  machine_->receive(link_->frame(), loop_.clock->now(), *this);
  if (trades_)
    publish({topic_kind::trades, trades_instrument_}, *std::exchange(trades_, std::nullopt));
  on_news_(std::exchange(changed_, nullptr));
  settle();
  link_->read_next();
}

void exchange_source::on_link_closed(const net::close_info& info) {
  fail(fmt::format("{}: {}", net::to_string(info.cause), info.reason.empty() ? info.detail : info.reason),
       info.retry_after);
  on_news_(nullptr);
}

void exchange_source::send(venues::lane /*to*/, std::string_view frame) {
  link_->send(frame);
}

bool exchange_source::may_spend(const venues::credits& cost) {
  const bool is_granted = spending_.ask_turn(session::standing::fresh, cost, loop_.now()).granted;
  if (!is_granted) // no connection with orders ever waits behind this one
    spending_.forget_ask(loop_.now());
  return is_granted;
}

void exchange_source::close(venues::give_up why, std::string_view text, std::chrono::milliseconds retry_after) {
  if (why == venues::give_up::over_rate)
    spending_.drain(loop_.now());
  fail(std::string{text}, why == venues::give_up::refused ? refused_pause : retry_after);
}

void exchange_source::settle() {
  if (is_open_ && std::exchange(owes_heartbeat_, false))
    machine_->answer_heartbeat(loop_.clock->now(), *this);
  if (is_live_ && subscribed_ != topics_.version() && loop_.now() >= subscribe_from_)
    subscribe();
  if (!waiting_.empty())
    send_reads();
  if (is_open_ && spec_.budget) {
    spending_.saw(machine_->traffic(), loop_.now());
    spending_.end_turn(loop_.now());
  }
  for (const auto& [done, result] : std::exchange(answered_, {}))
    done(result);
}

// -- market data ------------------------------------------------------------------------------------------------------

void exchange_source::subscribe() {
  subscribed_ = topics_.version();
  const auto& venue = session::venue_of(*spec_.exchange);
  venues::live_settings settings{{}, 10s, 10s};
  channels_.clear();
  const auto left_out = std::exchange(without_snapshot_, {});
  topics_.for_each([&](topic& each) {
    const auto& [kind, name] = each.name();
    if (left_out.contains(each.name()))
      return subscribed_.reset();
    each.resume_trades(loop_.unix_ms());
    auto channel =
        kind == topic_kind::other ? name : venue.channel_of(static_cast<venues::market_feed>(kind), name, spec_.is_raw);
    channels_.emplace(channel, each.name());
    settings.channels.push_back(std::move(channel));
  });
  if (!settings.channels.empty() || !left_out.empty())
    subscribe_from_ = loop_.now() + subscribe_gap;
  machine_->change(settings, loop_.clock->now(), *this);
}

void exchange_source::publish(const topic_name& name, market_update update) {
  if (auto* found = topics_.find(name)) {
    if (!found->publish(std::move(update))) {
      without_snapshot_.insert(name);
      subscribed_.reset();
    }
    changed_ = found;
  }
}

void exchange_source::emit(const venues::event& happened) {
  if (const auto* reached = std::get_if<venues::stage_reached>(&happened);
      reached != nullptr && reached->stage == venues::stage::resumed) {
    is_live_ = true;
    down_since_ = {};
    trouble_.clear();
    pauses_.reset();
    link_->proven();
  } else if (std::holds_alternative<venues::test_requested>(happened)) {
    owes_heartbeat_ = true;
  } else if (const auto* missing = std::get_if<venues::subscription_missing>(&happened)) {
    for (const auto& channel : missing->channels)
      if (const auto known = channels_.find(channel); known != channels_.end())
        if (auto* found = topics_.find(known->second))
          found->set_unknown(loop_.now());
  } else {
    take_market_data(happened);
    take_answer(happened);
  }
}

void exchange_source::take_market_data(const venues::event& happened) {
  if (const auto* ticker = std::get_if<venues::ticker>(&happened)) {
    publish({topic_kind::ticker, std::string{ticker->instrument}},
            {.ticker = {ticker->best_bid, ticker->best_bid_amount, ticker->best_ask, ticker->best_ask_amount,
                        ticker->last, ticker->mark, ticker->index},
             .at_ms = ticker->at_ms,
             .received = loop_.now(),
             .frame = std::string{link_->frame()}});
  } else if (const auto* book = std::get_if<venues::book_changed>(&happened)) {
    publish({topic_kind::book, std::string{book->instrument}}, {.levels = levels_of(*book),
                                                                .is_snapshot = book->snapshot,
                                                                .change_id = book->change_id,
                                                                .at_ms = book->at_ms});
  } else if (const auto* gap = std::get_if<venues::book_gap>(&happened)) {
    if (auto* found = topics_.find({topic_kind::book, std::string{gap->instrument}}))
      found->set_stale("the exchange's updates have a gap", loop_.now());
  } else if (const auto* trade = std::get_if<venues::public_trade>(&happened)) {
    if (!trades_)
      trades_ = {.at_ms = trade->at_ms, .frame = std::string{link_->frame()}};
    trades_instrument_ = trade->instrument;
    trades_->trades.push_back({trade->taker, trade->price, trade->amount, trade->trade_seq, trade->at_ms});
  } else if (const auto* other = std::get_if<venues::raw_notification>(&happened)) {
    publish({topic_kind::other, std::string{other->channel}}, {.frame = std::string{link_->frame()}});
  }
}

// -- reads ------------------------------------------------------------------------------------------------------------

void exchange_source::read(exchange_read wanted, on_read done) {
  if (waiting_.size() + asked_.size() >= reads_max)
    return done({refusal_reason::too_many_requests, "too many reads wait for the exchange"});
  waiting_.push_back({std::move(wanted), std::move(done), loop_.now()});
  if (!link_ && loop_.now() >= dial_from_)
    dial();
  settle();
}

void exchange_source::send_reads() {
  const auto now = loop_.clock->now();
  const auto credits = session::venue_of(*spec_.exchange).query_credits;
  for (; !waiting_.empty(); waiting_.pop_front()) {
    auto& [wanted, done, asked] = waiting_.front();
    const bool may_send = is_live_ && spending_.can_spare(credits, now.steady);
    const auto request = !may_send                                       ? 0
                         : wanted.what == exchange_read::kind::positions ? machine_->list_positions(now, *this)
                         : wanted.what == exchange_read::kind::balances
                             ? machine_->list_balances(now, *this)
                             : machine_->read(wanted.method, wanted.params, now, *this);
    if (request != 0) {
      asked_.emplace(request, std::move(done));
      spending_.saw(machine_->traffic(), now.steady);
    } else if (now.steady - asked < read_wait_max) {
      return;
    } else if (is_live_ || (!link_ && trouble_.empty())) {
      answered_.emplace_back(std::move(done), read_result{refusal_reason::over_budget,
                                                          "the account's credits are kept for its orders now"});
    } else {
      answered_.emplace_back(std::move(done),
                             read_result{refusal_reason::not_live, "this node does not reach the exchange" +
                                                                       (trouble_.empty() ? "" : ": " + trouble_)});
    }
  }
}

void exchange_source::take_answer(const venues::event& happened) {
  if (const auto* read = std::get_if<venues::read_answered>(&happened))
    answer(read->request, {.result = std::string{read->result}});
  else if (const auto* positions = std::get_if<venues::positions_listed>(&happened))
    answer(positions->request, positions->unreadable == 0
                                   ? read_result{.positions = positions->positions}
                                   : read_result{refusal_reason::no_answer, "some positions cannot be read"});
  else if (const auto* balances = std::get_if<venues::balances_listed>(&happened))
    answer(balances->request, {.balances = balances->balances});
  else if (const auto* failed = std::get_if<venues::request_failed>(&happened))
    answer(failed->request, failed->code == 0 ? read_result{refusal_reason::no_answer, failed->text}
                                              : read_result{refusal_reason::exchange_refused, failed->text,
                                                            std::string{link_->frame()}});
}

void exchange_source::answer(venues::request_id request, read_result result) {
  if (auto open = asked_.extract(request))
    answered_.emplace_back(std::move(open.mapped()), std::move(result));
}

} // namespace cafnode::gateway
