#include "apps/ctl/account_views.hpp"

#include "control/generated/received.hpp"
#include "runtime/base/numeric.hpp"
#include "runtime/terminal/table.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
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

cell permille_cell(auto permille) {
  return {permille.is_null() ? "-" : fmt::format("{}.{}%", permille.get() / 10, permille.get() % 10)};
}

column figure_column(const char* title, int importance = essential) {
  return {title, align::right, importance};
}

void add_holding(table& to, const std::string& whose, received<api::holding> row) {
  const auto size = text_of(row.size());
  const auto covered = text_of(row.protected_());
  const bool is_covered = covered != "0" && row.protected_percent().get() >= 100;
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

void add_profit(table& to, const std::string& whose, received<api::profit> profit, received<api::holder> holder = {}) {
  const auto limit = holder.loss_limit();
  const auto used = holder.loss_percent().is_null() ? "" : fmt::format(", {}% used", holder.loss_percent().get());
  to.add({{whose, tint::bold},
          figure_cell(profit.day()),
          figure_cell(profit.net()),
          figure_cell(profit.realised()),
          figure_cell(profit.open()),
          figure_cell(profit.fees()),
          figure_cell(profit.funding()),
          {is_given(limit.max_loss()) ? loss_limit_text(limit) + used : "-",
           limit.reached().get() ? tint::bad : tint::none}});
}

std::string margins_text(received<api::accounts> accounts, const look& how) {
  table rows{{{"ACCOUNT"},
              {"CURRENCY"},
              figure_column("EQUITY"),
              figure_column("AVAILABLE", 50),
              figure_column("INITIAL MARGIN", 60),
              figure_column("MAINTENANCE"),
              figure_column("OF EQUITY", 70)}};
  std::string leverages, troubles;
  for (const auto account : accounts.accounts()) {
    const auto name = text_of(account.name());
    const auto add_balance = [&](received<api::account_balance> of, const char* before) {
      rows.add({{name, tint::bold},
                {before + text_of(of.currency())},
                figure_cell(of.equity()),
                figure_cell(of.available()),
                figure_cell(of.initial_margin(), "-"),
                figure_cell(of.maintenance_margin(), "-"),
                permille_cell(of.margin_permille())});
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
  return rows.text(how) + leverages + troubles;
}

std::string outside_text(received<api::accounts> accounts) {
  std::string out;
  for (const auto account : accounts.accounts())
    for (const auto row : account.outside())
      out += fmt::format("outside its pools, {} holds {} {}\n", account.name(), row.size(), row.instrument());
  return out;
}

} // namespace

std::string warning_lines(received<api::account_overview> accounts, const look& how) {
  std::string out;
  for (const auto warning : accounts.warnings())
    out += tinted(text_of(warning), tint::warn, how) + "\n";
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

std::string accounts_text(received<api::account_overview> accounts, const look& how, bool is_whole) {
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
      add_profit(profits, word + text_of(each.name()) + (is_exact ? "" : " (inexact)"), each.profit(), each);
      for (const auto row : each.positions())
        if (row.size() != "0" || !row.certain().get()) {
          add_holding(held, word + text_of(each.name()), row);
          holds_any = true;
        }
    }
  for (const auto each : accounts.accounts())
    add_profit(profits, text_of(each.name()), each.profit());
  add_profit(profits, "all", accounts.profit());
  auto out = (holds_any ? held.text(how) : "these nodes count no open position\n") +
             (is_whole ? outside_text(accounts) : "") + warning_lines(accounts, how);
  for (const auto each : accounts.exposure())
    out += fmt::format("exposure: {} {}, worth {} {}{}\n", figure_cell(each.size()).text, each.coin(),
                       figure_cell(each.value()).text, currency, each.certain().get() ? "" : " (uncertain)");
  if (accounts.exposure().size() > 1)
    out +=
        fmt::format("exposure: {} {} in all, without signs\n", figure_cell(accounts.exposure_value()).text, currency);
  out += fmt::format("\nprofit in {}\n{}", currency, profits.text(how));
  for (const auto each : accounts.missing())
    out += tinted("not known: " + text_of(each), tint::warn, how) + "\n";
  return accounts.accounts().empty() ? out : out + "\n" + margins_text(accounts, how);
}

std::string flatten_text(received<api::flatten_result> result, const look& how) {
  auto out = text_of(result.text()) + (result.left().empty() ? "\n" : ":\n");
  for (const auto each : result.left())
    out += "  " +
           wrapped(fmt::format("{} {} in {}: {}", each.size(), each.instrument(), each.pool(), each.why()), 4, how) +
           "\n";
  return out;
}

} // namespace cafnode::ctl
