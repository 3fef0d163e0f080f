#include "apps/ctl/check/assessment.hpp"

#include "actors/orders/number_rules.hpp"
#include "actors/session/stream_watch.hpp"
#include "apps/ctl/setup/exchange_key.hpp"
#include "conf/loopback.hpp"
#include "conf/venue_profile.hpp"
#include "runtime/base/spelling.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::exchange_check {

namespace {

using base::numeric;

numeric on_tick_below(const venues::instrument_rules& rules, numeric price) {
  const auto tick = orders::tick_at(rules, price);
  return tick > numeric{} ? price.rounded_to(tick, base::rounding::toward_zero) : numeric{};
}

} // namespace

std::string_view to_string(verdict of) noexcept {
  return of == verdict::held ? "held" : of == verdict::failed ? "failed" : "not_checked";
}

assessment assess_clock(const clock_sample& sample) {
  constexpr std::int64_t offset_max_ms = 1000;
  if (sample.exchange_ms == 0)
    return {verdict::not_checked, "the exchange did not tell its time"};
  const auto offset = sample.offset_ms();
  const auto doubt = (sample.answered_ms - sample.asked_ms + 1) / 2;
  const bool is_off = std::abs(offset) - doubt >= offset_max_ms;
  return {is_off ? verdict::failed : verdict::held,
          fmt::format("this clock is {} ms {} the exchange's, give or take {} ms{}", std::abs(offset),
                      offset > 0 ? "behind" : "ahead of", doubt, is_off ? ": synchronize it" : "")};
}

namespace {

/// A quiet moment shows the best case, so a limit should be several times what was seen.
constexpr int margin_factor = 4;

std::vector<proposal> with_margin(const char* key, std::chrono::milliseconds seen,
                                  std::chrono::milliseconds configured) {
  const auto wanted = std::min(std::chrono::ceil<std::chrono::seconds>(margin_factor * seen), std::chrono::seconds{30});
  if (margin_factor * seen <= configured || wanted <= configured)
    return {};
  return {{key, fmt::format("{}s", wanted.count())}};
}

} // namespace

assessment assess_answer_time(std::chrono::milliseconds longest, const conf::order_config& configured) {
  auto proposals = with_margin("orders.answer_deadline", longest, configured.answer_deadline);
  std::ranges::move(with_margin("orders.valid_for", longest, configured.valid_for), std::back_inserter(proposals));
  return {longest < configured.answer_deadline ? verdict::held : verdict::failed,
          fmt::format("requests for orders were answered within {} ms; orders.answer_deadline is {} ms",
                      longest.count(), configured.answer_deadline.count()),
          std::move(proposals)};
}

assessment assess_stream_lag(const order_times& times) {
  if (!times.report)
    return {verdict::failed, "the account's stream is mute, so fills would be known late: look at url.private, and at "
                             "the key's permissions"};
  const auto behind = std::max(*times.report - times.answer.value_or(*times.report), std::chrono::milliseconds{0});
  return {behind < session::stream_watch::lag_max ? verdict::held : verdict::failed,
          fmt::format("the stream was {} ms behind the answers; a node allows {} s", behind.count(),
                      session::stream_watch::lag_max.count())};
}

assessment assess_list_order(std::span<const venues::order_report> closed) {
  if (closed.size() < 2)
    return {verdict::not_checked, "it takes two closed orders"};
  for (const auto time : {&venues::order_report::created_ms, &venues::order_report::updated_ms})
    if (std::ranges::is_sorted(closed, std::greater{}, time) || std::ranges::is_sorted(closed, std::less{}, time))
      return {verdict::held, fmt::format("{} closed orders come in the order of their times", closed.size())};
  return {verdict::failed, "the closed orders are sorted neither by their creation nor by their end"};
}

assessment assess_lag(std::span<const lag_sample> samples, std::chrono::milliseconds allowed) {
  if (samples.empty())
    return {verdict::not_checked, "no order was placed"};
  const auto missed = std::ranges::max(samples, {}, &lag_sample::missed_until).missed_until;
  if (missed > allowed)
    return {verdict::failed,
            fmt::format("a query was {} ms behind, and orders.query_lag is {} ms: raise it", missed.count(),
                        allowed.count()),
            with_margin("orders.query_lag", missed, allowed)};
  if (const auto open = std::ranges::find_if(samples, [](const lag_sample& each) { return !each.seen_by; });
      open != samples.end())
    return {verdict::not_checked, "a query did not end: " + open->failure};
  return {verdict::held,
          fmt::format("queries were {} to {} ms behind; orders.query_lag is {} ms", missed.count(),
                      std::ranges::max(samples, {}, &lag_sample::seen_by).seen_by->count(), allowed.count()),
          with_margin("orders.query_lag", missed, allowed)};
}

assessment assess_limit(std::int64_t told, std::int64_t configured, std::chrono::milliseconds window) {
  if (told == 0)
    return {verdict::not_checked, "the exchange did not tell its limit"};
  std::vector<proposal> proposals;
  if (const auto per_second = told * 1000 / window.count();
      per_second > 0 && per_second != configured * 1000 / window.count())
    proposals.push_back({"rate.matching.per_second", std::to_string(per_second)});
  return {told < configured ? verdict::failed : verdict::held,
          fmt::format("the exchange allows {} new orders, and rate.matching.per_second makes it {}{}", told, configured,
                      told < configured ? ": lower it" : ""),
          std::move(proposals)};
}

