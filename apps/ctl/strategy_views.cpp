#include "apps/ctl/strategy_views.hpp"

#include "apps/ctl/account_views.hpp"
#include "runtime/terminal/table.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::ctl {

namespace {

std::string joined_at(const value& from, std::string_view pointer) {
  std::string out;
  for (const auto& each : list_at(from, pointer))
    out += (out.empty() ? "" : ",") + text_at(each, "");
  return out;
}

std::string halt_word(const value& halt) {
  return text_at(halt, "/mode") == "halted" ? "halted" : "reduce-only";
}

cell key_state(const value& key, const value& strategies) {
  if (is_so(key, "/revoked"))
    return {"revoked", tint::dim};
  if (!is_so(key, "/may_trade"))
    return {"read-only"};
  const auto& pools = list_at(key, "/pools");
  std::string strictest;
  for (const auto& halt : list_at(strategies, "/halts")) {
    const auto scope = text_at(halt, "/scope");
    if (scope == "all" || scope == "key:" + text_at(key, "/name") ||
        (pools.size() == 1 && scope == "pool:" + text_at(pools.front(), "")))
      strictest = strictest == "halted" ? strictest : halt_word(halt);
  }
  if (!strictest.empty())
    return {strictest, tint::bad};
  const auto& sessions = list_at(key, "/sessions");
  if (sessions.empty())
    return {count_at(key, "/open_orders") == 0 ? "idle" : count_at(key, "/lease_ms") == 0 ? "active" : "cancelling"};
  const bool is_lost = std::ranges::all_of(sessions, [](const value& each) { return is_so(each, "/node_lost"); });
  return is_lost ? cell{"node lost", tint::warn} : cell{"active", tint::good};
}

std::string session_nodes(const value& key) {
  std::string out;
  for (const auto& each : list_at(key, "/sessions"))
    if (const auto nodes = joined_at(each, "/nodes");
        !is_so(each, "/node_lost") && out.find(nodes) == std::string::npos)
      out += (out.empty() ? "" : ",") + nodes;
  return out.empty() ? "-" : out;
}

void add_scope_rows(table& limits, table& usage, const std::string& scope, const value& each) {
  const auto& rows = list_at(each, "/limits");
  const bool has_any = !rows.empty() && text_at(rows.front(), "/instrument") == "-";
  if (!has_any && (count_at(each, "/max_rate") != 0 || rows.empty()))
    limits.add({{scope, tint::bold}, {"any"}, {"-"}, {"-"}, {"-"}, {"-"}, {text_at(each, "/max_rate")}});
  for (const auto& row : rows) {
    const bool is_any = text_at(row, "/instrument") == "-";
    const auto limit = [&row](std::string_view name, const char* unit = "") {
      const auto text = text_at(row, name);
      return cell{text == "0" ? "off" : text == "-" ? text : text + unit};
    };
    limits.add({{scope, tint::bold},
                {is_any ? "any" : text_at(row, "/instrument")},
                limit("/max_amount"),
                limit("/max_value"),
                limit("/collar_percent", "%"),
                limit("/max_position"),
                {is_any ? text_at(each, "/max_rate") : "-"}});
  }
  for (const auto& row : list_at(each, "/usage")) {
    constexpr std::int64_t nearly_full = 80;
    const auto used = text_at(row, "/used_percent");
    usage.add(
        {{scope, tint::bold},
         {text_at(row, "/instrument")},
         {text_at(row, "/pool")},
         text_at(row, "/certain") == "no" ? cell{text_at(row, "/position") + " (uncertain)", tint::warn}
                                          : cell{text_at(row, "/position")},
         {text_at(row, "/buying")},
         {text_at(row, "/selling")},
         {text_at(row, "/at_worst")},
         {used == "-" ? used : used + "%", count_at(row, "/used_percent") >= nearly_full ? tint::warn : tint::none}});
  }
}

std::string market_head(const value& data, const look& how) {
  return fmt::format("{} on {}{}\n", tinted(text_at(data, "/instrument"), tint::bold, how), text_at(data, "/exchange"),
                     text_at(data, "/relayed_by") == "-" ? "" : ", relayed by " + text_at(data, "/relayed_by"));
}

} // namespace

std::string new_key_text(const value& made) {
  const bool is_in_file = text_at(made, "/secret") == "-";
  return fmt::format("key      {}\nsecret   {}\ngateway  {}\n{}", text_at(made, "/key"),
                     is_in_file ? "in " + text_at(made, "/secret_file") : text_at(made, "/secret"),
                     text_at(made, "/url"), is_in_file ? "" : "The secret is not shown again.\n");
}

std::string keys_text(const value& strategies, const look& how) {
  if (list_at(strategies, "/keys").empty())
    return "no keys; `cafctl key create NAME` makes one\n" + halt_lines(strategies, how);
  table rows{{{"KEY"},
              {"STATE"},
              {"POOLS", align::left, 70},
              {"ORDERS", align::right},
              {"AT", align::left, 60},
              {"LEASE", align::right, 50},
              {"LIMITS", align::left, 40}}};
  for (const auto& key : list_at(strategies, "/keys")) {
    const bool trades = is_so(key, "/may_trade");
    const bool has_limits =
        !list_at(key, "/limits").empty() || count_at(key, "/max_rate") != 0 || !loss_limit_text(key).empty();
    rows.add({{text_at(key, "/name"), tint::bold},
              key_state(key, strategies),
              {list_at(key, "/pools").empty() ? "all" : joined_at(key, "/pools")},
              {text_at(key, "/open_orders")},
              {session_nodes(key)},
              {!trades                           ? "-"
               : count_at(key, "/lease_ms") == 0 ? "off"
                                                 : span_text(count_at(key, "/lease_ms"))},
              {!trades      ? "-"
               : has_limits ? "yes"
                            : "none"}});
  }
  return rows.text(how) + halt_lines(strategies, how);
}

