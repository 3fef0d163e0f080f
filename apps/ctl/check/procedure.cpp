#include "apps/ctl/check/procedure.hpp"

#include "actors/orders/marker.hpp"
#include "actors/session/machine_settings.hpp"
#include "apps/ctl/check/book_check.hpp"
#include "apps/ctl/check/stop_check.hpp"
#include "apps/ctl/check/timer_check.hpp"
#include "apps/ctl/check/trade_check.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <deque>
#include <set>

namespace cafnode::exchange_check {

namespace {

using namespace std::chrono_literals;
using std::chrono::milliseconds;

constexpr std::array assumptions{"login",
                                 "clock",
                                 "account",
                                 "instruments",
                                 "balances",
                                 "positions",
                                 "open_orders",
                                 "price",
                                 "book_chain",
                                 "place",
                                 "position_mode",
                                 "stream",
                                 "label_while_open",
                                 "amend",
                                 "amend_includes_fills",
                                 "duplicate_while_open",
                                 "cancel",
                                 "label_after_end",
                                 "duplicate_after_end",
                                 "marker",
                                 "closed_in_order",
                                 "list_order",
                                 "query_lag",
                                 "answer_time",
                                 "stream_lag",
                                 "expired_order",
                                 "reduce_only",
                                 "rate_limit",
                                 "lost_connection",
                                 "dead_man_switch"};

assessment held_if(bool has_held, std::string yes, std::string no) {
  return {has_held ? verdict::held : verdict::failed, has_held ? std::move(yes) : std::move(no)};
}

template<class Listed, class Entry>
assessment assess_list(const reply& answer, std::vector<Entry> Listed::*entries) {
  const auto* listed = answer.as<Listed>();
  if (listed == nullptr)
    return {verdict::failed, answer.failure ? answer.failure->text : "the answer is of another kind"};
  if constexpr (requires { listed->unreadable; })
    if (listed->unreadable != 0)
      return {verdict::failed, fmt::format("{} entries cannot be read", listed->unreadable)};
  return {verdict::held, fmt::format("{} read", (listed->*entries).size())};
}

venues::market_price read_ticker(check_session& session) {
  venues::ticker_query query;
  session.connection().send([&](session::machine_runner& runner) {
    query = runner.machine().ticker_of(session.settings().instrument);
    return 0;
  });
  const auto answer = session.ask(&venues::machine::read, query.method, query.params);
  return answer.failure ? venues::market_price{} : venues::market_price_in(query, answer.result);
}

assessment read_account_id(check_session& session, const venues::venue& venue) {
  const auto& query = venue.account;
  if (query.method.empty())
    return {verdict::not_checked, "this exchange does not say which account a key has"};
  const auto answer = session.ask(&venues::machine::read, query.method, query.params);
  const auto id = answer.failure ? "" : query.id_in(answer.result);
  return held_if(!id.empty(), "its ID is " + id, answer.failure ? answer.failure->text : "the answer has no ID");
}

/// The check's first order had ended before the marker was sent.
assessment assess_order_of(check_session& session, const venues::orders_listed& closed, const std::string& marker) {
  if (std::ranges::count(closed.orders, session.orders()[0].order_id, &venues::order_report::order_id) == 0)
    return {verdict::failed, "the closed orders list the marker, and lack an order that ended before it"};
  const auto answer = session.ask_by_label(marker);
  const auto* found = answer.as<venues::orders_listed>();
  if (found == nullptr)
    return {verdict::not_checked, answer.failure ? answer.failure->text : "the look-up gave no list"};
  return held_if(!found->orders.empty(), "they had the order that ended before the marker, and a look-up was no older",
                 "a look-up did not find the marker after the closed orders had listed it, so an order in doubt "
                 "could be placed twice: give orders after_loss: leave");
}

/// Only an account that has orders in other instruments too can show that their order is kept.
assessment assess_currency_list(check_session& session, const std::string& currency, const std::string& marker) {
  for (const auto end = session.settings().clock.now().steady + session.lag();; session.connection().pause(500ms)) {
    const auto answer = session.ask(&venues::machine::list_closed_orders, currency, false);
    const auto* listed = answer.as<venues::orders_listed>();
    if (listed == nullptr)
      return assess_list(answer, &venues::orders_listed::orders);
    const auto& orders = listed->orders;
    if (std::ranges::count(orders, marker, &venues::order_report::label) == 0) {
      if (session.settings().clock.now().steady >= end)
        return {verdict::failed, "the closed orders of " + currency + " lack the marker that its instrument lists"};
      continue;
    }
    if (std::ranges::count(orders, session.orders()[0].order_id, &venues::order_report::order_id) == 0)
      return {verdict::failed, "the closed orders of " + currency + " list the marker, and lack an earlier order"};
    if (auto order = assess_list_order(orders); order.verdict == verdict::failed)
      return order;
    std::set<std::string_view> instruments;
    for (const auto& order : orders)
      instruments.insert(order.instrument);
    return {verdict::held,
            fmt::format("the closed orders of {} had both orders, and were in order; instruments in them: {}", currency,
                        instruments.size())};
  }
}

class procedure {
public:
  explicit procedure(check_settings settings)
      : session_{std::move(settings)},
        venue_{session::venue_of(exchange())},
        label_{fmt::format("check{:x}n", session_.settings().clock.now().wall.time_since_epoch().count())} {
    for (const auto* name : assumptions)
      report_.findings.push_back({name, {verdict::not_checked, "the check ended before"}});
    if (venue_.orders.has_cancel_timer)
      report_.findings.push_back({"timer_spares_others", {verdict::not_checked, "the check ended before"}});
    if (venue_.orders.wide_lists.name_of != nullptr)
      report_.findings.push_back({"currency_in_order", {verdict::not_checked, "it takes a marker that is listed"}});
    for (const std::string_view name : {"stop", "stop_after_loss", "timer_spares_stops"})
      if (venue_.orders.has_cancel_timer || name != "timer_spares_stops")
        report_.findings.push_back({name, {verdict::not_checked, "the check ended before"}});
    note("amend_includes_fills", {verdict::not_checked, "it takes a partly filled order, and the check makes none"});
    if (session_.settings().trades)
      for (const auto name : trade_check::findings)
        report_.findings.push_back({name, {verdict::not_checked, "the check ended before"}});
  }