assessment assess_refusal(const std::optional<venues::request_failed>& failure, bool is_expected, bool is_in_book) {
  if (is_in_book)
    return {verdict::failed, "the exchange took the order"};
  if (!failure)
    return {verdict::not_checked, "the exchange did not refuse the order, and did not show it in its book either"};
  if (is_expected)
    return {verdict::held, "refused: " + failure->text};
  return {verdict::not_checked, "the order failed for another cause: " + failure->text};
}

assessment assess_firing(const venues::order_report& order, const timer_span& due, bool tells_cause) {
  if (order.state != venues::order_state::cancelled)
    return {
        verdict::failed,
        "the order was not cancelled after the timer had run out; does a running node or another program renew it?"};
  if (tells_cause)
    return order.cause() == venues::cancel_cause::connection_lost
               ? assessment{verdict::held, "the timer cancelled the order, and the exchange said so"}
               : assessment{verdict::failed, "the timer's cancel was told as another: " + order.cancel_reason};
  if (order.updated_ms < due.earliest_ms || order.updated_ms > due.latest_ms)
    return {verdict::failed,
            fmt::format("the order was cancelled {} ms {} than the timer allows, so a node would not place it again",
                        std::max(due.earliest_ms - order.updated_ms, order.updated_ms - due.latest_ms),
                        order.updated_ms < due.earliest_ms ? "earlier" : "later")};
  return {verdict::held, "the timer cancelled the order when it was due"};
}

bool blames_position_mode(std::string_view text) {
  const auto words = base::to_lower(text);
  return words.find("hedge") != std::string::npos || words.find("position mode") != std::string::npos;
}

std::vector<std::string> login_advice(const conf::exchange_config& exchange, bool is_refused) {
  const auto& host = exchange.url.host;
  if (!is_refused)
    return {fmt::format("Is {} with port {} the right address, and is the exchange up?", host, exchange.url.port),
            "Do the firewall and the connection's proxy, if it has one, let this host through?"};
  const auto guide = setup::key_guide_of(exchange.venue);
  const auto* family = conf::family_of(exchange.venue, host);
  std::string site = fmt::format("Was the key made for {}? Testnet and production have separate keys.", host);
  if (family != nullptr && family->is_test)
    site = fmt::format("Is it a production key? {} is a testnet, and takes keys from {}.", host, guide.testnet_site);
  else if (family != nullptr)
    site = fmt::format("Is it a test key? {} is production, where a testnet's keys do not work.", host);
  return {std::move(site),
          fmt::format("Is auth.client_id the {}, and auth.client_secret the {} of the same key?{}", guide.id_title,
                      guide.secret_title,
                      conf::profile_of(exchange.venue).has_passphrase ? " Is auth.passphrase that key's?" : ""),
          fmt::format("Is the key still active? It needs {}.", guide.needs),
          "If the key is bound to IP addresses, is this host's or its proxy's among them?",
          "Is this host's clock right? A signed login carries the time."};
}

std::string live_host_of(const conf::exchange_config& exchange) {
  const auto is_for_tests = [&exchange](const std::string& host) {
    return std::ranges::any_of(conf::profile_of(exchange.venue).hosts, [&host](const conf::host_family& each) {
      return each.is_test && (host == each.sockets || host == each.rest || host == each.trade);
    });
  };
  const auto* family = conf::family_of(exchange.venue, exchange.url.host);
  const bool is_testnet = family != nullptr && family->is_test; // a REST host may serve real money too
  std::vector<std::string> hosts{exchange.url.host, conf::endpoint_of(exchange, conf::rest_endpoint).host};
  for (const auto& each : exchange.url.hosts)
    hosts.push_back(each.host);
  for (const auto& written : hosts)
    if (const auto host = base::to_lower(written);
        !conf::is_loopback_address(host) && host != "localhost" && !(is_testnet && is_for_tests(host)))
      return written;
  return {};
}

std::optional<far_order> far_order_of(const venues::instrument_rules& rules, base::numeric market) {
  constexpr auto up = base::rounding::away_from_zero;
  const auto price = on_tick_below(rules, product(market, numeric::scaled(8, 1), base::rounding::toward_zero));
  const auto amended = on_tick_below(rules, price - numeric::from_units(1));
  const auto step = rules.amount_step.is_zero() ? rules.amount_min : rules.amount_step;
  if (amended <= numeric{} || step <= numeric{} || rules.is_spread)
    return std::nullopt;
  const auto value = rules.unit_size.is_zero() ? rules.value_min : quotient(rules.value_min, rules.unit_size, up);
  const auto for_value = rules.is_inverse ? value : quotient(value, amended, up);
  const auto amount = std::max({for_value, rules.amount_min, step}).rounded_to(step, up);
  if (amount > orders::order_amount_max)
    return std::nullopt;
  return far_order{price, amended, amount};
}

} // namespace cafnode::exchange_check
