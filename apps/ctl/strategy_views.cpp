#include "apps/ctl/strategy_views.hpp"

#include "apps/ctl/account_views.hpp"
#include "control/generated/received.hpp"
#include "runtime/terminal/table.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::ctl {

namespace {

std::string halt_word(received<api::halt> halt) {
  return halt.mode() == "halted" ? "halted" : "reduce-only";
}

cell key_state(received<api::strategy_key> key) {
  const auto state = text_of(key.state());
  if (state == "held" || state == "not held") {
    const auto waiting = std::ranges::count_if(key.sessions(), [](auto session) { return session.waiting().get(); });
    return {fmt::format("{}, {} waiting", state, waiting), state == "held" ? tint::good : tint::warn};
  }
  if (state == "halted" || state == "reduce-only")
    return {state, tint::bad};
  if (state == "active" || state == "node lost")
    return {state, state == "active" ? tint::good : tint::warn};
  return {state, state == "revoked" ? tint::dim : tint::none};
}

std::string lease_text(received<api::strategy_key> key) {
  if (!key.may_trade().get())
    return "-";
  if (is_given(key.lease_in_use_ms()))
    return span_text(key.lease_in_use_ms().get());
  return key.lease_ms().get() == 0 ? "off" : "up to " + span_text(key.lease_ms().get());
}

std::string session_nodes(received<api::strategy_key> key) {
  std::string out;
  for (const auto each : key.sessions())
    if (const auto nodes = comma_list(each.nodes(), ",");
        !each.node_lost().get() && !each.waiting().get() && out.find(nodes) == std::string::npos)
      out += (out.empty() ? "" : ",") + nodes;
  return out.empty() ? "-" : out;
}

void add_scope_rows(table& limits, table& usage, const std::string& scope, received<api::limited> each) {
  const auto rows = each.limits();
  const bool has_any = !rows.empty() && !is_given(rows.front().instrument());
  if (!has_any && (each.max_rate().get() != 0 || rows.empty()))
    limits.add({{scope, tint::bold}, {"any"}, {"-"}, {"-"}, {"-"}, {"-"}, {text_of(each.max_rate())}});
  for (const auto& row : rows) {
    const bool is_any = !is_given(row.instrument());
    const auto limit = [](received<api::decimal> figure, const std::string& unit) {
      const auto text = text_of(figure);
      return cell{text == "0" ? "off" : text == "-" ? text : text + unit};
    };
    const auto named = [](auto unit) { return is_given(unit) ? " " + text_of(unit) : std::string{}; };
    limits.add({{scope, tint::bold},
                {is_any ? "any" : text_of(row.instrument())},
                limit(row.max_amount(), named(row.amount_unit())),
                limit(row.max_value(), named(row.value_unit())),
                limit(row.collar_percent(), "%"),
                limit(row.max_position(), named(row.position_unit())),
                {is_any ? text_of(each.max_rate()) : "-"}});
  }
  for (const auto row : each.usage()) {
    constexpr std::int64_t nearly_full = 80;
    const auto used = text_of(row.used_percent());
    usage.add({{scope, tint::bold},
               {text_of(row.instrument())},
               {text_of(row.pool())},
               row.certain().is_false() ? cell{text_of(row.position()) + " (uncertain)", tint::warn}
                                        : cell{text_of(row.position())},
               {text_of(row.buying())},
               {text_of(row.selling())},
               {text_of(row.at_worst())},
               {used == "-" ? used : used + "%", row.used_percent().get() >= nearly_full ? tint::warn : tint::none}});
  }
}

/// The limits of some keys and pools, and their usage.
class limit_tables {
public:
  void add(const std::string& scope, received<api::limited> limited) {
    add_scope_rows(limits_, usage_, scope, limited);
    if (const auto limit = loss_limit_text(limited.loss_limit()); !limit.empty())
      losses_ += fmt::format("daily loss of {}: {}\n", scope, limit);
    if (is_given(limited.option_slippage_percent()))
      losses_ += fmt::format("flattens of {} trade options within {} % of the mark price\n", scope,
                             text_of(limited.option_slippage_percent()));
    has_rows_ = true;
    has_usage_ = has_usage_ || !limited.usage().empty();
  }

  [[nodiscard]] std::string text(const look& how) const {
    return (has_rows_ ? limits_.text(how) : "no limits; `cafctl limit set` sets them\n") + losses_ +
           (has_usage_ ? "\n" + usage_.text(how) : "");
  }

private:
  static column right(const char* title) { return {title, align::right}; }

  table limits_{
      {{"FOR"}, {"INSTRUMENT"}, right("AMOUNT"), right("VALUE"), right("COLLAR"), right("POSITION"), right("RATE")}};
  table usage_{{{"FOR"},
                {"INSTRUMENT"},
                {"POOL"},
                right("POSITION"),
                right("BUYING"),
                right("SELLING"),
                right("AT WORST"),
                right("USED")}};
  std::string losses_;
  bool has_rows_ = false;
  bool has_usage_ = false;
};

std::string market_head(auto data, const look& how) {
  return fmt::format("{} on {}{}\n", tinted(text_of(data.instrument()), tint::bold, how), data.exchange(),
                     !is_given(data.relayed_by()) ? "" : ", relayed by " + text_of(data.relayed_by()));
}

} // namespace

std::string new_key_text(received<api::new_key> made) {
  const bool is_in_file = !is_given(made.secret());
  return fmt::format("key      {}\nsecret   {}\ngateway  {}\n{}", made.key(),
                     is_in_file ? "in " + text_of(made.json()["secret_file"]) : text_of(made.secret()), made.url(),
                     is_in_file ? "" : "The secret is not shown again.\n");
}

