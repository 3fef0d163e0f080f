#include "chaos/stage/audit_file.hpp"

#include "chaos/stage/json_caller.hpp"

#include <boost/json/parse.hpp>
#include <fmt/format.h>

#include <algorithm>
#include <fstream>
#include <optional>

namespace cafnode::chaos {

namespace {

constexpr std::size_t audit_chunk_bytes = std::size_t{1} << 20U;
constexpr std::size_t start_line_bytes_max = 65'536;

std::size_t audit_size(const std::filesystem::path& file) {
  std::error_code bad;
  const auto size = std::filesystem::file_size(file, bad);
  return bad ? 0 : size;
}

std::string read_range(const std::filesystem::path& file, std::size_t from, std::size_t count) {
  std::ifstream in{file, std::ios::binary};
  std::string text(count, '\0');
  in.seekg(static_cast<std::streamoff>(from)).read(text.data(), std::ssize(text));
  text.resize(static_cast<std::size_t>(in.gcount()));
  return text;
}

/// The offset of the line of the latest start. It reads backwards from `end` to `begin`, so earlier runs cost nothing.
std::optional<std::size_t> find_latest_start(const std::filesystem::path& file, std::size_t begin, std::size_t end) {
  constexpr std::string_view mark = R"("kind":"started")";
  while (end > begin) {
    const auto count = std::min(end - begin, audit_chunk_bytes);
    end -= count;
    const auto chunk = read_range(file, end, count + mark.size());
    if (chunk.find(mark) == std::string::npos) // much quicker than rfind
      continue;
    const auto at = end + chunk.rfind(mark);
    const auto from = at - std::min(at, start_line_bytes_max);
    const auto line_break = read_range(file, from, at - from).rfind('\n');
    return line_break == std::string::npos ? from : from + line_break + 1;
  }
  return std::nullopt;
}

} // namespace

std::string latest_audit(const std::filesystem::path& file) {
  const auto size = audit_size(file);
  const auto start = find_latest_start(file, 0, size).value_or(0);
  return read_range(file, start, size - start);
}

std::string why_no_audit_of(const std::string& exchange, const std::filesystem::path& file) {
  std::error_code bad;
  if (!std::filesystem::is_regular_file(file, bad))
    return "there is no such log of an exchange";
  const auto size = audit_size(file);
  const auto start = find_latest_start(file, size - std::min(size, audit_bytes_max), size);
  if (!start && size > audit_bytes_max)
    return fmt::format("no start of an exchange-sim is in its last {} MiB; leave out --audit to fetch the recent log",
                       audit_bytes_max >> 20U);
  const auto log = read_range(file, start.value_or(0), start_line_bytes_max);
  boost::system::error_code no_json;
  const auto first = boost::json::parse(log.substr(0, log.find('\n')), no_json);
  const auto port = no_json || !first.is_object() ? 0 : number_in(first, "control_port");
  if (port == 0)
    return "this is no log of an exchange-sim: its --audit says where that is";
  if (exchange.ends_with(fmt::format(":{}", port)))
    return {};
  return fmt::format("this is the log of the exchange-sim with the control port {}, not of {}", port, exchange);
}

} // namespace cafnode::chaos
