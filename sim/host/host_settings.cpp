#include "sim/host/host_settings.hpp"

#include "runtime/base/json_text.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::sim {

namespace {

std::string store_integer(const setting& row, std::int64_t& value, const boost::json::value& given) {
  if (!given.is_int64() || given.get_int64() < row.low || given.get_int64() > row.high)
    return fmt::format("setting '{}' must be a whole number from {} to {}", row.name, row.low, row.high);
  value = given.get_int64();
  return {};
}

constexpr std::size_t text_max = 123; // what a close frame has room for

bool is_control(char letter) noexcept {
  return static_cast<unsigned char>(letter) < 0x20 || letter == 0x7F;
}

std::string store_text(const setting& row, std::string& value, const boost::json::value& given) {
  if (!given.is_string())
    return fmt::format("setting '{}' must be a string", row.name);
  const std::string text{given.get_string().data(), given.get_string().size()};
  if (text.size() > text_max || !base::is_utf8(text) || std::any_of(text.begin(), text.end(), is_control))
    return fmt::format("setting '{}' must be at most {} bytes of text without control characters", row.name, text_max);
  if (!row.choices[0].empty() && text != row.choices[0] && text != row.choices[1])
    return fmt::format("setting '{}' must be '{}' or '{}'", row.name, row.choices[0], row.choices[1]);
  value = text;
  return {};
}

std::string store(const setting& row, const boost::json::value& given) {
  if (const auto* integer = std::get_if<std::int64_t*>(&row.value))
    return store_integer(row, **integer, given);
  if (const auto* text = std::get_if<std::string*>(&row.value))
    return store_text(row, **text, given);
  if (!given.is_bool())
    return fmt::format("setting '{}' must be true or false", row.name);
  *std::get<bool*>(row.value) = given.get_bool();
  return {};
}

std::string shown(const setting& row) {
  if (const auto* integer = std::get_if<std::int64_t*>(&row.value))
    return std::to_string(**integer);
  if (const auto* text = std::get_if<std::string*>(&row.value))
    return base::json_string(**text);
  return *std::get<bool*>(row.value) ? "true" : "false";
}

std::size_t edit_distance(std::string_view left, std::string_view right) {
  std::vector<std::size_t> row(right.size() + 1);
  for (std::size_t j = 0; j <= right.size(); ++j)
    row[j] = j;
  for (std::size_t i = 1; i <= left.size(); ++i) {
    std::size_t diagonal = row[0];
    row[0] = i;
    for (std::size_t j = 1; j <= right.size(); ++j) {
      const std::size_t above = row[j];
      row[j] = std::min({row[j] + 1, row[j - 1] + 1, diagonal + (left[i - 1] == right[j - 1] ? 0U : 1U)});
      diagonal = above;
    }
  }
  return row.back();
}

std::string_view nearest(const std::vector<setting>& entries, std::string_view key) {
  const auto closer = [key](const setting& a, const setting& b) {
    return edit_distance(a.name, key) < edit_distance(b.name, key);
  };
  return std::min_element(entries.begin(), entries.end(), closer)->name;
}

std::string store_all(const std::vector<setting>& rows, const boost::json::object& given) {
  for (const auto& [raw_key, value] : given) {
    const std::string_view key{raw_key.data(), raw_key.size()};
    if (key.size() > 64)
      return "a setting's name is longer than any that exists";
    const auto row = std::ranges::find(rows, key, &setting::name);
    if (row == rows.end())
      return fmt::format("unknown setting '{}', did you mean '{}'?", key, nearest(rows, key));
    if (std::string why = store(*row, value); !why.empty())
      return why;
  }
  return {};
}

} // namespace

std::vector<setting> host_settings::rows() {
  return {
      {"connections_per_ip_max", &connections_per_ip_max, "open connections per address, 0 for no limit; beyond: 429"},
      {"address_refill_per_second", &address_refill_per_second,
       "refill of the bucket that measures an address's requests without a login", 1},
      {"request_bytes_max", &request_bytes_max, "longest request", 64},
      {"outbound_queue_limit", &outbound_queue_limit, "unread bytes per connection; beyond: connection_too_slow", 1024},
      {"too_slow_close_code", &too_slow_close_code, "close code of connection_too_slow", 1000, 4999},
      {"http_recycle_ms", &http_recycle_ms, "an HTTP connection is closed after this time", 1},
      {"handshake_timeout_ms", &handshake_timeout_ms, "TLS and the first request must be in by then", 1},
      {"extra_instruments", &extra_instruments, "so many more perpetuals, without makers; read at the start", 0,
       20'000},
      {"shuffle_ms", &shuffle_ms, "answers come up to this much later, out of order", 0, 60'000},
      {"events_before_reply_percent", &events_before_reply_percent, "how often an order's events overtake the reply", 0,
       100},
      {"step_ms", &step_ms, "how often the market moves", 1, 1000},
      {"accounts", &accounts, "extra accounts sim-key-1, sim-key-2, ...", 0, 10'000},
  };
}

std::optional<std::string> change_settings(host_settings& values, const boost::json::object& given) {
  const auto rows = values.rows();
  std::vector<std::variant<std::int64_t, bool, std::string>> before(rows.size());
  for (std::size_t at = 0; at < rows.size(); ++at)
    std::visit([&](const auto* value) { before[at] = *value; }, rows[at].value);
  std::string why = store_all(rows, given);
  if (why.empty())
    why = values.conflict();
  if (why.empty())
    return std::nullopt;
  for (std::size_t at = 0; at < rows.size(); ++at)
    std::visit([&]<class Value>(Value* value) { *value = std::get<Value>(before[at]); }, rows[at].value);
  return why;
}

std::string print_values(host_settings& values) {
  const auto rows = values.rows();
  std::string out = "{\n";
  for (const auto& row : rows)
    out += fmt::format("  \"{}\": {}{}\n", row.name, shown(row), &row == &rows.back() ? "" : ",");
  return out + "}\n";
}

std::string explain_values(host_settings& values) {
  std::string out;
  for (const auto& row : values.rows())
    out += fmt::format("{:<30} {:<18} {}\n", row.name, shown(row), row.about);
  return out;
}

} // namespace cafnode::sim