  check_report run() {
    for (const auto step :
         {&procedure::log_in, &procedure::read_account, &procedure::read_instruments, &procedure::read_price,
          &procedure::place, &procedure::amend, &procedure::cancel, &procedure::try_marker, &procedure::send_late,
          &procedure::try_stop, &procedure::trade, &procedure::try_loss, &procedure::try_timer})
      if (session_.is_interrupted() || !(this->*step)())
        break;
    if (!lags_.empty())
      note("query_lag", assess_lag(lags_, session_.lag()));
    if (session_.times().answer) {
      note("answer_time", assess_answer_time(*session_.times().answer, exchange().orders));
      note("stream_lag", assess_stream_lag(session_.times()));
    }
    session_.clean_up();
    report_.may_leave_position = trade_ && !trade_->close_position();
    if (session_.settings().interruptions() == 0 && !venue_.orders.has_cancel_timer)
      confirm_switch();
    report_.orders = session_.orders();
    report_.order = order_;
    return std::move(report_);
  }

private:
  [[nodiscard]] const conf::exchange_config& exchange() const { return session_.settings().exchange; }

  [[nodiscard]] const std::string& instrument() const { return session_.settings().instrument; }

  [[nodiscard]] bool ends_with_connection() const {
    return exchange().cancel_on_disconnect && venue_.orders.end_with_connection;
  }

  [[nodiscard]] base::time_point now() const { return session_.settings().clock.now().steady; }

  /// Returns whether it held. What an interruption has cut short says nothing.
  bool note(std::string_view name, assessment outcome) {
    if (session_.settings().interruptions() > 0)
      return false;
    return (std::ranges::find(report_.findings, name, &finding::name)->outcome = std::move(outcome)).verdict ==
           verdict::held;
  }

