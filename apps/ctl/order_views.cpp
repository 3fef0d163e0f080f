#include "apps/ctl/order_views.hpp"

#include "control/generated/received.hpp"
#include "runtime/base/numeric.hpp"
#include "runtime/terminal/table.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <set>
#include <string_view>
#include <vector>

namespace cafnode::ctl {

namespace {

/// The connections that are not live: what lives of their orders is what it was when they were.
std::set<std::string> down_in(received<api::order_page> orders) {
  std::set<std::string> names;
  for (const auto each : orders.connections())
    if (const std::string phase = text_of(each.phase()); phase != "live" && phase != "removed")
      names.insert(text_of(each.name()));
  return names;
}

tint tint_of(const std::string& state) {
  return state == "cancelled" ? tint::dim : state_tint(state);
}

std::string price_text(auto order) {
  const auto price = text_of(order.price());
  const auto trigger = text_of(order.trigger_price());
  if (trigger == "-") // an exchange gives a market order the edge of its price band, or 0
    return order.type() == "market" ? "market" : price;
  return fmt::format("{} {}{}", order.trigger() == "take_profit" ? "take" : "stop", trigger,
                     order.type() == "market" ? "" : ", limit " + price);
}

/// `order` is an api::order or an api::order_report, which has no name, connection or protection of its own.
std::vector<cell> order_cells(auto order, const std::string& name, received<api::text> connection, cell state) {
  return {{name, tint::bold},
          {text_of(order.label())},
          {text_of(order.order_id())},
          {text_of(connection)},
          {text_of(order.instrument())},
          {text_of(order.side())},
          {text_of(order.type())},
          {text_of(order.amount())},
          {price_text(order)},
          {text_of(order.filled())},
          std::move(state)};
}

table order_table() {
  return table{{{"ORDER"},
                {"LABEL", align::left, 5},
                {"EXCHANGE'S ID", align::left, 20},
                {"CONNECTION", align::left, 40},
                {"INSTRUMENT", align::left, 70, 14},
                {"SIDE", align::left, 90},
                {"TYPE", align::left, 10},
                {"AMOUNT", align::right, 80},
                {"PRICE", align::right, 80},
                {"FILLED", align::right, 60},
                {"STATE"}}};
}

/// What is known of the orders of a connection that is down may have changed since.
std::string not_live_text(received<api::order_page> orders, const look& how) {
  std::string out;
  std::set<std::string> told; // each page names those of its orders
  for (const auto each : orders.connections()) {
    const std::string name = text_of(each.name()), phase = text_of(each.phase());
    if (phase == "live" || !told.insert(name + phase).second)
      continue;
    const auto text = phase == "removed" ? removed_text(name)
                      : phase == "cut_off"
                          ? "this node does not reach a master: the orders of " + name + " may have changed"
                          : fmt::format("{} is {} for {}: its orders are shown as they were last known", name, phase,
                                        span_text(each.in_phase_ms().get()));
    out += tinted(wrapped(text, 2, how), tint::warn, how) + "\n";
  }
  return out;
}

/// A spreadsheet evaluates a cell that begins with one of these signs, unless an apostrophe stands before it.
std::string without_formula(const std::string& text) {
  constexpr std::string_view signs = "=+-@";
  const auto first = text.find_first_not_of(" \t\r\n");
  const bool is_formula = first != std::string::npos && signs.find(text[first]) != std::string_view::npos;
  return is_formula && !base::numeric::parse(text) ? "'" + text : text;
}

/// Semicolons and tabs too: some spreadsheets split there, and what follows would begin a cell.
std::string quoted(const std::string& text) {
  if (text.find_first_of(",;\t\"\r\n") == std::string::npos)
    return text;
  std::string out = "\"";
  for (const char letter : text)
    out += letter == '"' ? std::string{"\"\""} : std::string{letter};
  return out + "\"";
}

/// Each column's title and text.
std::vector<std::pair<std::string_view, std::string>> csv_columns(received<api::order> order) {
  return {{"id", text_of(order.id())},
          {"label", text_of(order.label())},
          {"order_id", text_of(order.order_id())},
          {"connection", text_of(order.connection())},
          {"instrument", text_of(order.instrument())},
          {"side", text_of(order.side())},
          {"type", text_of(order.type())},
          {"tif", text_of(order.tif())},
          {"amount", text_of(order.amount())},
          {"price", text_of(order.price())},
          {"filled", text_of(order.filled())},
          {"remainder", text_of(order.remainder())},
          {"state", text_of(order.state())},
          {"in_doubt", text_of(order.in_doubt())},
          {"wanted", text_of(order.wanted())},
          {"after_loss", text_of(order.after_loss())},
          {"placed", utc_text(order.placed_ms().get())},
          {"updated", utc_text(order.updated_ms().get())},
          {"cancel_reason", text_of(order.cancel_reason())},
          {"note", text_of(order.note())},
          {"average_price", text_of(order.average_price())},
          {"trigger_price", text_of(order.trigger_price())},
          {"trigger", text_of(order.trigger())},
          {"trigger_by", text_of(order.trigger_by())},
          {"protective", text_of(order.protective())},
          {"fired", text_of(order.fired())},
          {"pair_with", text_of(order.pair_with())}};
}

} // namespace

std::string name_of(received<api::order> order) {
  const std::string id = text_of(order.id());
  return id == "-" ? text_of(order.label()) : id;
}

bool is_order_over(received<api::order> order) {
  const std::string state = text_of(order.state());
  return state == "filled" || state == "cancelled" || state == "rejected";
}

std::string removed_text(const std::string& connection) {
  return connection + " was taken out of the configuration, and nobody looks after its orders: cancel them at the "
                      "exchange, or give the node its connection back";
}

std::string moment_text(std::int64_t unix_ms) {
  constexpr std::int64_t latest_ms = 253'402'300'799'999; // the year 9999
  if (unix_ms <= 0 || unix_ms > latest_ms)
    return "-";
  const std::chrono::sys_time<std::chrono::milliseconds> when{std::chrono::milliseconds{unix_ms}};
  const auto day = std::chrono::floor<std::chrono::days>(when);
  const std::chrono::year_month_day date{day};
  const auto ms = (when - day).count();
  return fmt::format("{:04}-{:02}-{:02} {:02}:{:02}:{:02}.{:03}", static_cast<int>(date.year()),
                     static_cast<unsigned>(date.month()), static_cast<unsigned>(date.day()), ms / 3'600'000,
                     ms / 60'000 % 60, ms / 1000 % 60, ms % 1000);
}

std::string utc_text(std::int64_t unix_ms) {
  const auto moment = moment_text(unix_ms);
  return moment == "-" ? moment : moment + 'Z';
}

std::string orders_text(received<api::order_page> orders, const look& how) {
  const auto down = down_in(orders);
  table rows = order_table();
  for (const bool is_certain : {false, true})
    for (const auto each : orders.orders()) {
      const bool is_old = !is_order_over(each) && down.contains(text_of(each.connection()));
      const bool in_doubt = each.in_doubt().get();
      if (is_certain == (is_old || in_doubt))
        continue;
      const auto state = text_of(each.state_text()) + (is_old && !in_doubt ? " when last known" : "");
      rows.add(order_cells(each, name_of(each), each.connection(),
                           {state + (each.protective().get() ? ", protective" : ""), tint_of(state)}));
    }
  return rows.text(how) + not_live_text(orders, how);
}

std::string order_outcome_text(received<api::order_outcome> outcome, const look& how, bool is_protective) {
  const std::string text = text_of(outcome.text());
  const std::string said = text == "-" ? std::string{} : wrapped(text, 2, how) + "\n";
  if (!is_given(outcome.order().label()))
    return said.empty() ? text_of(outcome.outcome()) + "\n" : said;
  const auto order = outcome.order();
  const auto state = outcome.outcome() == "in_doubt" ? "in doubt" : text_of(order.state());
  table rows = order_table();
  rows.add(order_cells(order, text_of(is_given(outcome.id()) ? outcome.id() : order.label()), outcome.connection(),
                       {state + (is_protective ? ", protective" : ""), tint_of(state)}));
  const auto why = text_of(outcome.why_there());
  return rows.text(how) + (why == "-" ? "" : wrapped(why, 2, how) + "\n") + said;
}

std::string fill_line(received<api::numbered_fill> fill, const look& how) {
  const std::string id = text_of(fill.id());
  return fmt::format(
      "{}  {}  {} {} {} at {}  {}  {}\n", fill.number(), moment_text(fill.at_ms().get()),
      fill.side() == "buy" ? "bought" : "sold", tinted(text_of(fill.amount()), tint::bold, how), fill.instrument(),
      fill.price(), id == "-" ? text_of(fill.label()) : id,
      tinted(fmt::format("fee {} {}  trade {}", fill.fee(), fill.fee_currency(), fill.trade_id()), tint::dim, how));
}

std::string csv_cell(const std::string& text) {
  return quoted(without_formula(text));
}

std::string order_csv_head() {
  std::string out;
  for (const auto& [title, text] : csv_columns({}))
    out += (out.empty() ? "" : ",") + std::string{title};
  return out + "\r\n";
}

std::string order_csv_line(received<api::order> order) {
  std::string out;
  for (const auto& [title, text] : csv_columns(order))
    out += (text == "-" ? std::string{} : csv_cell(text)) + ",";
  out.pop_back();
  return out + "\r\n";
}

} // namespace cafnode::ctl
