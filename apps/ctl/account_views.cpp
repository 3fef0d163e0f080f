#include "apps/ctl/account_views.hpp"

#include "runtime/base/numeric.hpp"
#include "runtime/terminal/table.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <map>
#include <set>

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

base::numeric decimal_at(const value& from, std::string_view pointer) {
  const auto read = base::numeric::parse(text_at(from, pointer));
  return read ? read.value() : base::numeric{};
}

column figure_column(const char* title, int importance = essential) {
  return {title, align::right, importance};
}

void add_holding(table& to, const std::string& whose, const value& row) {
  const auto size = text_at(row, "/size");
  const auto covered = text_at(row, "/protected");
  const bool is_covered = covered != "0" && (size == covered || size == "-" + covered);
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
  // An account's positions are the exchange's own, and have no such field.
  const bool is_exact = std::ranges::all_of(list_at(of, "/positions"), [](const value& row) {
    return text_at(row, "/exact") == "-" || is_so(row, "/exact");
  });
  to.add({{is_exact ? whose : whose + " (inexact)", tint::bold},
          figure_at(of, "/profit/day"),
          figure_at(of, "/profit/net"),
          figure_at(of, "/profit/realised"),
          figure_at(of, "/profit/open"),
          figure_at(of, "/profit/fees"),
          figure_at(of, "/profit/funding"),
          {limit.empty() ? "-" : limit, is_so(of, "/loss_limit/reached") ? tint::bad : tint::none}});
}

std::string wallets_text(const value& accounts, const look& how) {
  std::string out;
  for (const auto& account : list_at(accounts, "/accounts"))
    for (const auto& wallet : list_at(account, "/wallet"))
      if (const auto since_ms = count_at(wallet, "/since_ms"); is_so(wallet, "/differs"))
        out += tinted(fmt::format(
                          "since {:02}:{:02} UTC the equity of {} has changed by {} {}, but its pools count {} {}: "
                          "look for other trades, transfers or fees at the exchange",
                          since_ms / 3'600'000 % 24, since_ms / 60'000 % 60, text_at(account, "/name"),
                          text_at(wallet, "/equity_change"), text_at(wallet, "/currency"), text_at(wallet, "/counted"),
                          text_at(wallet, "/currency")),
                      tint::warn, how) +
               "\n";
  return out;
}

std::string margins_text(const value& accounts, const look& how) {
  table rows{{{"ACCOUNT"},
              {"CURRENCY"},
              figure_column("EQUITY"),
              figure_column("AVAILABLE", 50),
              figure_column("INITIAL MARGIN", 60),
              figure_column("MAINTENANCE")}};
  std::string leverages, troubles;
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
    for (const auto& each : list_at(account, "/positions"))
      if (const auto leverage = text_at(each, "/leverage"); leverage != "-")
        leverages += fmt::format("leverage: {}x for {} in {}\n", leverage, text_at(each, "/instrument"), name);
    if (const auto why = text_at(account, "/trouble"); why != "-" || count_at(account, "/read_ms") == 0)
      troubles += fmt::format("{} could not be read: {}\n", name,
                              why == "-" ? "no answer has come through the node's gateway" : why);
  }
  return rows.text(how) + leverages + troubles + wallets_text(accounts, how);
}

/// The positions that an exchange states, and that the pools do not count.
std::string uncounted_text(const value& accounts, const look& how) {
  std::map<std::pair<std::string, std::string>, base::numeric> counted;
  for (const auto& pool : list_at(accounts, "/pools"))
    for (const auto& row : list_at(pool, "/positions"))
      counted[{text_at(row, "/account"), text_at(row, "/instrument")}] += decimal_at(row, "/size");
  std::string out;
  for (const auto& account : list_at(accounts, "/accounts"))
    for (const auto& row : list_at(account, "/positions")) {
      const auto name = text_at(account, "/name"), instrument = text_at(row, "/instrument");
      if (const auto ours = counted[{name, instrument}]; ours != decimal_at(row, "/size"))
        out += tinted(fmt::format("{} held {} {} at its last reading, and these nodes count {}", name,
                                  text_at(row, "/size"), instrument, ours.to_string()),
                      tint::warn, how) +
               "\n";
    }
  return out;
}

std::string outside_text(const value& accounts) {
  std::string out;
  for (const auto& account : list_at(accounts, "/accounts"))
    for (const auto& row : list_at(account, "/outside"))
      out += fmt::format("outside its pools, {} holds {} {}\n", text_at(account, "/name"), text_at(row, "/size"),
                         text_at(row, "/instrument"));
  return out;
}

using counted_sizes = std::map<std::array<std::string, 3>, base::numeric>; // by pool, instrument and key or "-"

counted_sizes sizes_in(const value& accounts) {
  counted_sizes sizes;
  for (const auto* list : {"/keys", "/pools"})
    for (const auto& each : list_at(accounts, list))
      for (const auto& row : list_at(each, "/positions"))
        sizes[{text_at(row, "/pool"), text_at(row, "/instrument"), text_at(row, "/key")}] = decimal_at(row, "/size");
  return sizes;
}

