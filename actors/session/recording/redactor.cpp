#include "actors/session/recording/redactor.hpp"

#include "runtime/base/json_text.hpp"

#include <algorithm>
#include <array>

namespace cafnode::session::recording {

namespace {

constexpr std::string_view hidden = "hidden";
constexpr std::string_view other_id = "1";
constexpr std::size_t sought_min = 5; // a shorter value would be found in prices and words

constexpr auto secret_names =
    std::to_array<std::string_view>({"access_token", "apiKey", "api_key", "client_id", "client_secret", "listenKey",
                                     "passphrase", "refresh_token", "secret", "sid", "sign", "signature", "token"});
constexpr auto account_names = std::to_array<std::string_view>(
    {"accountAlias", "affiliateID", "affiliateIDInt64", "deposit_address", "email", "inviterID", "inviterIDInt64", "ip",
     "ips", "mainUid", "note", "parentUid", "referrer_id", "system_name", "uid", "userID", "userIDInt64", "user_id",
     "username"});

bool is_word_letter(char c) noexcept {
  return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_';
}

bool has_part(std::string_view text, std::string_view part) noexcept {
  return text.find(part) != std::string_view::npos;
}

struct field_value {
  std::size_t begin = 0;
  std::size_t end = 0; // `begin`: there is none
  bool is_list = false;
  bool is_number = false;
};

/// What follows a name that ends at `at`: in JSON, in JSON that is quoted in a message, or in a query.
field_value value_behind(std::string_view text, std::size_t at) {
  const auto until = [text](std::string_view ends, std::size_t from) {
    return std::min(text.find_first_of(ends, from), text.size());
  };
  const auto past = [text](std::string_view skipped, std::size_t from) {
    return std::min(text.find_first_not_of(skipped, from), text.size());
  };
  if (text.substr(at).starts_with('='))
    return {at + 1, until("&\"\\ ,", at + 1)};
  const auto quote = text.substr(at, past("\\", at) - at + 1);
  const auto colon = past(" \t\r\n", at + quote.size());
  if (!quote.ends_with('"') || !text.substr(colon).starts_with(':'))
    return {};
  auto begin = past(" \t\r\n", colon + 1);
  if (text.substr(begin).starts_with('['))
    return {begin + 1, until("]", begin), true};
  if (!text.substr(begin).starts_with(quote))
    return {begin, past("0123456789", begin), false, true};
  begin += quote.size();
  auto end = begin;
  while (end < text.size() && !text.substr(end).starts_with(quote))
    end += text[end] == '\\' ? 2U : 1U;
  return {begin, std::min(end, text.size())};
}

void replace_value(std::string& text, std::string_view value, std::string_view by, bool as_word) {
  const auto continues = [&text](std::size_t at) {
    return at < text.size() && text[at] != '_' && (is_word_letter(text[at]) || text[at] == '.');
  };
  for (auto at = value.size() < sought_min ? std::string::npos : text.find(value); at != std::string::npos;
       at = text.find(value, at + 1))
    if (!as_word || (!continues(at - 1) && !continues(at + value.size()))) {
      text.replace(at, value.size(), by);
      at += by.size() - 1;
    }
}

} // namespace

std::string redactor::redact(std::string_view text) {
  auto made = hide_fields(text);
  for (const auto& each : credentials_) {
    const auto quoted = base::json_string(each);
    replace_value(made, std::string_view{quoted}.substr(1, quoted.size() - 2), hidden, false);
    replace_value(made, each, hidden, false);
  }
  for (const auto& each : secrets_)
    replace_value(made, each, hidden, false);
  for (const auto& each : account_ids_)
    replace_value(made, each, other_id, true);
  return made;
}

std::string redactor::hide_fields(std::string_view text) {
  const bool is_login = has_part(text, "\"auth"); // Bybit's has its values in a list
  // `id` is mostly the number of a request. But it is the account in Deribit's summaries, and begins with the account
  // in Bybit's news.
  const bool is_of_account =
      has_part(text, "\"system_name\"") || has_part(text, "\"summaries\"") || has_part(text, "\"userID\"");
  const bool is_news = has_part(text, "\"creationTime\"");
  std::string made;
  int depth = 0;
  for (std::size_t at = 0; at < text.size();) {
    depth += text[at] == '{' ? 1 : text[at] == '}' ? -1 : 0;
    const auto rest = text.substr(at);
    const auto name =
        rest.substr(0, std::max<std::size_t>(
                           1, static_cast<std::size_t>(std::ranges::find_if_not(rest, is_word_letter) - rest.begin())));
    made += name;
    at += name.size();
    const bool is_secret = std::ranges::count(secret_names, name) != 0 || (is_login && name == "args");
    const bool is_id =
        std::ranges::count(account_names, name) != 0 || (name == "id" && (is_news || (is_of_account && depth > 1)));
    const auto value = is_secret || is_id ? value_behind(text, at) : field_value{};
    if (value.begin == value.end)
      continue;
    made += text.substr(at, value.begin - at);
    made += value.is_list ? "" : is_secret && !value.is_number ? hidden : other_id;
    // Each of Binance's requests has a signature, and those would push the listen key out.
    if (!value.is_list && !is_news && name != "signature" && name != "note")
      learn(text.substr(value.begin, value.end - value.begin), is_secret);
    at = value.end;
  }
  return made;
}

void redactor::learn(std::string_view value, bool is_secret) {
  auto& known = is_secret ? secrets_ : account_ids_;
  // An account may be named like a word of the protocol.
  if (std::ranges::count(known, value) != 0 ||
      (!is_secret && value.find_first_not_of("0123456789") != std::string_view::npos))
    return;
  if (known.size() == learned_max)
    known.pop_front();
  known.emplace_back(value);
}

} // namespace cafnode::session::recording