  bool fail(std::string_view name, const std::string& why) {
    if (blames_position_mode(why))
      note("position_mode", {verdict::failed, "the account is in hedge mode: switch it to one-way at the exchange"});
    return note(name, {verdict::failed, why});
  }

  template<class Condition>
  bool wait_for(std::size_t index, Condition condition) {
    return session_.connection().wait([&] { return condition(session_.orders()[index]); }, session_.settings().timeout);
  }

  /// Asks again and again until a query shows the order, or shows it as ended.
  lag_sample poll(std::size_t index, bool by_label, bool as_ended, base::time_point since) {
    const auto elapsed = [&] { return std::chrono::duration_cast<milliseconds>(now() - since); };
    const auto& order = session_.orders()[index];
    const auto shows = [&](const venues::order_report& each) {
      return each.order_id == order.order_id && (!as_ended || has_ended(each));
    };
    lag_sample sample;
    while (!sample.seen_by && sample.missed_until <= session_.lag() + session_.settings().timeout) {
      const auto asked = elapsed();
      const auto answer =
          by_label ? session_.ask_by_label(order.label) : session_.ask(&venues::machine::list_open_orders);
      const auto* listed = answer.as<venues::orders_listed>();
      if (listed == nullptr)
        return {sample.missed_until, std::nullopt, answer.failure ? answer.failure->text : "no list"};
      if (std::ranges::any_of(listed->orders, shows)) {
        sample.seen_by = elapsed();
      } else {
        sample.missed_until = asked;
        session_.connection().pause(200ms);
      }
    }
    return sample;
  }

  void find_by_label(std::string_view name, bool as_ended, base::time_point since) {
    const auto& sample = lags_.emplace_back(poll(0, true, as_ended, since));
    note(name, held_if(sample.seen_by.has_value(), "a query by its label finds it",
                       sample.failure.empty() ? fmt::format("not found within {} ms", sample.missed_until.count())
                                              : sample.failure));
  }

  bool log_in() {
    if (session_.log_in(ends_with_connection()))
      return note("login", {verdict::held, "logged in and subscribed"});
    report_.login_failure = session_.connection().end();
    return fail("login", report_.login_failure->text);
  }

  bool read_account() {
    note("account", read_account_id(session_, venue_));
    note("balances", assess_list(session_.ask(&venues::machine::list_balances), &venues::balances_listed::balances));
    const auto positions = session_.ask(&venues::machine::list_positions);
    note("positions", assess_list(positions, &venues::positions_listed::positions));
    if (const auto* listed = positions.as<venues::positions_listed>())
      may_be_short_ = std::ranges::any_of(listed->positions, [this](const venues::position_report& position) {
        return position.instrument == instrument() && position.size < base::numeric{};
      });
    clock_sample clock;
    const auto open = session_.read_clock(clock);
    note("clock", assess_clock(clock));
    return note("open_orders", assess_list(open, &venues::orders_listed::orders));
  }

  bool read_instruments() {
    constexpr std::size_t parts_max = 200;
    std::deque<std::string> parts{""};
    std::size_t count = 0;
    for (std::size_t asked = 0; !parts.empty() && asked < parts_max; ++asked, parts.pop_front()) {
      const auto answer = session_.ask(&venues::machine::list_instruments, parts.front());
      const auto* listed = answer.as<venues::instruments_listed>();
      if (listed == nullptr)
        return note("instruments", assess_list(answer, &venues::instruments_listed::instruments));
      count += listed->instruments.size();
      if (const auto found = std::ranges::find(listed->instruments, instrument(), &venues::instrument_rules::name);
          found != listed->instruments.end()) {
        rules_ = *found;
        return note("instruments", held_if(rules_.state == venues::instrument_state::open,
                                           fmt::format("{} is among the {} that were read", instrument(), count),
                                           instrument() + " takes no orders now: name another with --instrument"));
      }
      parts.insert(parts.end(), listed->more.begin(), listed->more.end());
      session_.connection().pause(parts.size() > 2 ? 1s : 0s); // exchanges count these dearly
    }
    return fail("instruments", fmt::format("{} is not among the {} that were read: name another with --instrument",
                                           instrument(), count));
  }

