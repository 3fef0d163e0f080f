#include "conf/excerpt.hpp"

#include "conf/scalar.hpp"
#include "conf/schema.hpp"
#include "conf/secret_values.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cctype>
#include <set>
#include <utility>

namespace cafnode::conf {

namespace {

constexpr std::string_view stars = "********";
constexpr std::string_view structure = "{}[], \t";
constexpr std::size_t shown_before = 400; // bytes of the line around the fault that are looked at
constexpr std::size_t shown_behind = 200;
constexpr std::size_t value_max = 24; // a longer one is no slip of the pen, and may be a secret in the wrong place

// Parts of words: a mistyped `client_secrt` holds a secret as well, and so may an address before its '@'.
constexpr std::array<std::string_view, 10> secret_words{"secr", "passw",  "phrase",  "pwd",        "token",
                                                        "_key", "apikey", "api-key", "credential", "@"};

bool sounds_secret(std::string_view text) {
  std::string lower{text};
  std::transform(lower.begin(), lower.end(), lower.begin(),
                 [](unsigned char c) { return static_cast<char>(std::tolower(c)); });
  return std::any_of(secret_words.begin(), secret_words.end(),
                     [&](std::string_view word) { return lower.find(word) != std::string::npos; });
}

bool is_of_credentials(std::string_view path) {
  while (!path.empty()) {
    const auto segment = path.substr(0, path.find('.'));
    if (segment == "auth" || sounds_secret(segment))
      return true;
    path.remove_prefix(std::min(path.size(), segment.size() + 1));
  }
  return false;
}

std::set<std::string_view> words_of_schema() {
  std::set<std::string_view> words{"apiVersion", "kind", "exchanges",  "connections", "proxies",       "groups",
                                   "from",       "path", "instrument", "to_pool",     "to_instrument", "order_max"};
  for (const auto& key : schema())
    for (auto rest = key.path; !rest.empty();) {
      const auto word = rest.substr(0, rest.find('.'));
      words.insert(word);
      rest.remove_prefix(std::min(rest.size(), word.size() + 1));
    }
  return words;
}

bool is_among(std::string_view word, std::initializer_list<std::string_view> words) {
  return std::ranges::find(words, word) != words.end();
}

std::string_view without_quotes(std::string_view word) {
  const bool is_quoted =
      word.size() > 1 && (word.front() == '"' || word.front() == '\'') && word.back() == word.front();
  return is_quoted ? word.substr(1, word.size() - 2) : word;
}

/// Also with dots, as `url.rest`, and in the other spellings of a proxy's keys.
bool is_known_key(std::string_view key) {
  const auto dot = key.find('.');
  if (dot != std::string_view::npos)
    return is_schema_word(key.substr(0, dot)) && is_known_key(key.substr(dot + 1));
  return is_schema_word(key) || is_among(key, {"protocol", "proxy_type", "proxy_id", "user", "pass", "nodes"});
}

/// The known key that stands at `at`, with its quotes and colon; empty: none does.
std::string_view key_at(std::string_view line, std::size_t at) {
  if (at > 0 && structure.find(line[at - 1]) == std::string_view::npos)
    return {};
  const auto colon = line.find(':', at);
  if (colon == std::string_view::npos)
    return {};
  const auto written = line.substr(at, colon - at), key = without_quotes(written);
  const bool is_ended = key != written || colon + 1 == line.size() || line[colon + 1] == ' ';
  return is_ended && is_known_key(key) ? line.substr(at, colon + 1 - at) : std::string_view{};
}

/// A short word, or a host, path, channel or URL that is made of such words. It has no login and no query.
bool is_harmless_value(std::string_view value) {
  if (const auto scheme = value.find("://"); scheme <= std::string_view{"socks5h"}.size())
    value.remove_prefix(scheme + 3);
  const auto is_plain = [](unsigned char c) {
    return std::isalnum(c) != 0 || std::string_view{"._-/:"}.find(static_cast<char>(c)) != std::string_view::npos;
  };
  if (value.empty() || !std::ranges::all_of(value, is_plain) || sounds_secret(value) ||
      (value.size() > value_max && value.find('.') == std::string_view::npos))
    return false;
  if (const auto colon = value.find(':'); colon != std::string_view::npos) {
    const auto port = value.substr(colon + 1, value.find('/', colon) - colon - 1);
    if (port.size() > 5 || port.find_first_not_of("0123456789") != std::string_view::npos || value.rfind(':') != colon)
      return false;
  }
  for (auto rest = value; !rest.empty();) {
    const auto piece = rest.substr(0, rest.find_first_of("./"));
    if (piece.size() > value_max)
      return false;
    rest.remove_prefix(std::min(rest.size(), piece.size() + 1));
  }
  return true;
}

/// `socks5://********@HOST:PORT`; empty: the word is not a URL with a login.
std::string url_without_login(std::string_view word) {
  const auto url = without_quotes(word);
  const auto scheme = url.find("://"), at = url.rfind('@');
  if (scheme == std::string_view::npos || at == std::string_view::npos || at < scheme ||
      !is_among(url.substr(0, scheme), {"socks5", "socks5h", "socks4", "http", "https", "ws", "wss"}))
    return {};
  const auto place = url.substr(at + 1);
  if (!is_harmless_value(place) || place.find('.') > place.find(':') || place.find(':') == std::string_view::npos)
    return {};
  const auto quote = word.substr(0, url.size() == word.size() ? 0 : 1);
  return fmt::format("{0}{1}://{2}@{3}{0}", quote, url.substr(0, scheme), stars, place);
}

/// Copies a line from left to right. It shows structure, known keys, and the harmless values of keys that hold no
/// secret. All else is masked, since a secret may have been pasted anywhere.
class masked_line {
public:
  /// `is_of_login`: the fault is about credentials, so the line may be a part of a reference.
  masked_line(std::string_view line, bool is_of_login) : line_{line}, has_reference_{is_of_login} {}

