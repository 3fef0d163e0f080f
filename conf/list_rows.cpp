#include "conf/list_rows.hpp"

#include "conf/loopback.hpp"
#include "conf/scalar.hpp"
#include "runtime/base/spelling.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <ranges>

namespace cafnode::conf {

namespace {

using row_cells = std::vector<std::string>;

constexpr std::uint32_t row_lines_max = 20;

/// Takes the quoted text that `line` begins with, in which two quotes stand for one. None: it is not closed.
std::optional<std::string> take_quoted_cell(std::string_view& line) {
  std::string text;
  do {
    const auto end = line.find('"', 1);
    if (end == std::string_view::npos)
      return std::nullopt;
    const bool is_doubled = line.substr(end + 1).starts_with('"');
    text.append(line.substr(1, is_doubled ? end : end - 1));
    line.remove_prefix(end + 1);
  } while (line.starts_with('"'));
  return text;
}

/// The first place outside double quotes that fits, or the line's size.
std::size_t find_unquoted(std::string_view line, const auto& fits) noexcept {
  std::size_t at = 0;
  for (bool is_quoted = false; at < line.size() && (is_quoted || !fits(at)); ++at)
    is_quoted = is_quoted != (line[at] == '"');
  return at;
}

/// Whether a line has only a comment or separators, or is a rule, a Markdown fence or a spreadsheet's `sep=;`.
bool has_no_data(std::string_view line) noexcept {
  line = base::trim_blanks(without_comment(line));
  return line.find_first_not_of(" \t,;|\"-:=+") == std::string_view::npos || line.starts_with("```") ||
         line.starts_with("sep=") || line.starts_with("\"sep=");
}

/// A hyphen parts no words, since "node-a" is a name.
bool fits_title(std::string_view cell, std::string_view title, bool as_word) {
  auto text = base::to_lower(cell);
  std::ranges::replace_if(
      text, [](char c) { return c == '_' || c == '(' || c == ')' || c == '/'; }, ' ');
  if (as_word)
    return (" " + text + " ").contains(fmt::format(" {} ", title));
  std::erase_if(text, [](char c) { return (c < 'a' || c > 'z') && (c < '0' || c > '9'); });
  return text == title;
}

struct titled_columns {
  std::vector<std::string_view> keys; // empty for a column that is ignored
  std::string trouble{};
  char separator = ' ';

  [[nodiscard]] bool has(std::string_view key) const { return std::ranges::contains(keys, key); }