/// Where keys count what their pool does not hold.
std::string overcounted_text(const value& accounts, const look& how) {
  auto sizes = sizes_in(accounts);
  counted_sizes of_keys;
  for (const auto& [place, size] : sizes)
    if (place[2] != "-")
      of_keys[{place[0], place[1], "-"}] += size;
  std::string out;
  for (const auto& [place, sum] : of_keys)
    if (const auto own = sizes[place]; sum < std::min(base::numeric{}, own) || sum > std::max(base::numeric{}, own))
      out += tinted(fmt::format("the keys of {} count {} {} together, and the pool counts {}", place[0],
                                sum.to_string(), place[1], own.to_string()),
                    tint::warn, how) +
             "\n";
  return out;
}

} // namespace

std::string oversized_text(const value& accounts, const value& orders, const look& how) {
  std::set<std::string> pools;
  for (const auto& account : list_at(accounts, "/accounts"))
    for (const auto& each : list_at(account, "/pools"))
      pools.insert(text_at(each, ""));
  std::map<std::array<std::string, 5>, base::numeric> sums;
  for (const auto& each : list_at(orders, "/orders")) {
    const auto connection = text_at(each, "/connection"), trigger = text_at(each, "/trigger");
    const auto pool = pools.contains(connection) ? connection : connection.substr(0, connection.rfind('-'));
    if (trigger != "-" && is_so(each, "/reduce_only") && is_so(each, "/wanted") && !is_so(each, "/fired") &&
        pools.contains(pool))
      sums[{pool, text_at(each, "/instrument"), text_at(each, "/key"), text_at(each, "/side"), trigger}] +=
          decimal_at(each, "/remainder");
  }
  auto sizes = sizes_in(accounts);
  std::string out;
  for (const auto& [whose, sum] : sums) {
    const auto& [pool, instrument, key, side, trigger] = whose;
    const auto size = sizes[{pool, instrument, key}];
    if (const auto room = side == "sell" ? size : -size; sum > room)
      out += tinted(fmt::format("{} counts {} {} in {}, and its {} {} {}: {}", key == "-" ? "the pool" : "key " + key,
                                size.to_string(), instrument, pool,
                                trigger == "stop_loss" ? "stop-losses" : "take-profits", side, sum.to_string(),
                                room > base::numeric{} ? "the rest can close another's position"
                                                       : "they guard no position of its own"),
                    tint::warn, how) +
             "\n";
  }
  if (orders.is_null() || text_at(orders, "/next") != "-")
    out += "not all orders were read, so stops may exceed their positions\n";
  return out;
}

std::string uncertain_lines(const value& strategies, const look& how) {
  std::set<std::array<std::string, 3>> restricted; // they have lines of their own
  for (const auto& each : list_at(strategies, "/restrictions"))
    restricted.insert({text_at(each, "/scope"), text_at(each, "/pool"), text_at(each, "/instrument")});
  std::string out;
  for (const auto& [list, word] : {std::pair{"/keys", "key"}, std::pair{"/pools", "pool"}})
    for (const auto& each : list_at(strategies, list))
      for (const auto& row : list_at(each, "/usage"))
        if (text_at(row, "/certain") == "no" &&
            !restricted.contains({fmt::format("{}:{}", word, text_at(each, "/name")), text_at(row, "/pool"),
                                  text_at(row, "/instrument")}))
          out += tinted(fmt::format("uncertain    {} {}: {} {} in {}, until `cafctl position set`", word,
                                    text_at(each, "/name"), text_at(row, "/position"), text_at(row, "/instrument"),
                                    text_at(row, "/pool")),
                        tint::warn, how) +
                 "\n";
  return out;
}

std::string loss_limit_text(const value& limited) {
  const auto amount = text_at(limited, "/loss_limit/max_loss");
  const auto slippage = text_at(limited, "/loss_limit/flatten_percent");
  return amount == "-" ? std::string{}
                       : fmt::format("{} {}{}{}", amount, text_at(limited, "/loss_limit/currency"),
                                     slippage == "-" ? "" : ", then flattened within " + slippage + "%",
                                     is_so(limited, "/loss_limit/reached") ? " (reached)" : "");
}

std::string accounts_text(const value& accounts, const value& orders, const look& how, bool is_whole) {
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
        if (text_at(row, "/size") != "0" || !is_so(row, "/certain")) {
          add_holding(held, word + text_at(each, "/name"), row);
          holds_any = true;
        }
    }
  for (const auto& each : list_at(accounts, "/accounts"))
    add_profit(profits, text_at(each, "/name"), each);
  add_profit(profits, "all", accounts);
  const auto uncounted =
      is_whole ? outside_text(accounts) + uncounted_text(accounts, how) + overcounted_text(accounts, how) : "";
  auto out = (holds_any ? held.text(how) : "these nodes count no open position\n") + uncounted +
             oversized_text(accounts, orders, how);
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
    return fmt::format("{} is flat, and halted until `cafctl resume --{}`\n", whose,
                       whose.starts_with("all") ? "all" : whose);
  auto out = fmt::format("{} is halted, but not flat{}:\n", whose,
                         is_so(result, "/running") || is_so(result, "/standing") ? " yet; the flatten goes on" : "");
  for (const auto& each : list_at(result, "/left"))
    out += "  " +
           wrapped(fmt::format("{} {} in {}: {}", text_at(each, "/size"), text_at(each, "/instrument"),
                               text_at(each, "/pool"), text_at(each, "/why")),
                   4, how) +
           "\n";
  return out;
}

} // namespace cafnode::ctl
