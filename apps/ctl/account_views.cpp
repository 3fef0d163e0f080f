#include "apps/ctl/account_views.hpp"

#include "control/generated/received.hpp"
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
cell figure_cell(received<api::decimal> figure, const char* unknown = "?") {
  const auto read = base::numeric::parse(figure.get());
  if (!read)
    return {unknown};
  const auto size = read.value().magnitude();
  return {read.value()
              .rounded(size >= base::numeric::whole(100) ? 2
                       : size >= base::numeric::whole(1) ? 4
                                                         : 8)
              .to_string()};
}

base::numeric decimal_or_zero(received<api::decimal> figure) {
  const auto read = base::numeric::parse(figure.get());
  return read ? read.value() : base::numeric{};
}

column figure_column(const char* title, int importance = essential) {
  return {title, align::right, importance};
}

void add_holding(table& to, const std::string& whose, received<api::holding> row) {
  const auto size = text_of(row.size());
  const auto covered = text_of(row.protected_());
  const bool is_covered = covered != "0" && (size == covered || size == "-" + covered);
  to.add({{whose, tint::bold},
          {text_of(row.pool())},
          {text_of(row.instrument())},
          {fmt::format("{} {}{}", size, row.unit(), row.certain().get() ? "" : " (uncertain)")},
          row.cost_known().get() ? figure_cell(row.entry_price()) : cell{"unknown", tint::warn},
          figure_cell(row.mark_price()),
          figure_cell(row.liquidation_price(), "-"),
          {figure_cell(row.profit().open()).text + " " + text_of(row.currency())},
          is_covered ? cell{"all", tint::good} : cell{covered == "0" ? "none" : covered, tint::warn}});
}

void add_profit(table& to, const std::string& whose, received<api::profit> profit,
                received<api::loss_limit> limit = {}) {
  to.add({{whose, tint::bold},
          figure_cell(profit.day()),
          figure_cell(profit.net()),
          figure_cell(profit.realised()),
          figure_cell(profit.open()),
          figure_cell(profit.fees()),
          figure_cell(profit.funding()),
          {is_given(limit.max_loss()) ? loss_limit_text(limit) : "-", limit.reached().get() ? tint::bad : tint::none}});
}

std::string wallets_text(received<api::accounts> accounts, const look& how) {
  std::string out;
  for (const auto account : accounts.accounts())
    for (const auto wallet : account.wallet())
      if (const auto since_ms = wallet.since_ms().get(); wallet.differs().get())
        out += tinted(fmt::format(
                          "since {:02}:{:02} UTC the equity of {} has changed by {} {}, but its pools count {} {}: "
                          "look for other trades, transfers or fees at the exchange",
                          since_ms / 3'600'000 % 24, since_ms / 60'000 % 60, account.name(), wallet.equity_change(),
                          wallet.currency(), wallet.counted(), wallet.currency()),
                      tint::warn, how) +
               "\n";
  return out;
}

std::string margins_text(received<api::accounts> accounts, const look& how) {
  table rows{{{"ACCOUNT"},
              {"CURRENCY"},
              figure_column("EQUITY"),
              figure_column("AVAILABLE", 50),
              figure_column("INITIAL MARGIN", 60),
              figure_column("MAINTENANCE")}};
  std::string leverages, troubles;
  for (const auto account : accounts.accounts()) {
    const auto name = text_of(account.name());
    const auto add_balance = [&](received<api::account_balance> of, const char* before) {
      rows.add({{name, tint::bold},
                {before + text_of(of.currency())},
                figure_cell(of.equity()),
                figure_cell(of.available()),
                figure_cell(of.initial_margin(), "-"),
                figure_cell(of.maintenance_margin(), "-")});
    };
    if (is_given(account.total().currency()))
      add_balance(account.total(), "all, in ");
    for (const auto each : account.balances())
      if (each.equity() != "0")
        add_balance(each, "");
    for (const auto each : account.positions())
      if (const auto leverage = text_of(each.leverage()); leverage != "-")
        leverages += fmt::format("leverage: {}x for {} in {}\n", leverage, each.instrument(), name);
    if (const auto why = text_of(account.trouble()); why != "-" || account.read_ms().get() == 0)
      troubles += fmt::format("{} could not be read: {}\n", name,
                              why == "-" ? "no answer has come through the node's gateway" : why);
  }
  return rows.text(how) + leverages + troubles + wallets_text(accounts, how);
}

/// The positions that an exchange states, and that the pools do not count.
std::string uncounted_text(received<api::accounts> accounts, const look& how) {
  std::map<std::pair<std::string, std::string>, base::numeric> counted;
  for (const auto pool : accounts.pools())
    for (const auto row : pool.positions())
      counted[{text_of(row.account()), text_of(row.instrument())}] += decimal_or_zero(row.size());
  std::string out;
  for (const auto account : accounts.accounts())
    for (const auto row : account.positions()) {
      const auto name = text_of(account.name()), instrument = text_of(row.instrument());
      if (const auto ours = counted[{name, instrument}]; ours != decimal_or_zero(row.size()))
        out += tinted(fmt::format("{} held {} {} at its last reading, and these nodes count {}", name, row.size(),
                                  instrument, ours.to_string()),
                      tint::warn, how) +
               "\n";
    }
  return out;
}

std::string outside_text(received<api::accounts> accounts) {
  std::string out;
  for (const auto account : accounts.accounts())
    for (const auto row : account.outside())
      out += fmt::format("outside its pools, {} holds {} {}\n", account.name(), row.size(), row.instrument());
  return out;
}