std::string limits_text(const value& strategies, const look& how) {
  const auto right = [](const char* title) { return column{title, align::right}; };
  table limits{
      {{"FOR"}, {"INSTRUMENT"}, right("AMOUNT"), right("VALUE"), right("COLLAR"), right("POSITION"), right("RATE")}};
  table usage{{{"FOR"},
               {"INSTRUMENT"},
               {"POOL"},
               right("POSITION"),
               right("BUYING"),
               right("SELLING"),
               right("AT WORST"),
               right("USED")}};
  std::string losses;
  bool has_rows = false;
  bool has_usage = false;
  for (const auto& [list, word] : {std::pair{"/keys", "key "}, std::pair{"/pools", "pool "}})
    for (const auto& each : list_at(strategies, list))
      if (text_at(each, "/may_trade") != "no" && !is_so(each, "/revoked")) {
        add_scope_rows(limits, usage, word + text_at(each, "/name"), each);
        if (const auto limit = loss_limit_text(each); !limit.empty())
          losses += fmt::format("daily loss of {}{}: {}\n", word, text_at(each, "/name"), limit);
        has_rows = true;
        has_usage = has_usage || !list_at(each, "/usage").empty();
      }
  return (has_rows ? limits.text(how) : "no limits; `cafctl limit set` sets them\n") + losses +
         (has_usage ? "\n" + usage.text(how) : "") + halt_lines(strategies, how);
}

std::string halt_lines(const value& document, const look& how) {
  std::string out;
  for (const auto& halt : list_at(document, "/halts")) {
    auto scope = text_at(halt, "/scope");
    std::ranges::replace(scope, ':', ' ');
    const auto reason = text_at(halt, "/reason");
    out += tinted(fmt::format("{:<13}{}{}{}", halt_word(halt), scope == "all" ? "all trading" : scope,
                              is_so(halt, "/local") ? " (at this node; the cluster's log does not have it yet)" : "",
                              reason.empty() || reason == "-" ? "" : ": " + reason),
                  tint::bad, how) +
           "\n";
  }
  for (const auto& each : list_at(document, "/restrictions")) {
    auto scope = text_at(each, "/scope");
    std::ranges::replace(scope, ':', ' ');
    out += tinted(fmt::format("{:<13}{}: {} in {}, after a {}, until `cafctl position set`", "reduce-only", scope,
                              text_at(each, "/instrument"), text_at(each, "/pool"), text_at(each, "/cause")),
                  tint::bad, how) +
           "\n";
  }
  return out;
}

std::string ticker_text(const value& ticker, const look& how) {
  return market_head(ticker, how) +
         fmt::format("bid    {} x {}\nask    {} x {}\nlast   {}\nmark   {}\nindex  {}\n", text_at(ticker, "/bid"),
                     text_at(ticker, "/bid_amount"), text_at(ticker, "/ask"), text_at(ticker, "/ask_amount"),
                     text_at(ticker, "/last"), text_at(ticker, "/mark"), text_at(ticker, "/index"));
}

std::string book_text(const value& book, const look& how) {
  table rows{{{"AMOUNT", align::right}, {"BID", align::right}, {"ASK", align::right}, {"AMOUNT", align::right}}};
  for (std::size_t at = 0; at < std::max(list_at(book, "/bids").size(), list_at(book, "/asks").size()); ++at) {
    const auto part = [&](const char* side, int which) {
      return text_at(book, fmt::format("/{}/{}/{}", side, at, which));
    };
    rows.add({{part("bids", 1)}, {part("bids", 0), tint::good}, {part("asks", 0), tint::bad}, {part("asks", 1)}});
  }
  return market_head(book, how) + rows.text(how);
}

std::string gateway_text(const value& gateway, const look& how) {
  table rows{{{"EXCHANGE"},
              {"MARKET DATA"},
              {"CHANNELS", align::right},
              {"STALE", align::right},
              {"TROUBLE", align::left, essential, 30}}};
  for (const auto& each : list_at(gateway, "/markets"))
    rows.add(
        {{text_at(each, "/exchange"), tint::bold},
         {text_at(each, "/relayed_by") == "-" ? text_at(each, "/state") : "relayed by " + text_at(each, "/relayed_by")},
         {text_at(each, "/channels")},
         {text_at(each, "/stale")},
         {text_at(each, "/trouble")}});
  return fmt::format("native API     {0}/v1\nDeribit's API  {0}/ws/api/v2\nsockets        {1} of {2}\n",
                     text_at(gateway, "/url"), text_at(gateway, "/sockets"), text_at(gateway, "/sockets_max")) +
         (list_at(gateway, "/markets").empty() ? "" : "\n" + rows.text(how));
}

} // namespace cafnode::ctl