  /// Up to `end`, from where it stands.
  void copy_masked(std::size_t from, std::size_t end) {
    while (from < end) {
      const auto key = key_at(line_, from);
      const bool is_mark = line_.substr(from, 2) == "- " && line_.find_first_not_of(" \t-") > from;
      if (!key.empty() && from + key.size() <= end) {
        take_key(key);
        from += key.size();
      } else if (is_mark || structure.find(line_[from]) != std::string_view::npos)
        take_structure(line_[from++]);
      else
        from = take_word(from, end);
    }
  }

  void copy(std::string_view text) {
    out_ += text;
    expects_value_ = expects_value_ && text.empty();
  }

  [[nodiscard]] std::size_t size() const noexcept { return out_.size(); }

  [[nodiscard]] bool ends_masked() const { return out_.ends_with(stars); }

  [[nodiscard]] std::string take() { return std::move(out_); }

private:
  void take_key(std::string_view written) {
    out_ += written;
    const auto key = without_quotes(written.substr(0, written.size() - 1));
    const bool is_secret =
        sounds_secret(key) || is_secret_key(key) ||
        is_among(key.substr(key.rfind('.') + 1), {"auth", "client_id", "username", "user", "pass", "key", "alerts"});
    has_reference_ = has_reference_ || is_secret || key == "from";
    expects_value_ = !is_secret && !(has_reference_ && (key == "name" || key == "path"));
    expects_choice_ = key == "from" || key.ends_with("method");
    is_in_list_ = false;
  }

  void take_structure(char c) {
    out_ += c;
    if (c == ' ' || c == '\t')
      return;
    if (c != ',')
      is_in_list_ = c == '[' && expects_value_;
    expects_value_ = is_in_list_;
  }

  /// Gives where the word ended.
  std::size_t take_word(std::size_t from, std::size_t end) {
    const auto word = line_.substr(from, line_.find_first_of(structure, from) - from);
    const auto value = without_quotes(word);
    const bool is_value = std::exchange(expects_value_, false);
    // A blank or a comma in a password cuts a URL short.
    const bool is_cut = value.find(':') != std::string_view::npos &&
                        line_.substr(from + word.size(), shown_behind).find('@') != std::string_view::npos;
    if (from + word.size() > end || is_cut || ends_masked())
      return mask(from, end);
    const bool is_shown =
        is_value &&
        (expects_choice_ ? is_among(value, {"env", "file", "none", "client_credentials", "client_signature"})
                         : is_harmless_value(value));
    const auto shown = is_shown ? std::string{word} : url_without_login(word);
    if (shown.empty())
      return mask(from, end);
    out_ += shown;
    return from + word.size();
  }