using counted_sizes = std::map<std::array<std::string, 3>, base::numeric>; // by pool, instrument and key or "-"

counted_sizes sizes_in(received<api::accounts> accounts) {
  counted_sizes sizes;
  for (const auto list : {accounts.keys(), accounts.pools()})
    for (const auto each : list)
      for (const auto row : each.positions())
        sizes[{text_of(row.pool()), text_of(row.instrument()), text_of(row.key())}] = decimal_or_zero(row.size());
  return sizes;
}

/// Where keys count what their pool does not hold.
std::string overcounted_text(received<api::accounts> accounts, const look& how) {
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

std::string oversized_text(received<api::accounts> accounts, received<api::order_page> orders, const look& how) {
  std::set<std::string> pools;
  for (const auto account : accounts.accounts())
    for (const auto each : account.pools())
      pools.insert(text_of(each));
  std::map<std::array<std::string, 5>, base::numeric> sums;
  for (const auto each : orders.orders()) {
    const auto connection = text_of(each.connection()), trigger = text_of(each.trigger());
    const auto pool = pools.contains(connection) ? connection : connection.substr(0, connection.rfind('-'));
    if (trigger != "-" && each.reduce_only().get() && each.wanted().get() && !each.fired().get() &&
        pools.contains(pool))
      sums[{pool, text_of(each.instrument()), text_of(each.key()), text_of(each.side()), trigger}] +=
          decimal_or_zero(each.remainder());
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
  if (orders.is_null() || is_given(orders.next()))
    out += "not all orders were read, so stops may exceed their positions\n";
  return out;
}

std::string uncertain_lines(received<api::strategies> strategies, const look& how) {
  std::set<std::array<std::string, 3>> restricted; // they have lines of their own
  for (const auto each : strategies.restrictions())
    restricted.insert({text_of(each.scope()), text_of(each.pool()), text_of(each.instrument())});
  std::string out;
  const auto add = [&](received<api::limited> whose, std::string_view word) {
    for (const auto row : whose.usage())
      if (row.certain().is_false() && !restricted.contains({fmt::format("{}:{}", word, whose.name()),
                                                            text_of(row.pool()), text_of(row.instrument())}))
        out += tinted(fmt::format("uncertain    {} {}: {} {} in {}, until `cafctl position set`", word, whose.name(),
                                  row.position(), row.instrument(), row.pool()),
                      tint::warn, how) +
               "\n";
  };
  for (const auto key : strategies.keys())
    add(key, "key");
  for (const auto pool : strategies.pools())
    add(pool, "pool");
  return out;
}

std::string loss_limit_text(received<api::loss_limit> limit) {
  const auto amount = text_of(limit.max_loss());
  const auto slippage = text_of(limit.flatten_percent());
  return amount == "-" ? std::string{}
                       : fmt::format("{} {}{}{}", amount, limit.currency(),
                                     slippage == "-" ? "" : ", then flattened within " + slippage + "%",
                                     limit.reached().get() ? " (reached)" : "");
}

std::string accounts_text(received<api::accounts> accounts, received<api::order_page> orders, const look& how,
                          bool is_whole) {
  const auto currency = text_of(accounts.currency());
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
  for (const auto& [list, word] : {std::pair{accounts.keys(), "key "}, {accounts.pools(), "pool "}})
    for (const auto each : list) {
      const bool is_exact = std::ranges::none_of(each.positions(), [](auto row) { return row.exact().is_false(); });
      add_profit(profits, word + text_of(each.name()) + (is_exact ? "" : " (inexact)"), each.profit(),
                 each.loss_limit());
      for (const auto row : each.positions())
        if (row.size() != "0" || !row.certain().get()) {
          add_holding(held, word + text_of(each.name()), row);
          holds_any = true;
        }
    }
  for (const auto each : accounts.accounts())
    add_profit(profits, text_of(each.name()), each.profit());
  add_profit(profits, "all", accounts.profit());
  const auto uncounted =
      is_whole ? outside_text(accounts) + uncounted_text(accounts, how) + overcounted_text(accounts, how) : "";
  auto out = (holds_any ? held.text(how) : "these nodes count no open position\n") + uncounted +
             oversized_text(accounts, orders, how);
  for (const auto each : accounts.exposure())
    out += fmt::format("exposure: {} {}, worth {} {}{}\n", figure_cell(each.size()).text, each.coin(),
                       figure_cell(each.value()).text, currency, each.certain().get() ? "" : " (uncertain)");
  out += fmt::format("\nprofit in {}\n{}", currency, profits.text(how));
  for (const auto each : accounts.missing())
    out += tinted("not known: " + text_of(each), tint::warn, how) + "\n";
  return accounts.accounts().empty() ? out : out + "\n" + margins_text(accounts, how);
}

std::string flatten_text(received<api::flatten_result> result, const std::string& whose, const look& how) {
  if (result.flat().get())
    return fmt::format("{} is flat, and halted until `cafctl resume --{}`\n", whose,
                       whose.starts_with("all") ? "all" : whose);
  auto out = fmt::format("{} is halted, but not flat{}:\n", whose,
                         result.running().get() || result.standing().get() ? " yet; the flatten goes on" : "");
  for (const auto each : result.left())
    out += "  " +
           wrapped(fmt::format("{} {} in {}: {}", each.size(), each.instrument(), each.pool(), each.why()), 4, how) +
           "\n";
  return out;
}

} // namespace cafnode::ctl
