#include "apps/ctl/history_views.hpp"

#include "apps/ctl/order_views.hpp"
#include "control/generated/received.hpp"
#include "runtime/base/spelling.hpp"
#include "runtime/terminal/table.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <span>

namespace cafnode::ctl {

namespace {

constexpr std::int64_t history_day_ms = 86'400'000;

struct history_column {
  std::string_view title;
  std::string text;   // empty: there is no value
  int importance = 0; // in a table; 0: only in CSV
};

std::string text_cell(api::received_scalar field) {
  return field.json().text.empty() ? "" : text_of(field);
}

std::string moment_cell(received<api::integer> unix_ms) {
  return unix_ms.is_null() ? "" : utc_text(unix_ms.get());
}

std::string day_cell(received<api::integer> unix_ms) {
  const auto moment = moment_cell(unix_ms);
  return moment.substr(0, moment.find(' '));
}

std::vector<history_column> fill_columns(received<api::history_fill> row) {
  return {{"time", moment_cell(row.at_ms()), essential},
          {"key", text_cell(row.key()), 90},
          {"pool", text_cell(row.pool()), 50},
          {"instrument", text_cell(row.instrument()), essential},
          {"side", text_cell(row.side()), essential},
          {"amount", text_cell(row.amount()), essential},
          {"price", text_cell(row.price()), essential},
          {"fee", text_cell(row.fee()), 70},
          {"fee_currency", text_cell(row.fee_currency()), 60},
          {"maker", text_cell(row.maker()), 30},
          {"id", text_cell(row.id()), 80},
          {"label", text_cell(row.label())},
          {"trade_id", text_cell(row.trade_id()), 40},
          {"order_id", text_cell(row.order_id())},
          {"exchange_order_id", text_cell(row.exchange_order_id())},
          {"exchange_label", text_cell(row.exchange_label())},
          {"connection", text_cell(row.connection())},
          {"source", text_cell(row.source())},
          {"number", text_cell(row.number())}};
}

std::vector<history_column> order_columns(received<api::history_order> row) {
  return {{"time", moment_cell(row.at_ms()), essential},
          {"key", text_cell(row.key()), 90},
          {"pool", text_cell(row.pool()), 50},
          {"instrument", text_cell(row.instrument()), essential},
          {"side", text_cell(row.side()), essential},
          {"type", text_cell(row.type())},
          {"amount", text_cell(row.amount()), essential},
          {"price", text_cell(row.price()), essential},
          {"trigger_price", text_cell(row.trigger_price())},
          {"filled", text_cell(row.filled()), 95},
          {"average_price", text_cell(row.average_price()), 40},
          {"status", text_cell(row.status()), essential},
          {"reason", text_cell(row.reason()), 60},
          {"id", text_cell(row.id()), 80},
          {"label", text_cell(row.label())},
          {"placed", moment_cell(row.placed_ms())},
          {"order_id", text_cell(row.order_id())},
          {"exchange_order_id", text_cell(row.exchange_order_id())},
          {"connection", text_cell(row.connection())},
          {"source", text_cell(row.source())}};
}

std::vector<history_column> change_columns(received<api::history_change> row) {
  return {{"time", moment_cell(row.at_ms()), essential},
          {"key", text_cell(row.key()), 90},
          {"pool", text_cell(row.pool()), 80},
          {"instrument", text_cell(row.instrument()), essential},
          {"cause", text_cell(row.cause()), essential},
          {"change", text_cell(row.change()), essential},
          {"price", text_cell(row.price()), 70},
          {"reference", text_cell(row.reference()), 40},
          {"source", text_cell(row.source())}};
}

std::vector<history_column> day_columns(received<api::history_day> row) {
  return {{"day", day_cell(row.at_ms()), essential},      {"key", text_cell(row.key()), essential},
          {"pool", text_cell(row.pool()), essential},     {"instrument", text_cell(row.instrument()), essential},
          {"profit", text_cell(row.profit()), essential}, {"currency", text_cell(row.currency()), essential},
          {"as_of", moment_cell(row.as_of_ms()), 50}};
}

/// Without a row, for the titles.
std::vector<history_column> history_columns(std::string_view kind, const value& row = {}) {
  if (kind == "fills")
    return fill_columns(row);
  if (kind == "changes")
    return change_columns(row);
  return kind == "orders" ? order_columns(row) : day_columns(row);
}

/// The digits at that place; 0 if the text ends before it.
int time_digits_at(std::string_view text, std::size_t place, std::size_t count) {
  int number = 0;
  if (place < text.size())
    std::from_chars(text.data() + place, text.data() + place + count, number);
  return number;
}

bool has_time_shape(std::string_view text) {
  constexpr std::string_view shape = "0000-00-00T00:00:00.000";
  if (text.size() != 10 && text.size() != 16 && text.size() != 19 && text.size() != shape.size())
    return false;
  return std::ranges::equal(text, shape.substr(0, text.size()), [](char given, char wanted) {
    if (wanted == '0')
      return given >= '0' && given <= '9';
    return given == wanted || (wanted == 'T' && (given == ' ' || given == 't'));
  });
}

/// Takes a Z or an offset off the end. None: that offset is none.
std::optional<std::chrono::minutes> take_time_offset(std::string_view& text) {
  constexpr std::size_t day_letters = 10;
  const auto sign = text.find_first_of("+-Zz", day_letters);
  if (sign == std::string_view::npos)
    return std::chrono::minutes{};
  const char direction = text[sign];
  std::string digits{text.substr(sign + 1)};
  text = text.substr(0, sign);
  if (direction == 'Z' || direction == 'z')
    return digits.empty() ? std::optional{std::chrono::minutes{}} : std::nullopt;
  if (digits.size() == 5 && digits[2] == ':')
    digits.erase(2, 1);
  if ((digits.size() != 2 && digits.size() != 4) || digits.find_first_not_of("0123456789") != std::string::npos)
    return std::nullopt;
  const int hours = time_digits_at(digits, 0, 2);
  const int minutes = time_digits_at(digits, 2, 2);
  if (hours > 23 || minutes > 59)
    return std::nullopt;
  return std::chrono::minutes{(direction == '-' ? -1 : 1) * (hours * 60 + minutes)};
}

/// Programs write from one to nine places of a second, and the history has three.
std::string with_three_places(std::string_view text) {
  constexpr std::size_t point = 19;
  std::string fitted{text};
  if (text.size() > point + 1 && text.find_first_not_of("0123456789", point + 1) == std::string_view::npos)
    fitted.resize(point + 4, '0');
  return fitted;
}

} // namespace

std::optional<time_span> parse_day_or_moment(std::string_view text, std::int64_t now_ms) {
  const auto today_ms = now_ms - now_ms % history_day_ms;
  if (base::equal_ignoring_case(text, "today"))
    return time_span{today_ms, today_ms + history_day_ms};
  if (base::equal_ignoring_case(text, "yesterday"))
    return time_span{today_ms - history_day_ms, today_ms};
  const auto offset = take_time_offset(text);
  const auto fitted = with_three_places(text);
  text = fitted;
  if (!offset || !has_time_shape(text))
    return std::nullopt;
  const auto date =
      std::chrono::year{time_digits_at(text, 0, 4)} / time_digits_at(text, 5, 2) / time_digits_at(text, 8, 2);
  const std::chrono::hours hours{time_digits_at(text, 11, 2)};
  const std::chrono::minutes minutes{time_digits_at(text, 14, 2)};
  const std::chrono::seconds seconds{time_digits_at(text, 17, 2)};
  if (!date.ok() || date.year() < std::chrono::year{1970} || hours.count() > 23 || minutes.count() > 59 ||
      seconds.count() > 59)
    return std::nullopt;
  const std::chrono::milliseconds start =
      std::chrono::sys_days{date}.time_since_epoch() + hours + minutes + seconds - *offset;
  const auto start_ms = start.count() + time_digits_at(text, 20, 3);
  const auto end_ms = text.size() == 10 ? start_ms + history_day_ms : start_ms;
  return time_span{std::max<std::int64_t>(start_ms, 0), std::max<std::int64_t>(end_ms, 0)};
}

std::string history_table(std::string_view kind, std::span<const value> rows, const look& how) {
  std::vector<column> titles;
  for (const auto& shown : history_columns(kind)) {
    std::string title{shown.title};
    std::ranges::transform(title, title.begin(),
                           [](char letter) { return letter == '_' ? ' ' : static_cast<char>(letter - 'a' + 'A'); });
    if (shown.importance != 0)
      titles.push_back({title == "DAY" ? "DAY, UTC" : title, align::left, shown.importance});
  }
  table lines{std::move(titles)};
  for (const auto& row : rows) {
    std::vector<cell> cells;
    for (const auto& shown : history_columns(kind, row))
      if (shown.importance != 0)
        cells.push_back({shown.text.empty() ? "-" : shown.text});
    lines.add(std::move(cells));
  }
  return lines.text(how);
}

std::string history_csv_head(std::string_view kind) {
  std::string line;
  for (const auto& shown : history_columns(kind))
    line.append(shown.title) += ',';
  line.pop_back();
  return line + "\r\n";
}

std::string history_csv_line(std::string_view kind, const value& row) {
  std::string line;
  for (const auto& shown : history_columns(kind, row))
    line.append(csv_cell(shown.text)) += ',';
  line.pop_back();
  return line + "\r\n";
}

std::string history_gap_text(std::string_view kind, received<api::history_gap> gap) {
  const auto reason = text_of(gap.reason());
  const auto from_ms = gap.from_ms().get();
  const auto until = moment_text(gap.to_ms().get());
  return fmt::format("{} may be missing {} UTC: {}", kind,
                     from_ms == 0 ? "before " + until : "from " + moment_text(from_ms) + " to " + until,
                     reason == "expired"   ? "they are older than history.keep_days"
                     : reason == "pending" ? "the node is behind, or cannot write its history"
                                           : "the node has not recorded them");
}

} // namespace cafnode::ctl
