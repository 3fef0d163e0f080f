#include "gateway/market/market_service.hpp"

#include "actors/orders/instrument_table.hpp"
#include "actors/session/from_config.hpp"
#include "actors/venues/data_query.hpp"
#include "gateway/market/polled_topics.hpp"
#include "runtime/observe/log.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

namespace cafnode::gateway {

namespace {

using venues::refusal_reason;

constexpr std::chrono::seconds account_probe_after{10}; // a probe costs the account's credits

constexpr base::token_bucket_config hint_rate{20, 10};

listing_verdict verdict_in(const orders::instrument_table* table, const std::string& instrument) {
  if (table != nullptr && table->find(instrument) != nullptr)
    return listing_verdict::listed;
  return table != nullptr && table->complete() ? listing_verdict::unlisted : listing_verdict::not_known;
}

topic_result topic_or_fault(std::shared_ptr<topic> wanted) {
  if (wanted)
    return wanted;
  return base::failure{
      market_fault{refusal_reason::too_many_requests,
                   "this key has its share of the channels that a node can read of the exchange: unsubscribe from "
                   "some, or use another node"}};
}

constexpr std::chrono::milliseconds public_data_kept{500};

/// Makes the reads that a query of data_query.hpp asks for, one after the other.
template<class Query, class Data>
void run_query(Query query, const std::function<void(exchange_read, on_read)>& read, on_data<Data> done) {
  const auto call = query.next();
  if (!call)
    return done(query.result());
  read({exchange_read::kind::any, call->method, call->params},
       [query = std::move(query), read, done = std::move(done),
        method = call->method](const read_result& answer) mutable {
         if constexpr (requires(Query & reading) { reading.skip(); })
           if (answer.reason != refusal_reason::none && query.skip())
             return run_query<Query, Data>(std::move(query), read, std::move(done));
         if (answer.reason != refusal_reason::none) // a relay passes on no text
           return done(
               base::failure{market_fault{answer.reason, answer.text.empty() ? method + " was refused" : answer.text}});
         if (const auto why = query.take(answer.result); !why.empty())
           return done(base::failure{market_fault{refusal_reason::no_answer, fmt::format("{}: {}", method, why)}});
         run_query<Query, Data>(std::move(query), read, std::move(done));
       });
}

auto public_reader(market_service& service, const std::string& exchange, const std::string& caller) {
  return [&service, exchange, caller](exchange_read wanted, on_read done) {
    service.read_public(exchange, std::move(wanted), {{}, caller, public_data_kept}, std::move(done));
  };
}

auto private_reader(market_service& service, const trading_pool& pool, const std::string& caller) {
  return [&service, pool, caller](exchange_read wanted, on_read done) {
    service.read_private(pool, std::move(wanted), {{}, caller}, std::move(done));
  };
}

std::optional<venues::instrument_stats> stats_in_frame(const venues::data_dialect* dialect, std::string_view frame) {
  venues::instrument_stats stats;
  const bool is_read = dialect->stats_in_ticker != nullptr &&
                       dialect->read_stats(dialect->stats_in_ticker(exact_json::parse_or_null(frame)), stats);
  return is_read ? std::optional{stats} : std::nullopt;
}

} // namespace

market_service::account_session::account_session(const event_loop& loop, const std::string& account,
                                                 const source_spec& spec, std::function<void(const topic*)> on_news)
    : topics{spec.exchange->name},
      source{loop, spec.exchange->name + ".account." + account, spec, topics, std::move(on_news)} {}

market_service::market_service(const event_loop& loop, directory& names, risk::mark_board& marks, bool is_raw,
                               std::shared_ptr<egress::board> proxies, relay_finder find_relay,
                               std::function<void()> on_news)
    : loop_{loop},
      names_{names},
      marks_{marks},
      is_raw_{is_raw},
      proxies_{std::move(proxies)},
      find_relay_{std::move(find_relay)},
      on_news_{std::move(on_news)},
      hints_{hint_rate, loop.now()} {}

base::result<exchange_market*, market_fault> market_service::market_of(std::string_view exchange) {
  const auto config = names_.find_exchange(exchange);
  if (!config)
    return base::failure{market_fault{refusal_reason::not_found, config.fault()}};
  auto& market = markets_[config.value()->name];
  if (!market) {
    source_spec spec{config.value()};
    const bool needs_login = is_raw_ && !session::venue_of(*config.value()).has_public_socket;
    if (const auto login = needs_login ? names_.any_login(config.value()->name) : std::nullopt)
      spec = {.exchange = config.value(),
              .auth = login->entry->auth,
              .budget = names_.budget_of(*login),
              .is_raw = true,
              .entry_egress = login->entry->egress};
    spec.proxies = proxies_;
    spec.name = "gateway/" + config.value()->name;
    market = std::make_shared<exchange_market>(loop_, spec, find_relay_,
                                               [this](const topic* changed) { take_news(changed); });
  }
  return market.get();
}

market_service::account_session* market_service::session_of(const trading_pool& pool) {
  auto budget = names_.budget_of(pool);
  if (!budget)
    return nullptr;
  auto& session = accounts_[pool.account()];
  const auto name = pool.account().substr(pool.account().find('/') + 1);
  if (!session)
    session = std::make_unique<account_session>(
        loop_, name,
        source_spec{pool.exchange, pool.entry->auth, std::move(budget), false, account_probe_after, proxies_,
                    fmt::format("gateway/{}/account/{}", pool.exchange->name, name), pool.entry->egress, false,
                    pool.entry->record},
        [this](const topic* changed) { take_news(changed); });
  return session.get();
}

std::optional<market_fault> market_service::why_unlisted(const topic_table& topics, const topic_name& name) {
  const auto table = name.kind == topic_kind::other ? nullptr : names_.instruments(topics.exchange());
  if (!table)
    return std::nullopt;
  if (const auto* rules = table->find(name.name))
    return rules->unusable.empty() ? std::nullopt
                                   : std::optional{market_fault{refusal_reason::unknown_instrument, rules->unusable}};
  names_.doubt_instruments(topics.exchange());
  // A name of a series may have been listed since the table was read. The exchange decides, where that costs nothing.
  if (!table->complete() || (topics.rules().leaves_out_unknown && table->may_be_new(name.name, loop_.now())))
    return std::nullopt;
  const auto names = hints_.take(1, loop_.now()) ? table->near(name.name) : std::vector<std::string_view>{};
  return market_fault{refusal_reason::unknown_instrument,
                      fmt::format("the exchange lists no instrument {}{}{}", name.name,
                                  names.empty() ? "" : "; near it: ", fmt::join(names, ", "))};
}

base::result<std::shared_ptr<const conf::exchange_config>, market_fault>
market_service::exchange_with(std::string_view exchange, const std::string& instrument) {
  const auto market = market_of(exchange);
  if (!market)
    return base::failure{market.fault()};
  if (auto fault = why_unlisted(market.value()->topics(), {topic_kind::ticker, instrument}))
    return base::failure{std::move(*fault)};
  return names_.find_exchange(exchange).value();
}

topic_result market_service::subscribe_polled(std::string_view reader, std::string_view exchange,
                                              const topic_name& name) {
  if (name.kind == topic_kind::candles && !polled_topics::period_of(name))
    return base::failure{market_fault{refusal_reason::bad_request, "there are no candles of this period"}};
  const auto config = exchange_with(exchange, polled_topics::instrument_of(name));
  if (!config)
    return base::failure{config.fault()};
  const auto* dialect = session::venue_of(*config.value()).data;
  std::shared_ptr<topic> ticker;
  if (name.kind == topic_kind::stats && dialect->stats_in_ticker != nullptr) {
    auto subscribed = subscribe(reader, exchange, {topic_kind::ticker, name.name});
    if (!subscribed)
      return subscribed;
    ticker = subscribed.value();
  }
  const auto& where = config.value()->name;
  auto& polled = polled_[where];
  if (!polled)
    polled = std::make_shared<polled_topics>(
        where, polled_topics::sources{std::bind_front(&market_service::read_stats, this, "#polls/" + where, where),
                                      std::bind_front(&market_service::read_candles, this, "#polls/" + where, where),
                                      std::bind_front(stats_in_frame, dialect), [this] { return loop_.clock->now(); }});
  tick_soon();
  return topic_or_fault(polled->want(reader, name, std::move(ticker)));
}

topic_result market_service::subscribe(std::string_view reader, std::string_view exchange, const topic_name& name) {
  if (name.kind == topic_kind::stats || name.kind == topic_kind::candles)
    return subscribe_polled(reader, exchange, name);
  const auto market = market_of(exchange);
  if (!market)
    return base::failure{market.fault()};
  auto& topics = market.value()->topics();
  const auto* known = topics.find(name);
  if (auto fault = known == nullptr || known->is_unknown() ? why_unlisted(topics, name) : std::nullopt)
    return base::failure{std::move(*fault)};
  tick_soon();
  return topic_or_fault(topics.want_for(reader, name, loop_.now()));
}

topic_result market_service::subscribe(std::string_view reader, const trading_pool& pool, const std::string& channel) {
  auto* session = session_of(pool);
  if (session == nullptr)
    return base::failure{market_fault{refusal_reason::not_live, "this node's pools do not run now"}};
  tick_soon();
  return topic_or_fault(session->topics.want_for(reader, {topic_kind::other, channel}, loop_.now()));
}

void market_service::want_mark(std::string_view exchange, const std::string& instrument) {
  const topic_name name{topic_kind::ticker, instrument};
  if (const auto found = markets_.find(exchange);
      found != markets_.end() && found->second->topics().find(name) != nullptr)
    static_cast<void>(found->second->topics().want(name, loop_.now(), true));
}

void market_service::read_public(const std::string& exchange, exchange_read wanted, read_cache::question asked,
                                 on_read done) {
  const auto market = market_of(exchange);
  if (!market)
    return done({market.fault().reason, market.fault().text});
  asked.name = fmt::format("{} {} {}", exchange, wanted.method, wanted.params);
  if (reads_.ask(asked, std::move(done), loop_.now()))
    market.value()->ask(std::move(wanted),
                        [this, asked](const read_result& result) { reads_.answer(asked, result, loop_.now()); });
  tick_soon();
}

void market_service::read_private(const trading_pool& pool, exchange_read wanted, read_cache::question asked,
                                  on_read done) {
  auto* session = session_of(pool);
  if (session == nullptr)
    return done({refusal_reason::not_live, "this node's pools do not run now"});
  asked.name = fmt::format("{} {} {} {} {}", pool.account(), static_cast<int>(wanted.what), wanted.method,
                           wanted.params, wanted.is_urgent);
  if (reads_.ask(asked, std::move(done), loop_.now()))
    session->source.read(std::move(wanted),
                         [this, asked](const read_result& result) { reads_.answer(asked, result, loop_.now()); });
  tick_soon();
}

void market_service::read_stats(const std::string& caller, std::string_view exchange, const std::string& instrument,
                                on_data<venues::instrument_stats> done) {
  const auto found = exchange_with(exchange, instrument);
  if (!found)
    return done(base::failure{found.fault()});
  const auto& config = *found.value();
  run_query(venues::stats_reading{*session::venue_of(config).data, session::venue_settings_of(config), instrument},
            public_reader(*this, config.name, caller), std::move(done));
}

void market_service::read_candles(const std::string& caller, std::string_view exchange, venues::candle_query wanted,
                                  on_data<std::vector<venues::candle>> done) {
  if (wanted.count < 1 || wanted.count > venues::candle_query::count_max || wanted.until_ms < 0)
    return done(base::failure{market_fault{
        refusal_reason::bad_request,
        fmt::format("ask for 1 to {} candles, until a time that is not negative", venues::candle_query::count_max)}});
  const auto found = exchange_with(exchange, wanted.instrument);
  if (!found)
    return done(base::failure{found.fault()});
  const auto& config = *found.value();
  run_query(venues::candle_reading{*session::venue_of(config).data, session::venue_settings_of(config),
                                   std::move(wanted), loop_.unix_ms()},
            public_reader(*this, config.name, caller), std::move(done));
}

void market_service::read_funding(const std::string& caller, const trading_pool& pool, std::int64_t since_ms,
                                  on_data<venues::funding_page> done) {
  const auto& config = *pool.exchange;
  run_query(venues::funding_reading{*session::venue_of(config).data, session::venue_settings_of(config), since_ms,
                                    loop_.unix_ms()},
            private_reader(*this, pool, caller), std::move(done));
}

void market_service::read_deliveries(const std::string& caller, const trading_pool& pool, const std::string& currency,
                                     std::int64_t since_ms, on_data<std::vector<venues::delivery>> done) {
  run_query(venues::delivery_reading{*session::venue_of(*pool.exchange).data, currency, since_ms},
            private_reader(*this, pool, caller), std::move(done));
}

void market_service::set_leverage(const std::string& caller, const trading_pool& pool, const std::string& instrument,
                                  base::numeric leverage, on_read done) {
  const auto& config = *pool.exchange;
  const auto why = leverage <= base::numeric{}
                       ? "leverage has to be above zero"
                       : session::venue_of(config).data->why_no_leverage(leverage, session::venue_settings_of(config));
  if (!why.empty())
    return done({refusal_reason::bad_request, std::string{why}});
  if (const auto found = exchange_with(config.name, instrument); !found)
    return done({found.fault().reason, found.fault().text});
  // Its number keeps the cache from joining it with an earlier one.
  read_private(pool, {exchange_read::kind::leverage, instrument, std::to_string(++settings_sent_), leverage},
               {{}, caller}, std::move(done));
}

void market_service::take_news(const topic* changed) {
  on_news_();
  if (changed != nullptr && changed->name().kind == topic_kind::ticker && changed->is_live())
    take_mark(*changed, changed->latest()->received);
}

void market_service::take_mark(const topic& ticker, base::time_point now) {
  if (ticker.is_live() && (ticker.latest()->states_mark || !ticker.latest()->ticker.mark.is_zero()))
    marks_.set({ticker.exchange(), ticker.name().name}, ticker.latest()->ticker.mark,
               std::min<base::time_point>(now, ticker.latest()->mark_expires - risk::mark_board::fresh_for),
               {ticker.latest()->ticker.bid, ticker.latest()->ticker.ask});
}

/// Its ticker may have come for a reader, before the mark was wanted.
void market_service::keep_mark(const std::string& exchange, const std::string& instrument, base::time_point now) {
  const auto market = market_of(exchange);
  if (!market)
    return;
  const auto verdict = expiries_.judge({exchange, instrument}, names_.instruments(exchange).get(), loop_.clock->now());
  if (verdict == expiry_memory::verdict::has_expired)
    return;
  if (verdict == expiry_memory::verdict::needs_list)
    names_.doubt_instruments(exchange);
  if (const auto ticker = market.value()->topics().want({topic_kind::ticker, instrument}, now, true))
    return take_mark(*ticker, now);
  if (now < room_warned_until_)
    return;
  room_warned_until_ = now + std::chrono::minutes{1};
  observe::channel{"gateway"}.warn("the exchange's sockets have no room for more mark prices",
                                   {observe::kv("exchange", exchange), observe::kv("instrument", instrument)});
}

void market_service::tick_soon() {
  if (!std::exchange(is_tick_posted_, true))
    loop_.post([this] { tick(); });
}

/// A connection that strategies keep busy must not outlive the key or the address that it began with.
void market_service::follow_configuration() {
  for (const auto& [exchange, market] : markets_) {
    if (const auto login = names_.any_login(exchange))
      market->follow(login->exchange, login->entry.get());
    else if (const auto config = names_.find_exchange(exchange))
      market->follow(config.value(), nullptr);
  }
  for (const auto& [account, session] : accounts_)
    if (const auto login = names_.login_of(account))
      session->source.follow(login->exchange, login->entry.get());
}

void market_service::tick() {
  is_tick_posted_ = false;
  const auto now = loop_.now();
  constexpr std::size_t marks_per_tick = 512;
  marks_.renew(now, marks_per_tick, [this, now](const auto& mark) { keep_mark(mark.first, mark.second, now); });
  follow_configuration();
  for (const auto& [exchange, polled] : polled_)
    polled->tick();
  std::erase_if(polled_, [](const auto& each) { return each.second->is_idle(); });
  for (const auto& [exchange, market] : markets_)
    market->tick([this, &name = exchange](const std::string& instrument) {
      return verdict_in(names_.instruments(name).get(), instrument);
    });
  for (const auto& [account, session] : accounts_) {
    session->topics.tend(loop_.clock->now());
    session->topics.admit(std::bind_front(verdict_in, nullptr), session->source.is_live(), now);
    session->source.tick();
  }
  // Idle connections are dropped, so that the next reader gets one with the current configuration and budget.
  std::erase_if(markets_, [](const auto& each) { return each.second->is_idle(); });
  std::erase_if(accounts_, [](const auto& each) { return each.second->source.is_idle(); });
  reads_.forget_old(loop_.now()); // reads that began in this tick are younger than `now`
  on_news_();
}

void market_service::stop() {
  polled_.clear();
  markets_.clear();
  accounts_.clear();
  reads_ = {};
}

bool market_service::is_idle() const {
  return markets_.empty() && accounts_.empty() && polled_.empty();
}

const exchange_market* market_service::find(std::string_view exchange) const {
  const auto found = markets_.find(exchange);
  return found == markets_.end() ? nullptr : found->second.get();
}

void market_service::describe(json_writer& out) const {
  out.open_array();
  for (const auto& [exchange, market] : markets_)
    market->describe(out);
  out.close_array();
}

} // namespace cafnode::gateway