std::string keys_text(received<api::strategies> strategies, const look& how) {
  if (strategies.keys().empty())
    return "no keys; `cafctl key create NAME` makes one\n" +
           halt_lines(strategies.halts(), strategies.restrictions(), how);
  table rows{{{"KEY"},
              {"STATE"},
              {"POOLS", align::left, 70},
              {"ORDERS", align::right},
              {"SESSIONS", align::right, 55},
              {"AT", align::left, 60},
              {"LEASE", align::right, 50},
              {"LIMITS", align::left, 40}}};
  for (const auto key : strategies.keys()) {
    const bool trades = key.may_trade().get();
    const bool has_limits =
        !key.limits().empty() || key.max_rate().get() != 0 || !loss_limit_text(key.loss_limit()).empty();
    rows.add({{text_of(key.name()), tint::bold},
              key_state(key),
              {key.pools().empty() ? "all" : comma_list(key.pools(), ",")},
              {text_of(key.open_orders())},
              {std::to_string(key.sessions().size())},
              {session_nodes(key)},
              {lease_text(key)},
              {!trades      ? "-"
               : has_limits ? "yes"
                            : "none"}});
  }
  return rows.text(how) + halt_lines(strategies.halts(), strategies.restrictions(), how);
}

std::string key_text(received<api::strategy_key> key, const look& how) {
  limit_tables tables;
  tables.add("key " + text_of(key.name()), key);
  return fmt::format("key    {}{}\npools  {}\n\n{}", text_of(key.name()),
                     key.revoked().get()          ? " (revoked)"
                     : key.may_trade().is_false() ? " (read-only)"
                     : key.exclusive().get()      ? " (exclusive)"
                                                  : "",
                     key.pools().empty() ? "all" : comma_list(key.pools(), ", "), tables.text(how));
}

std::string limits_text(received<api::strategies> strategies, const look& how) {
  limit_tables tables;
  for (const auto key : strategies.keys())
    if (!key.may_trade().is_false() && !key.revoked().get())
      tables.add("key " + text_of(key.name()), key);
  for (const auto pool : strategies.pools())
    tables.add("pool " + text_of(pool.name()), pool);
  return tables.text(how) + halt_lines(strategies.halts(), strategies.restrictions(), how);
}

std::string halt_lines(received<api::list<api::halt>> halts, received<api::list<api::restriction>> restrictions,
                       const look& how) {
  std::string out;
  for (const auto halt : halts) {
    auto scope = text_of(halt.scope());
    std::ranges::replace(scope, ':', ' ');
    const auto reason = text_of(halt.reason());
    out += tinted(fmt::format("{:<13}{}{}{}", halt_word(halt), scope == "all" ? "all trading" : scope,
                              halt.local().get() ? " (at this node; the cluster's log does not have it yet)" : "",
                              reason == "-" ? "" : ": " + reason),
                  tint::bad, how) +
           "\n";
    if (halt.flatten().is_object())
      out += fmt::format("{:<13}{}\n", "", wrapped(text_of(halt.flatten().text()), 13, how));
  }
  for (const auto each : restrictions) {
    auto scope = text_of(each.scope());
    std::ranges::replace(scope, ':', ' ');
    out += tinted(fmt::format("{:<13}{}: {} in {}, after a {}, until `cafctl position set`", "reduce-only", scope,
                              each.instrument(), each.pool(),
                              is_given(each.word()) ? "booking `" + text_of(each.word()) + "`" : text_of(each.cause())),
                  tint::bad, how) +
           "\n";
  }
  return out;
}

std::string ticker_text(received<api::market_ticker> ticker, const look& how) {
  return market_head(ticker, how) + fmt::format("bid    {} x {}\nask    {} x {}\nlast   {}\nmark   {}\nindex  {}\n",
                                                ticker.bid(), ticker.bid_amount(), ticker.ask(), ticker.ask_amount(),
                                                ticker.last(), ticker.mark(), ticker.index());
}

std::string book_text(received<api::market_book> book, const look& how) {
  table rows{{{"AMOUNT", align::right}, {"BID", align::right}, {"ASK", align::right}, {"AMOUNT", align::right}}};
  for (std::size_t at = 0; at < std::max(book.bids().size(), book.asks().size()); ++at) {
    const auto bid = book.bids()[at], ask = book.asks()[at]; // price and amount
    rows.add({{text_of(bid[1])}, {text_of(bid[0]), tint::good}, {text_of(ask[0]), tint::bad}, {text_of(ask[1])}});
  }
  return market_head(book, how) + rows.text(how);
}

std::string gateway_text(received<api::gateway_status> gateway, const look& how) {
  table rows{{{"EXCHANGE"},
              {"MARKET DATA"},
              {"CHANNELS", align::right},
              {"STALE", align::right},
              {"TROUBLE", align::left, essential, 30}}};
  for (const auto each : gateway.markets())
    rows.add({{text_of(each.exchange()), tint::bold},
              {!is_given(each.relayed_by()) ? text_of(each.state()) : "relayed by " + text_of(each.relayed_by())},
              {text_of(each.channels())},
              {text_of(each.stale())},
              {text_of(each.trouble())}});
  return fmt::format("native API     {0}/v1\nDeribit's API  {0}/ws/api/v2\nsockets        {1} of {2}\n", gateway.url(),
                     gateway.sockets(), gateway.sockets_max()) +
         (gateway.markets().empty() ? "" : "\n" + rows.text(how));
}

} // namespace cafnode::ctl
