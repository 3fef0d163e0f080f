#include "actors/venues/account_figures.hpp"
#include "actors/venues/deribit/decode_state.hpp"

namespace cafnode::deribit {

namespace {

constexpr json::key_set<1> summaries_keys{"result", 1, {"summaries"}};
constexpr std::size_t own_keys = 6; // the rest are of the whole account, in the order of read_balance_figure
constexpr json::key_set<10> balance_keys{
    "summary",
    4,
    {"currency", "balance", "equity", "available_funds", "initial_margin", "maintenance_margin",
     "total_initial_margin_usd", "total_maintenance_margin_usd", "total_equity_usd", "total_margin_balance_usd"}};

bool read_balance(json::reader& in, venues::balance_report& to, venues::balance_report& total) {
  return in.walk(balance_keys, [&](std::size_t key, std::string_view name) {
    if (key == 0)
      return in.text(name, to.currency);
    if (key >= own_keys)
      return venues::read_balance_figure(in, key - own_keys, total);
    if (key > 3)
      return venues::read_balance_figure(in, key - 4, to);
    return in.rounded_or_null(name, key == 1 ? to.balance : key == 2 ? to.equity : to.available);
  });
}

/// With cross collateral, each row has the whole account's margin beside the equity of its own currency. Only the
/// totals can then be compared.
bool read_summary(json::reader& in, venues::balances_listed& to) {
  venues::balance_report total{"USD", {}, {}, {}};
  if (!read_balance(in, to.balances.emplace_back(), total))
    return false;
  if (total.initial_margin && total.maintenance_margin) {
    total.available = total.equity - *total.initial_margin;
    to.total = std::move(total);
  }
  return true;
}

} // namespace

bool read_summaries(json::reader& in, venues::balances_listed& to) {
  return in.walk(summaries_keys, [&](std::size_t, std::string_view name) {
    return in.each(name, [&] { return read_summary(in, to); });
  });
}

} // namespace cafnode::deribit
