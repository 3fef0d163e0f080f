#pragma once

#include "conf/document.hpp"

#include <functional>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

/// Lists as people type them, spreadsheets save them and providers send them. Known columns and fields are taken, and
/// all others are ignored. Pure.
namespace cafnode::conf {

/// Titles that give a column its key. Of several rules for one key, the first that finds a column counts.
struct title_rule {
  std::string_view key;
  std::string_view titles; // between blanks, the best first, with letters and digits only
  bool is_word = false;    // it may also be one word of a title, as "ip" is of "Private IP"
};

struct list_form {
  std::span<const title_rule> rules;
  std::vector<std::string_view> required;   // the keys that a title row must have
  std::vector<std::string_view> own_keys{}; // fields of a document that are taken under their own names
};

struct list_row {
  std::uint32_t line = 0;
  std::string_view untitled{}; // the line, if the list has no titles
  document_node fields{};      // otherwise, its known cells by key
  std::string trouble{};       // why the row cannot be read; it never repeats a cell
};

/// Returns false to end the reading.
using row_reader = std::function<bool(const list_row&)>;

/// Reads a row from each line, under the last title row. Comments, rules and a caption above the titles are skipped.
void read_table(const source& text, const list_form& form, const row_reader& take);

/// The list in JSON or YAML, which may be wrapped as in `{"count": 2, "results": [...]}`. Null: there is none.
[[nodiscard]] const document_node* entries_in(const document_node& root);

/// Reads a row from each entry of such a list.
void read_entries(const document_node& list, const list_form& form, const row_reader& take);

/// The first comma, semicolon, bar or tab of the line that is outside double quotes. A blank if there is none.
[[nodiscard]] char separator_of(std::string_view line) noexcept;

/// The cells of a row up to the last that is filled, without the blanks and double quotes around them. Any run of
/// blanks is one separator ' '. None: a quote is not closed.
[[nodiscard]] std::optional<std::vector<std::string>> split_row(std::string_view line, char separator);

/// Up to a `#` or `//` that begins a word outside double quotes.
[[nodiscard]] std::string_view without_comment(std::string_view line) noexcept;

/// Whether it is more than a plain word, as an IP address, a full host name and HOST:PORT are.
[[nodiscard]] bool looks_like_address(std::string_view cell) noexcept;

/// The name for a label: "New York" gives "new-york", and "eu_central" gives "eu-central".
[[nodiscard]] std::string hyphenated(std::string_view label);

} // namespace cafnode::conf
