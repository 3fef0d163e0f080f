#include "apps/ctl/order_views.hpp"

#include "runtime/base/numeric.hpp"
#include "runtime/terminal/table.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <set>
#include <string_view>
#include <vector>

namespace cafnode::ctl {

namespace {

/// The connections that are not live: what lives of their orders is what it was when they were.
std::set<std::string> down_in(const value& orders) {
  std::set<std::string> names;
  for (const value& each : list_at(orders, "/connections"))
    if (const std::string phase = text_at(each, "/phase"); phase != "live" && phase != "removed")
      names.insert(text_at(each, "/name"));
  return names;
}

tint tint_of(const std::string& state) {
  return state == "cancelled" ? tint::dim : state_tint(state);
}

std::string price_text(const value& order) {
  const auto price = text_at(order, "/price");
  const auto trigger = text_at(order, "/trigger_price");
  if (trigger == "-") // an exchange gives a market order the edge of its price band, or 0
    return text_at(order, "/type") == "market" ? "market" : price;
  return fmt::format("{} {}{}", text_at(order, "/trigger") == "take_profit" ? "take" : "stop", trigger,
                     text_at(order, "/type") == "market" ? "" : ", limit " + price);
}

std::vector<cell> order_cells(const value& order, const std::string& state) {
  return {{name_of(order), tint::bold},
          {text_at(order, "/label")},
          {text_at(order, "/order_id")},
          {text_at(order, "/connection")},
          {text_at(order, "/instrument")},
          {text_at(order, "/side")},
          {text_at(order, "/type")},
          {text_at(order, "/amount")},
          {price_text(order)},
          {text_at(order, "/filled")},
          {state + (is_so(order, "/protective") ? ", protective" : ""), tint_of(state)}};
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
std::string not_live_text(const value& orders, const look& how) {
  std::string out;
  std::set<std::string> told; // each page names those of its orders
  for (const value& each : list_at(orders, "/connections")) {
    const std::string name = text_at(each, "/name"), phase = text_at(each, "/phase");
    if (phase == "live" || !told.insert(name + phase).second)
      continue;
    const auto text = phase == "removed" ? removed_text(name)
                      : phase == "cut_off"
                          ? "this node does not reach a master: the orders of " + name + " may have changed"
                          : fmt::format("{} is {} for {}: its orders are shown as they were last known", name, phase,
                                        span_text(count_at(each, "/in_phase_ms")));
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

struct csv_column {
  std::string_view title, pointer;
  bool is_time = false;
};

constexpr std::array csv_columns{
    csv_column{"id", "/id"},
    csv_column{"label", "/label"},
    csv_column{"order_id", "/order_id"},
    csv_column{"connection", "/connection"},
    csv_column{"instrument", "/instrument"},
    csv_column{"side", "/side"},
    csv_column{"type", "/type"},
    csv_column{"tif", "/tif"},
    csv_column{"amount", "/amount"},
    csv_column{"price", "/price"},
    csv_column{"filled", "/filled"},
    csv_column{"remainder", "/remainder"},
    csv_column{"state", "/state"},
    csv_column{"in_doubt", "/in_doubt"},
    csv_column{"wanted", "/wanted"},
    csv_column{"after_loss", "/after_loss"},
    csv_column{"placed", "/placed_ms", true},
    csv_column{"updated", "/updated_ms", true},
    csv_column{"cancel_reason", "/cancel_reason"},
    csv_column{"note", "/note"},
    csv_column{"average_price", "/average_price"},
    csv_column{"trigger_price", "/trigger_price"},
    csv_column{"trigger", "/trigger"},
    csv_column{"trigger_by", "/trigger_by"},
    csv_column{"protective", "/protective"},
    csv_column{"fired", "/fired"},
    csv_column{"pair_with", "/pair_with"},
};

} // namespace

std::string name_of(const value& order) {
  const std::string id = text_at(order, "/id");
  return id == "-" ? text_at(order, "/label") : id;
}

bool is_order_over(const value& order) {
  const std::string state = text_at(order, "/state");
  return state == "filled" || state == "cancelled" || state == "rejected";
}

std::string removed_text(const std::string& connection) {
  return connection + " was taken out of the configuration, and nobody looks after its orders: cancel them at the "
                      "exchange, or give the node its connection back";
}

std::string order_state(const value& order) {
  const std::string waits_for = text_at(order, "/waits_for"), refusal = text_at(order, "/refusal");
  if (is_so(order, "/deserted") && (!is_order_over(order) || waits_for != "-"))
    return "unknown, deserted";
  if (is_so(order, "/in_doubt"))
    return "in doubt";
  if (waits_for == "answer")
    return "sent";
  if (waits_for == "place_again")
    return "lost, to be placed again";
  const std::string state = text_at(order, "/state");
  if (state == "cancelled" && refusal != "-")
    return "lost, the rest refused: " + refusal;
  return state + (waits_for == "cancel" ? ", being cancelled" : "");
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

std::string orders_text(const value& orders, const look& how) {
  const auto down = down_in(orders);
  table rows = order_table();
  for (const bool is_certain : {false, true})
    for (const value& each : list_at(orders, "/orders")) {
      const bool is_old = !is_order_over(each) && down.contains(text_at(each, "/connection"));
      const bool in_doubt = is_so(each, "/in_doubt");
      if (is_certain != (is_old || in_doubt))
        rows.add(order_cells(each, order_state(each) + (is_old && !in_doubt ? " when last known" : "")));
    }
  return rows.text(how) + not_live_text(orders, how);
}

std::string order_outcome_text(const value& outcome, const look& how) {
  const std::string text = text_at(outcome, "/text");
  const std::string said = text == "-" ? std::string{} : wrapped(text, 2, how) + "\n";
  if (text_at(outcome, "/order/label") == "-")
    return said.empty() ? text_at(outcome, "/outcome") + "\n" : said;
  boost::json::error_code none;
  const value& order = *outcome.find_pointer("/order", none);
  auto cells = order_cells(order, text_at(outcome, "/outcome") == "in_doubt" ? "in doubt" : text_at(order, "/state"));
  if (const std::string id = text_at(outcome, "/id"); id != "-")
    cells.front().text = id;
  cells[3].text = text_at(outcome, "/connection");
  table rows = order_table();
  rows.add(std::move(cells));
  const auto why = text_at(outcome, "/why_there");
  return rows.text(how) + (why == "-" ? "" : wrapped(why, 2, how) + "\n") + said;
}

std::string fill_line(const value& fill, const look& how) {
  const std::string id = text_at(fill, "/id");
  return fmt::format("{}  {}  {} {} {} at {}  {}  {}\n", text_at(fill, "/number"),
                     moment_text(count_at(fill, "/at_ms")), text_at(fill, "/side") == "buy" ? "bought" : "sold",
                     tinted(text_at(fill, "/amount"), tint::bold, how), text_at(fill, "/instrument"),
                     text_at(fill, "/price"), id == "-" ? text_at(fill, "/label") : id,
                     tinted(fmt::format("fee {} {}  trade {}", text_at(fill, "/fee"), text_at(fill, "/fee_currency"),
                                        text_at(fill, "/trade_id")),
                            tint::dim, how));
}

std::string csv_cell(const std::string& text) {
  return quoted(without_formula(text));
}

std::string order_csv_head() {
  std::string out;
  for (const auto& each : csv_columns)
    out += (out.empty() ? "" : ",") + std::string{each.title};
  return out + "\r\n";
}

std::string order_csv_line(const value& order) {
  std::string out;
  for (const auto& each : csv_columns) {
    const std::string text = each.is_time ? moment_text(count_at(order, each.pointer)) : text_at(order, each.pointer);
    out += (&each == &csv_columns.front() ? "" : ",") + (text == "-" ? std::string{} : csv_cell(text));
  }
  return out + "\r\n";
}

} // namespace cafnode::ctl