  /// Masks up to what parts values, or, in a comment, up to the end. Gives where it ended.
  std::size_t mask(std::size_t from, std::size_t end) {
    if (from == 0 || !ends_masked() || structure.find(line_[from - 1]) != std::string_view::npos)
      out_ += stars; // else it is the rest of a word that is masked already
    return line_[from] == '#' ? end : std::min(end, line_.find_first_of(structure, from));
  }

  std::string_view line_;
  bool has_reference_; // its `name` or `path` may be the secret itself
  std::string out_;
  bool expects_value_ = false;  // of a key that holds no secret
  bool expects_choice_ = false; // among credentials, where any other word may be the secret
  bool is_in_list_ = false;     // of a key that holds no secret
};

/// What of the line the fault is about, if it may be shown.
std::string_view told_part(const fault& about, std::string_view line, std::size_t start) {
  const auto part = line.substr(start, about.width);
  switch (about.code) {
  case fault_code::unknown_key:
  case fault_code::duplicate_key: {
    const auto key = key_part(part);
    return !without_quotes(key).empty() && about.path.ends_with(without_quotes(key)) ? key : std::string_view{};
  }
  case fault_code::wrong_type:
  case fault_code::bad_value:
  case fault_code::out_of_range:
  case fault_code::not_unique:
  case fault_code::wrong_version:
  case fault_code::contradiction:
  case fault_code::insecure: {
    const auto end = start + part.size();
    const bool is_whole = end == line.size() || structure.find(line[end]) != std::string_view::npos;
    const bool is_value = is_whole && !part.empty() && structure.find(part.front()) == std::string_view::npos;
    // HOST:PORT:USER:PASSWORD may stand at any key of a proxy.
    const bool is_proxy_login = about.path.starts_with("egress") &&
                                (part.find(':') != std::string_view::npos || about.path.ends_with("username"));
    const bool is_safe = part.size() <= value_max && !is_proxy_login && !is_secret_key(about.path) &&
                         !about.path.ends_with("alerts") && !is_of_credentials(about.path) && !sounds_secret(part);
    return is_value && is_safe ? part : std::string_view{};
  }
  default:
    return {};
  }
}

/// As it stands there, and no letter of several bytes in halves.
void add_open_excerpt(fault& about, std::string_view line, std::size_t start) {
  const auto is_inside = [line](std::size_t at) { return at < line.size() && (line[at] & 0xC0) == 0x80; };
  auto from = start > shown_before ? start - shown_before : 0;
  auto end = std::min(line.size(), start + about.width + shown_behind);
  while (is_inside(from))
    ++from;
  while (is_inside(end))
    ++end;
  about.excerpt = line.substr(from, end - from);
  about.caret = static_cast<std::uint32_t>(start - from + 1);
}

} // namespace

bool is_schema_word(std::string_view word) {
  static const auto words = words_of_schema();
  return words.contains(word);
}

void add_excerpt(fault& about, const source& from) {
  const auto line = from.line(about.line);
  if (line.empty())
    return;
  const auto start = std::min<std::size_t>(about.column == 0 ? 0 : about.column - 1, line.size());
  if (from.is_open())
    return add_open_excerpt(about, line, start);
  const auto told = told_part(about, line, start);
  masked_line shown{line, is_of_credentials(about.path)};
  shown.copy_masked(start > shown_before ? start - shown_before : 0, start);
  const bool inside_mask =
      told.empty() && shown.ends_masked() && start > 0 && structure.find(line[start - 1]) == std::string_view::npos;
  about.caret = static_cast<std::uint32_t>(inside_mask ? shown.size() - stars.size() + 1 : shown.size() + 1);
  shown.copy(told);
  auto next = start + told.size();
  if (!told.empty() && next < line.size() && line[next] == ':')
    shown.copy(line.substr(next++, 1));
  shown.copy_masked(next, std::min(line.size(), next + shown_behind));
  about.excerpt = shown.take();
  // The caret must not tell how long a masked value is.
  const auto at_caret = std::string_view{about.excerpt}.substr(about.caret - 1);
  if (!told.empty())
    about.width = static_cast<std::uint32_t>(told.size());
  else if (at_caret.starts_with(stars))
    about.width = static_cast<std::uint32_t>(stars.size());
  else if (start + about.width > line.size() || !at_caret.starts_with(line.substr(start, about.width)))
    about.width = 1;
}

} // namespace cafnode::conf