  bool read_price() {
    const auto& settings = session_.settings();
    base::numeric lowest;
    blocking_connection feed{
        {exchange(), settings.clock, settings.proxy, [this] { return session_.is_interrupted(); },
         [&lowest](const venues::event& happened) {
           if (const auto* ticker = std::get_if<venues::ticker>(&happened))
             for (const auto price : {ticker->best_bid, ticker->best_ask, ticker->last, ticker->mark})
               if (price > base::numeric{} && (lowest.is_zero() || price < lowest))
                 lowest = price;
         },
         settings.recording}};
    if (!feed.open(feed_config_of(settings, venues::market_feed::ticker),
                   exchange().connect.deadline + settings.timeout))
      return fail("price", feed.end().text);
    feed.wait([&lowest] { return !lowest.is_zero(); }, settings.timeout);
    const auto order = far_order_of(rules_, lowest);
    order_ = order.value_or(far_order{});
    if (order)
      note("book_chain", check_book_chain(settings));
    return note("price",
                held_if(order.has_value(), fmt::format("{} is at {}", instrument(), lowest.to_string()),
                        lowest.is_zero() ? "no ticker came in time" : "its rules leave no price far below the market"));
  }

  /// Empty: the order rests, or the exchange has at least named it.
  std::string refusal_of(const reply& answer) {
    const auto index = session_.orders().size() - 1;
    if (answer.failure)
      return answer.failure->text;
    if (!wait_for(index, [](const tracked_order& order) { return !order.order_id.empty(); }))
      return "the exchange did not name the order";
    return session_.orders()[index].is_over ? "it ended at once: " + session_.orders()[index].latest.cancel_reason : "";
  }

  bool place() {
    const auto answer = session_.place(order_, label_ + "1");
    const auto since = now();
    if (const auto why = refusal_of(answer); !why.empty())
      return fail("place", why);
    note("place", {verdict::held,
                   fmt::format("post-only buy of {} at {}", order_.amount.to_string(), order_.price.to_string())});
    note("position_mode", {verdict::held, "the account takes one-way orders in " + instrument()});
    if (!venue_.rate_rules.empty())
      note("rate_limit", assess_limit(session_.limit_told(),
                                      exchange().rate.matching_per_second * session_.rate_window().count() / 1000,
                                      session_.rate_window()));
    else
      note("rate_limit", {verdict::not_checked, "this exchange does not tell its limit with an answer"});
    find_by_label("label_while_open", false, since);
    lags_.push_back(poll(0, false, false, since));
    note("stream", held_if(wait_for(0, [](const tracked_order& order) { return order.streamed.has_value(); }),
                           "the account's stream told of the order", "the account's stream did not tell of the order"));
    return true;
  }

  void send_duplicate(std::string_view name) {
    if (!venue_.proof.remembers_labels) {
      note(name, {verdict::not_checked, "nothing relies on it at this exchange"});
      return;
    }
    const auto answer = session_.place(order_, label_ + "1");
    note_refusal(name, answer, answer.failure && answer.failure->disposition == venues::disposition::duplicate);
  }

  void note_refusal(std::string_view name, const reply& answer, bool is_expected) {
    const auto index = session_.orders().size() - 1;
    if (!answer.failure)
      wait_for(index, [](const tracked_order& order) { return order.was_in_book || order.is_over; });
    const auto& order = session_.orders()[index];
    if (!answer.failure && !order.was_in_book && order.latest.state == venues::order_state::rejected)
      note(name, {verdict::held, "taken, then rejected: " + order.latest.cancel_reason});
    else
      note(name, assess_refusal(answer.failure, is_expected, order.was_in_book));
    if (!order.is_over && !order.order_id.empty())
      session_.cancel(index);
  }

