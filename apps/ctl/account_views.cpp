#include "apps/ctl/account_views.hpp"

#include "runtime/base/numeric.hpp"
#include "runtime/terminal/table.hpp"

#include <fmt/format.h>

#include <map>

namespace cafnode::ctl {

namespace {

/// Large numbers lose their last places; `-o json` has them all.
cell figure_at(const value& from, std::string_view pointer, const char* unknown = "?") {
  const auto read = base::numeric::parse(text_at(from, pointer));
  if (!read)
    return {unknown};
  const auto size = read.value().magnitude();
  return {read.value()
              .rounded(size >= base::numeric::whole(100) ? 2
                       : size >= base::numeric::whole(1) ? 4
                                                         : 8)
              .to_string()};
}

column figure_column(const char* title, int importance = essential) {
  return {title, align::right, importance};
}

void add_holding(table& to, const std::string& whose, const value& row) {
  const auto size = text_at(row, "/size");
  const auto covered = text_at(row, "/protected");
  const bool is_covered = size == covered || size == "-" + covered;
  to.add({{whose, tint::bold},
          {text_at(row, "/pool")},
          {text_at(row, "/instrument")},
          {fmt::format("{} {}{}", size, text_at(row, "/unit"), is_so(row, "/certain") ? "" : " (uncertain)")},
          is_so(row, "/cost_known") ? figure_at(row, "/entry_price") : cell{"unknown", tint::warn},
          figure_at(row, "/mark_price"),
          figure_at(row, "/liquidation_price", "-"),
          {figure_at(row, "/profit/open").text + " " + text_at(row, "/currency")},
          is_covered ? cell{"all", tint::good} : cell{covered == "0" ? "none" : covered, tint::warn}});
}

void add_profit(table& to, const std::string& whose, const value& of) {
  const auto limit = loss_limit_text(of);
  to.add({{whose, tint::bold},
          figure_at(of, "/profit/day"),
          figure_at(of, "/profit/net"),
          figure_at(of, "/profit/realised"),
          figure_at(of, "/profit/open"),
          figure_at(of, "/profit/fees"),
          figure_at(of, "/profit/funding"),
          {limit.empty() ? "-" : limit, is_so(of, "/loss_limit/reached") ? tint::bad : tint::none}});
}

std::string margins_text(const value& accounts, const look& how) {
  table rows{{{"ACCOUNT"},
              {"CURRENCY"},
              figure_column("EQUITY"),
              figure_column("AVAILABLE", 50),
              figure_column("INITIAL MARGIN", 60),
              figure_column("MAINTENANCE")}};
  std::string troubles;
  for (const auto& account : list_at(accounts, "/accounts")) {
    const auto name = text_at(account, "/name");
    const auto add_balance = [&](const value& of, const char* before) {
      rows.add({{name, tint::bold},
                {before + text_at(of, "/currency")},
                figure_at(of, "/equity"),
                figure_at(of, "/available"),
                figure_at(of, "/initial_margin", "-"),
                figure_at(of, "/maintenance_margin", "-")});
    };
    if (text_at(account, "/total/currency") != "-")
      add_balance(account.at("total"), "all, in ");
    for (const auto& each : list_at(account, "/balances"))
      if (text_at(each, "/equity") != "0")
        add_balance(each, "");
    if (const auto why = text_at(account, "/trouble"); why != "-" || count_at(account, "/read_ms") == 0)
      troubles += fmt::format("{} could not be read: {}\n", name,
                              why == "-" ? "no answer has come through the node's gateway" : why);
  }
  return rows.text(how) + troubles;
}

/// The positions that an exchange states, and that the pools do not count.
std::string uncounted_text(const value& accounts, const look& how) {
  const auto size_of = [](const value& row) {
    const auto read = base::numeric::parse(text_at(row, "/size"));
    return read ? read.value() : base::numeric{};
  };
  std::map<std::pair<std::string, std::string>, base::numeric> counted;
  for (const auto& pool : list_at(accounts, "/pools"))
    for (const auto& row : list_at(pool, "/positions"))
      counted[{text_at(row, "/account"), text_at(row, "/instrument")}] += size_of(row);
  std::string out;
  for (const auto& account : list_at(accounts, "/accounts"))
    for (const auto& row : list_at(account, "/positions")) {
      const auto name = text_at(account, "/name"), instrument = text_at(row, "/instrument");
      if (const auto ours = counted[{name, instrument}]; ours != size_of(row))
        out += tinted(fmt::format("{} held {} {} at its last reading, and these nodes count {}", name,
                                  text_at(row, "/size"), instrument, ours.to_string()),
                      tint::warn, how) +
               "\n";
    }
  return out;
}

} // namespace

std::string loss_limit_text(const value& limited) {
  const auto amount = text_at(limited, "/loss_limit/max_loss");
  const auto slippage = text_at(limited, "/loss_limit/flatten_percent");
  return amount == "-" ? std::string{}
                       : fmt::format("{} {}{}{}", amount, text_at(limited, "/loss_limit/currency"),
                                     slippage == "-" ? "" : ", then flattened within " + slippage + "%",
                                     is_so(limited, "/loss_limit/reached") ? " (reached)" : "");
}

std::string accounts_text(const value& accounts, const look& how, bool is_whole) {
  const auto currency = text_at(accounts, "/currency");
  table held{{{"FOR"},
              {"POOL", align::left, 40},
              {"INSTRUMENT"},
              figure_column("SIZE"),
              figure_column("ENTRY", 80),
              figure_column("MARK", 50),
              figure_column("LIQUIDATION", 60),
              figure_column("OPEN"),
              figure_column("STOP")}};
  table profits{{{"FOR"},
                 figure_column("TODAY"),
                 figure_column("NET"),
                 figure_column("REALISED", 70),
                 figure_column("OPEN", 70),
                 figure_column("FEES", 50),
                 figure_column("FUNDING", 40),
                 {"LOSS LIMIT", align::left, 60}}};
  bool holds_any = false;
  for (const auto& [list, word] : {std::pair{"/keys", "key "}, std::pair{"/pools", "pool "}})
    for (const auto& each : list_at(accounts, list)) {
      add_profit(profits, word + text_at(each, "/name"), each);
      for (const auto& row : list_at(each, "/positions"))
        if (text_at(row, "/size") != "0") {
          add_holding(held, word + text_at(each, "/name"), row);
          holds_any = true;
        }
    }
  for (const auto& each : list_at(accounts, "/accounts"))
    add_profit(profits, text_at(each, "/name"), each);
  add_profit(profits, "all", accounts);
  const auto uncounted = is_whole ? uncounted_text(accounts, how) : "";
  auto out = (holds_any ? held.text(how) : "these nodes count no open position\n") + uncounted;
  for (const auto& each : list_at(accounts, "/exposure"))
    out += fmt::format("exposure: {} {}, worth {} {}{}\n", figure_at(each, "/size").text, text_at(each, "/coin"),
                       figure_at(each, "/value").text, currency, is_so(each, "/certain") ? "" : " (uncertain)");
  out += fmt::format("\nprofit in {}\n{}", currency, profits.text(how));
  for (const auto& each : list_at(accounts, "/missing"))
    out += tinted("not known: " + text_at(each, ""), tint::warn, how) + "\n";
  return list_at(accounts, "/accounts").empty() ? out : out + "\n" + margins_text(accounts, how);
}

std::string flatten_text(const value& result, const std::string& whose, const look& how) {
  if (is_so(result, "/flat"))
    return fmt::format("{} is flat, and halted until `cafctl resume`\n", whose);
  auto out = fmt::format("{} is halted, but not flat{}:\n", whose,
                         is_so(result, "/running") ? " yet; the flatten goes on" : "");
  for (const auto& each : list_at(result, "/left"))
    out += "  " +
           wrapped(fmt::format("{} {} in {}: {}", text_at(each, "/size"), text_at(each, "/instrument"),
                               text_at(each, "/pool"), text_at(each, "/why")),
                   4, how) +
           "\n";
  return out;
}

} // namespace cafnode::ctl