  void apply(const title_rule& rule, const row_cells& titles, bool as_word) {
    std::vector<std::size_t> found;
    for (const auto title : std::views::split(rule.titles, ' '))
      for (std::size_t i = 0; i < titles.size(); ++i)
        if (keys[i].empty() && fits_title(titles[i], std::string_view{title}, as_word) &&
            !std::ranges::contains(found, i))
          found.push_back(i);
    if (as_word && found.size() > 1)
      trouble = fmt::format("the titles '{}' and '{}' can both mean the {}; rename one of them",
                            printable(titles[found[0]]), printable(titles[found[1]]), rule.key);
    if (!found.empty())
      keys[found.front()] = rule.key;
  }
};

titled_columns find_columns(const row_cells& titles, const list_form& form) {
  titled_columns columns{std::vector<std::string_view>(titles.size())};
  for (const auto& rule : form.rules) {
    if (!columns.has(rule.key))
      columns.apply(rule, titles, false);
    if (!columns.has(rule.key) && rule.is_word)
      columns.apply(rule, titles, true);
  }
  return columns;
}

row_cells cells_of_line(std::string_view line) {
  line = without_comment(line);
  return split_row(line, separator_of(line)).value_or(row_cells{});
}

/// None: the line is no title row. No keys: it is a caption, such as "Proxy list".
std::optional<titled_columns> titles_in(std::string_view line, const list_form& form) {
  const auto is_value = [](const std::string& cell) { // an address, a port, or what ends in one
    return read_unsigned(cell.substr(cell.rfind(':') + 1)) || is_address(cell) || cell.contains("://");
  };
  const auto cells = cells_of_line(line);
  if (std::ranges::any_of(cells, is_value))
    return std::nullopt;
  auto columns = find_columns(cells, form);
  columns.separator = separator_of(without_comment(line));
  const auto known = std::ssize(cells) - std::ranges::count(columns.keys, std::string_view{});
  for (const auto key : form.required) {
    if (columns.has(key))
      continue;
    if (known < 2 || std::ranges::any_of(cells, looks_like_address))
      return std::nullopt;
    columns.trouble = fmt::format("this title row has no column for the {0}; call one of them '{0}'", key);
  }
  if (known == 1 && columns.separator == ' ')
    columns.keys.clear();
  return columns;
}

/// What stands above a title row is its caption, unless it has an address.
std::uint32_t first_line_of_table(const source& text, const list_form& form) {
  for (std::uint32_t number = 1; number <= text.lines(); ++number) {
    if (titles_in(text.line(number), form))
      return number;
    if (std::ranges::any_of(cells_of_line(text.line(number)), looks_like_address))
      break;
  }
  return 1;
}

/// A spreadsheet writes a note of several lines as one quoted cell, so this may advance `number`. A quote that is a
/// typing error must not swallow the rows below it.
std::optional<row_cells> take_cells(const source& text, std::uint32_t& number, char separator) {
  std::string row{separator == ' ' ? without_comment(text.line(number)) : text.line(number)};
  auto cells = split_row(row, separator);
  for (auto last = number + 1; !cells && last <= text.lines() && last < number + row_lines_max; ++last) {
    const auto next = text.line(last);
    const auto unquoted = split_row(next.substr(0, next.find('"')), separator).value_or(row_cells{});
    if (unquoted.size() > 1 && std::ranges::any_of(unquoted, looks_like_address))
      break;
    row.append("\n").append(next);
    if (std::ranges::count(row, '"') % 2 == 0 && (cells = split_row(row, separator)))
      number = last;
  }
  return cells;
}

/// Between blanks, an empty cell shifts the later ones, so only the last may be missing. A note in the last column has
/// any length, unless the cells may be the pieces of a password.
bool fits_columns(const row_cells& cells, const titled_columns& columns) {
  if (cells.size() > columns.keys.size())
    return columns.keys.back().empty() && !columns.has("password");
  return columns.separator != ' ' || cells.size() + 1 >= columns.keys.size();
}

list_row take_titled_row(const source& text, std::uint32_t& number, const titled_columns& columns) {
  list_row row{.line = number};
  const auto cells = take_cells(text, number, columns.separator);
  if (!cells)
    return {.line = row.line, .trouble = "a quote is not closed on this line"};
  if (!fits_columns(*cells, columns))
    row.trouble = "its cells do not match the title row; put a value that has a separator in double quotes";
  row.fields.kind = node_kind::map;
  for (const auto& [key, cell] : std::views::zip(columns.keys, *cells))
    if (!key.empty() && !cell.empty())
      row.fields.members.push_back({std::string{key}, {}, {node_kind::scalar, {}, cell, false, {}, {}}});
  return row;
}

} // namespace

void read_table(const source& text, const list_form& form, const row_reader& take) {
  titled_columns columns;
  for (auto number = first_line_of_table(text, form); number <= text.lines(); ++number) {
    const auto line = text.line(number);
    if (has_no_data(line))
      continue;
    if (auto titles = titles_in(line, form)) {
      if (!titles->trouble.empty())
        return static_cast<void>(take({.line = number, .trouble = titles->trouble}));
      columns = titles->keys.empty() ? std::move(columns) : std::move(*titles);
    } else if (!take(columns.keys.empty() ? list_row{number, line} : take_titled_row(text, number, columns))) {
      return;
    }
  }
}

const document_node* entries_in(const document_node& root) {
  if (root.kind == node_kind::list)
    return &root;
  if (root.members.size() == 1)
    return entries_in(root.members.front().value);
  // An empty list beside other fields is more likely a provider's error than an order to drop all entries.
  const auto has_entries = [](const document_member& member) { return !member.value.items.empty(); };
  return std::ranges::count_if(root.members, has_entries) == 1 ? &std::ranges::find_if(root.members, has_entries)->value
                                                               : nullptr;
}

void read_entries(const document_node& list, const list_form& form, const row_reader& take) {
  for (const auto& entry : list.items) {
    const auto columns =
        find_columns(entry.members | std::views::transform(&document_member::key) | std::ranges::to<row_cells>(), form);
    list_row row{.line = entry.at.line, .fields = entry, .trouble = columns.trouble};
    for (auto [member, key] : std::views::zip(row.fields.members, columns.keys))
      if (!std::ranges::contains(form.own_keys, member.key))
        member.key = key;
    std::erase_if(row.fields.members, [](const document_member& member) { return member.key.empty(); });
    if (!take(row))
      return;
  }
}

char separator_of(std::string_view line) noexcept {
  const auto at = find_unquoted(line, [line](std::size_t i) { return std::string_view{",;|\t"}.contains(line[i]); });
  return at < line.size() ? line[at] : ' ';
}

std::optional<std::vector<std::string>> split_row(std::string_view line, char separator) {
  const auto ends = separator == ' ' ? std::string{" \t"} : std::string(1, separator);
  if (separator != '\t')
    line = base::trim_blanks(line);
  if (separator == '|' && line.starts_with('|')) // a Markdown table
    line.remove_prefix(1);
  std::vector<std::string> cells;
  for (bool has_more = !line.empty(); has_more;) {
    line.remove_prefix(std::min(line.size(), line.find_first_not_of(separator == '\t' ? " " : " \t")));
    auto cell = line.starts_with('"') ? take_quoted_cell(line) : std::optional{std::string{}};
    if (!cell)
      return std::nullopt;
    const auto end = line.find_first_of(ends);
    cells.push_back(*cell + std::string{base::trim_blanks(line.substr(0, end))});
    has_more = end != std::string_view::npos;
    line.remove_prefix(has_more ? end + 1 : 0);
  }
  while (!cells.empty() && cells.back().empty())
    cells.pop_back();
  return cells;
}

std::string_view without_comment(std::string_view line) noexcept {
  return line.substr(0, find_unquoted(line, [line](std::size_t i) {
                       const bool begins_word = i == 0 || line[i - 1] == ' ' || line[i - 1] == '\t';
                       return begins_word && (line[i] == '#' || line.substr(i).starts_with("//"));
                     }));
}

bool looks_like_address(std::string_view cell) noexcept {
  const auto mark = cell.find_first_of(".:");
  return cell == "localhost" || (mark != std::string_view::npos && mark + 1 < cell.size() && !cell.contains(' '));
}

std::string hyphenated(std::string_view label) {
  std::string name;
  for (const char c : normalize_name(label))
    if (c != ' ' || !name.ends_with('-'))
      name += c == ' ' || c == '_' ? '-' : c;
  return name;
}

} // namespace cafnode::conf