  bool amend() {
    const auto answer = session_.amend(0, order_);
    const auto is_amended = [this](const tracked_order& order) { return order.latest.price == order_.amended_price; };
    note("amend",
         held_if(!answer.failure && wait_for(0, is_amended), "its price is now " + order_.amended_price.to_string(),
                 answer.failure ? answer.failure->text : "the exchange did not tell of the new price"));
    send_duplicate("duplicate_while_open");
    return session_.connection().is_ready();
  }

  bool cancel() {
    const auto answer = session_.cancel(0);
    const auto since = now();
    if (answer.failure)
      return fail("cancel", answer.failure->text);
    find_by_label("label_after_end", true, since);
    wait_for(0, [](const tracked_order& order) { return order.is_over; });
    const auto last = session_.orders()[0].latest;
    if (!note("cancel",
              held_if(last.state == venues::order_state::cancelled && last.cause() == venues::cancel_cause::user,
                      "cancelled, as at our request",
                      "the exchange did not tell of a cancel at our request " + last.cancel_reason)) &&
        !has_ended(last))
      return false;
    send_duplicate("duplicate_after_end");
    return session_.connection().is_ready();
  }

  /// The marker is the one that a node would send.
  bool try_marker() {
    const auto proof = session::proof_rules_of(exchange());
    note("closed_in_order", {verdict::not_checked, "it takes a marker that is listed"});
    note("list_order", {verdict::not_checked, "it takes a marker that is listed"});
    auto marker = orders::marker_for(
        rules_, proof, orders::marker_needs_ticker(rules_, proof) ? read_ticker(session_) : venues::market_price{});
    if (!proof.sends_markers) {
      note("marker", {verdict::not_checked, "orders.markers is false"});
    } else if (!marker) {
      fail("marker", "the ticker gave no price at which it cannot trade");
    } else {
      marker->label = orders::marker_label({"check", "check"}, base::to_unix_ms(session_.settings().clock.now().wall));
      const auto answer = session_.send(*marker);
      note("marker", answer.failure ? assessment{verdict::failed, answer.failure->text} : seek_marker(*marker));
    }
    return session_.connection().is_ready();
  }

  assessment seek_marker(const venues::order_request& marker) {
    for (const auto end = now() + session_.lag() + session_.settings().timeout; now() < end;) {
      const auto answer = session_.ask(&venues::machine::list_closed_orders, instrument(), false);
      const auto* listed = answer.as<venues::orders_listed>();
      if (listed == nullptr)
        return assess_list(answer, &venues::orders_listed::orders);
      const auto found = std::ranges::find(listed->orders, marker.label, &venues::order_report::label);
      if (found != listed->orders.end()) {
        note("closed_in_order", assess_order_of(session_, *listed, marker.label));
        note("list_order", assess_list_order(listed->orders));
        if (const std::string currency{venue_.orders.wide_lists.of(instrument())}; !currency.empty())
          note("currency_in_order", assess_currency_list(session_, currency, marker.label));
        if (!found->filled.is_zero())
          return {verdict::failed, "it has traded: set orders.markers to false", {{"orders.markers", "false"}}};
        return {verdict::held, fmt::format("a buy of {} at {} ended unfilled, and the closed orders list it",
                                           marker.amount.to_string(), marker.price.to_string())};
      }
      session_.connection().pause(500ms);
    }
    return {verdict::failed, "the closed orders do not list it, so it would settle no order in doubt"};
  }

  bool send_late() {
    const auto answer = session_.place(order_, label_ + "2", true);
    note_refusal("expired_order", answer, answer.failure && answer.failure->reason == venues::refusal_reason::expired);
    return session_.connection().is_ready();
  }

  bool try_stop() {
    note("reduce_only", rules_.kind == "future" && !may_be_short_
                            ? check_reduce_only(session_, order_, label_ + "9")
                            : assessment{verdict::not_checked, "it takes a future in which the account is not short"});
    has_stops_ = note("stop", rules_.kind == "future"
                                  ? check_stop(session_, order_, label_ + "6")
                                  : assessment{verdict::not_checked, "stops are for futures and perpetuals"});
    return session_.connection().is_ready();
  }

