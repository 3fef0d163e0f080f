#include "gateway/market/exchange_market.hpp"

#include "actors/session/from_config.hpp"
#include "control/generated/strategies.hpp"

#include <utility>

namespace cafnode::gateway {

namespace {

constexpr std::chrono::milliseconds direct_patience{1500}; // for a dial that neither works nor fails
constexpr std::chrono::milliseconds search_gap{200};

} // namespace

exchange_market::exchange_market(const event_loop& loop, const source_spec& spec, relay_finder find_relay,
                                 std::function<void(const topic*)> on_news)
    : loop_{loop},
      find_relay_{std::move(find_relay)},
      on_news_{std::move(on_news)},
      topics_{spec.exchange->name},
      no_topics_{spec.exchange->name},
      direct_{loop, spec.exchange->name + ".market_data", spec, topics_,
              [this](const topic* changed) { take_direct_news(changed); }},
      reader_{loop,
              spec.exchange->name + ".reads",
              {.exchange = spec.exchange,
               .probe_after = std::chrono::seconds{5},
               .proxies = spec.proxies,
               .name = spec.name + "/reads"},
              no_topics_,
              [](const topic*) {}},
      relay_{loop, topics_, on_news_} {
  follow(spec.exchange, nullptr);
}

void exchange_market::follow(const std::shared_ptr<const conf::exchange_config>& exchange,
                             const conf::connection_config* entry) {
  if (std::exchange(followed_, exchange) != exchange)
    topics_.follow(session::venue_of(*exchange).market, session::venue_settings_of(*exchange));
  direct_.follow(exchange, entry);
  reader_.follow(exchange, entry);
}

bool exchange_market::is_cut_off() const {
  return direct_.is_failing(direct_patience) || (!direct_.is_live() && reader_.is_failing(direct_patience));
}

void exchange_market::take_direct_news(const topic* changed) {
  if (relay_.is_in_use() && direct_.is_live()) { // before the exchange's first update: two sources must never mix
    if (relay_.is_live())
      topics_.set_stale("this node reaches the exchange again, and subscribes there", loop_.now());
    relay_.hang_up();
  }
  on_news_(changed);
}

void exchange_market::ask(exchange_read wanted, on_read done) {
  if (relay_.is_live())
    return relay_.source()->ask(wanted, std::move(done));
  const auto via_relay = [self = weak_from_this(), wanted, done = std::move(done)](const read_result& result) {
    const auto market = result.reason == venues::refusal_reason::not_live ? self.lock() : nullptr;
    if (market && market->relay_.is_live())
      market->relay_.source()->ask(wanted, done);
    else
      done(result);
  };
  reader_.read(std::move(wanted), via_relay);
}

void exchange_market::tick(const std::function<listing_verdict(const std::string&)>& verdict_on) {
  if (loop_.now() >= tend_from_) {
    tend_from_ = loop_.now() + topic_table::tend_gap;
    topics_.tend(loop_.clock->now());
  }
  topics_.admit(verdict_on, direct_.is_live(), loop_.now());
  direct_.tick();
  reader_.tick();
  tend_relay();
  if (direct_.is_failing(direct_patience) && !relay_.is_live())
    topics_.set_stale("this node does not reach the exchange" +
                          (direct_.trouble().empty() ? "" : ": " + direct_.trouble()),
                      loop_.now());
}

void exchange_market::tend_relay() {
  relay_.tick();
  const auto trouble = relay_.source() != nullptr ? relay_.source()->trouble() : std::string{};
  const bool is_unneeded =
      !is_cut_off() && topics_.size() == 0 && reader_.is_idle() && loop_.now() > search_from_ + topic_table::linger;
  if (relay_.is_in_use() && (!trouble.empty() || is_unneeded)) {
    relay_trouble_ = trouble;
    relay_.hang_up();
  }
  if (relay_.is_in_use() || is_searching_ || !is_cut_off() || loop_.now() < search_from_)
    return;
  is_searching_ = true;
  find_relay_(topics_.exchange(), relay_turn_++, [self = weak_from_this()](std::optional<relay_peer> peer) {
    const auto market = self.lock();
    if (!market)
      return;
    market->is_searching_ = false;
    market->search_from_ = market->loop_.now() + search_gap;
    if (peer && !market->direct_.is_live())
      market->relay_.dial(std::move(*peer));
  });
}

void exchange_market::describe(json_writer& out) const {
  std::size_t stale = 0;
  topics_.for_each([&stale](const topic& each) { stale += each.stale_since() ? 1 : 0; });
  const auto relay = relayed_by();
  const auto* state = !relay.empty()      ? "relayed"
                      : is_cut_off()      ? "down"
                      : direct_.is_live() ? "live"
                      : direct_.is_idle() ? "idle"
                                          : "dialing";
  const auto trouble =
      direct_.trouble() + (relay.empty() && is_cut_off() && !relay_trouble_.empty() ? "; " + relay_trouble_ : "");
  out.raw(to_json(control::api::gateway_market{.exchange = topics_.exchange(),
                                               .state = state,
                                               .channels = topics_.size(),
                                               .stale = stale,
                                               .relayed_by = control::api::unless_empty(relay),
                                               .trouble = control::api::unless_empty(trouble)}));
}

} // namespace cafnode::gateway
