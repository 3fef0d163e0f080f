#include "apps/ctl/history_views.hpp"

#include "apps/ctl/order_views.hpp"
#include "runtime/base/spelling.hpp"
#include "runtime/terminal/table.hpp"

#include <fmt/format.h>

#include <array>
#include <charconv>
#include <span>

namespace cafnode::ctl {

namespace {

constexpr std::int64_t history_day_ms = 86'400'000;

struct history_column {
  std::string_view title;
  int importance = 0;       // in a table; 0: only in CSV
  std::string_view field{}; // empty: the title
};

constexpr std::array<history_column, 19> history_fill_columns{{{"time", essential, "at_ms"},
                                                               {"key", 90},
                                                               {"pool", 50},
                                                               {"instrument", essential},
                                                               {"side", essential},
                                                               {"amount", essential},
                                                               {"price", essential},
                                                               {"fee", 70},
                                                               {"fee_currency", 60},
                                                               {"maker", 30},
                                                               {"id", 80},
                                                               {"label"},
                                                               {"trade_id", 40},
                                                               {"order_id"},
                                                               {"exchange_order_id"},
                                                               {"exchange_label"},
                                                               {"connection"},
                                                               {"source"},
                                                               {"number"}}};

constexpr std::array<history_column, 20> history_order_columns{{{"time", essential, "at_ms"},
                                                                {"key", 90},
                                                                {"pool", 50},
                                                                {"instrument", essential},
                                                                {"side", essential},
                                                                {"type"},
                                                                {"amount", essential},
                                                                {"price", essential},
                                                                {"trigger_price"},
                                                                {"filled", 95},
                                                                {"average_price", 40},
                                                                {"status", essential},
                                                                {"reason", 60},
                                                                {"id", 80},
                                                                {"label"},
                                                                {"placed", 0, "placed_ms"},
                                                                {"order_id"},
                                                                {"exchange_order_id"},
                                                                {"connection"},
                                                                {"source"}}};

constexpr std::array<history_column, 7> history_day_columns{{{"day", essential, "at_ms"},
                                                             {"key", essential},
                                                             {"pool", essential},
                                                             {"instrument", essential},
                                                             {"profit", essential},
                                                             {"currency", essential},
                                                             {"as_of", 50, "as_of_ms"}}};

std::span<const history_column> history_columns(std::string_view kind) {
  if (kind == "fills")
    return history_fill_columns;
  return kind == "orders" ? std::span<const history_column>{history_order_columns} : history_day_columns;
}

/// Empty: there is no value.
std::string history_cell(const value& row, const history_column& column) {
  const auto pointer = fmt::format("/{}", column.field.empty() ? column.title : column.field);
  boost::json::error_code absent;
  const auto* found = row.find_pointer(pointer, absent);
  if (found == nullptr || found->is_null() || *found == "")
    return {};
  if (!pointer.ends_with("_ms"))
    return text_at(row, pointer);
  const auto moment = moment_text(count_at(row, pointer));
  return column.title == "day" ? moment.substr(0, moment.find(' ')) : moment;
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

} // namespace

std::optional<time_span> parse_day_or_moment(std::string_view text, std::int64_t now_ms) {
  const auto today_ms = now_ms - now_ms % history_day_ms;
  if (base::equal_ignoring_case(text, "today"))
    return time_span{today_ms, today_ms + history_day_ms};
  if (base::equal_ignoring_case(text, "yesterday"))
    return time_span{today_ms - history_day_ms, today_ms};
  if (text.ends_with('Z') || text.ends_with('z'))
    text.remove_suffix(1);
  if (!has_time_shape(text))
    return std::nullopt;
  const auto date =
      std::chrono::year{time_digits_at(text, 0, 4)} / time_digits_at(text, 5, 2) / time_digits_at(text, 8, 2);
  const std::chrono::hours hours{time_digits_at(text, 11, 2)};
  const std::chrono::minutes minutes{time_digits_at(text, 14, 2)};
  const std::chrono::seconds seconds{time_digits_at(text, 17, 2)};
  if (!date.ok() || date.year() < std::chrono::year{1970} || hours.count() > 23 || minutes.count() > 59 ||
      seconds.count() > 59)
    return std::nullopt;
  const std::chrono::milliseconds start = std::chrono::sys_days{date}.time_since_epoch() + hours + minutes + seconds;
  const auto start_ms = start.count() + time_digits_at(text, 20, 3);
  return time_span{start_ms, text.size() == 10 ? start_ms + history_day_ms : start_ms};
}

std::string history_table(std::string_view kind, const boost::json::array& rows, const look& how) {
  std::vector<column> titles;
  for (const auto& shown : history_columns(kind)) {
    std::string title{shown.title};
    std::ranges::transform(title, title.begin(),
                           [](char letter) { return letter == '_' ? ' ' : static_cast<char>(letter - 'a' + 'A'); });
    if (shown.importance != 0)
      titles.push_back({std::move(title), align::left, shown.importance});
  }
  table lines{std::move(titles)};
  for (const auto& row : rows) {
    std::vector<cell> cells;
    for (const auto& shown : history_columns(kind))
      if (auto text = history_cell(row, shown); shown.importance != 0)
        cells.push_back({text.empty() ? "-" : std::move(text)});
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
  for (const auto& shown : history_columns(kind))
    line.append(csv_cell(history_cell(row, shown))) += ',';
  line.pop_back();
  return line + "\r\n";
}

std::string history_gap_text(std::string_view kind, const value& gap) {
  const auto reason = text_at(gap, "/reason");
  const auto from_ms = count_at(gap, "/from_ms");
  const auto until = moment_text(count_at(gap, "/to_ms"));
  return fmt::format("{} may be missing {} UTC: {}", kind,
                     from_ms == 0 ? "before " + until : "from " + moment_text(from_ms) + " to " + until,
                     reason == "expired"   ? "they are older than history.keep_days"
                     : reason == "pending" ? "the node is behind, or cannot write its history"
                                           : "the node has not recorded them");
}

} // namespace cafnode::ctl