  bool trade() {
    if (!session_.settings().trades)
      return true;
    report_.trade_label = label_ + std::string{trade_label_sign};
    trade_.emplace(session_, rules_, order_.amount, label_).run([this](std::string_view name, assessment outcome) {
      note(name, std::move(outcome));
    });
    return session_.connection().is_ready();
  }

  bool try_loss() {
    const auto stop = has_stops_ ? place_stop(session_, order_, label_ + "7")
                                 : waiting_stop{base::failure{std::string{"see the check `stop`"}}};
    if (!lose_connection())
      return false;
    note("stop_after_loss",
         check_survival(session_, stop, ends_with_connection() ? "cancel-on-disconnect" : "its connection"));
    return true;
  }

  bool lose_connection() {
    constexpr std::string_view name = "lost_connection";
    const auto index = session_.orders().size();
    if (const auto why = refusal_of(session_.place(order_, label_ + "3")); !why.empty())
      return note(name, {verdict::not_checked, "its order failed: " + why});
    wait_for(index, [](const tracked_order& order) { return order.was_in_book; });
    session_.connection().drop();
    const auto since = now();
    session_.connection().pause(1s);
    if (!session_.log_in(false))
      return fail(name, "no second login: " + session_.connection().end().text);
    if (ends_with_connection()) {
      const auto sample = poll(index, true, true, since);
      return note(name,
                  held_if(session_.orders()[index].latest.cause() == venues::cancel_cause::connection_lost,
                          "the order was cancelled with its connection",
                          sample.failure.empty() ? "the order was not cancelled with its connection" : sample.failure));
    }
    const auto answer = session_.cancel(index);
    if (answer.failure && answer.failure->disposition != venues::disposition::gone)
      return note(name, {verdict::not_checked, "its cancel failed: " + answer.failure->text});
    return note(name, held_if(!answer.failure, "the order went on resting, and a new connection cancelled it",
                              "the order did not outlive its connection"));
  }

  bool try_timer() {
    if (venue_.orders.has_cancel_timer) {
      auto found = check_timer(session_, order_, label_, has_stops_);
      note("dead_man_switch", std::move(found.fires));
      note("timer_spares_others", std::move(found.spares_others));
      note("timer_spares_stops", std::move(found.spares_stops));
    }
    return true;
  }

  /// A switch for the whole account fires after the check has gone, so it is armed only where it can take nothing.
  void confirm_switch() {
    constexpr std::string_view name = "dead_man_switch";
    if (!exchange().cancel_on_disconnect || venue_.orders.end_with_connection) {
      note(name, {verdict::not_checked,
                  exchange().cancel_on_disconnect ? "this exchange needs none" : "cancel_on_disconnect is false"});
      return;
    }
    const auto answer = session_.ask(&venues::machine::list_open_orders);
    const auto* open = answer.as<venues::orders_listed>();
    const auto is_others = [this](const venues::order_report& each) { return !each.label.starts_with(label_); };
    if (open == nullptr || open->unreadable != 0)
      return;
    if (std::ranges::any_of(open->orders, is_others))
      note(name, {verdict::not_checked, "it would cancel the account's other open orders after the check"});
    else if (session_.log_in(true))
      note(name, {verdict::held, "the exchange confirms it for this account; it was not seen to fire"});
    else if (session_.connection().end().why == venues::give_up::refused)
      note(name, {verdict::failed, session_.connection().end().text, {{"cancel_on_disconnect", "false"}}});
    else
      fail(name, session_.connection().end().text);
  }

  check_session session_;
  const venues::venue& venue_;
  std::string label_; // what all labels begin with
  venues::instrument_rules rules_;
  far_order order_;
  bool may_be_short_ = true;
  bool has_stops_ = false; // one was placed and cancelled
  std::vector<lag_sample> lags_;
  std::optional<trade_check> trade_;
  check_report report_;
};

} // namespace

check_report run_check(check_settings settings) {
  return procedure{std::move(settings)}.run();
}

} // namespace cafnode::exchange_check
