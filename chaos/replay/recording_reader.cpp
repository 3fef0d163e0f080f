#include "chaos/replay/recording_reader.hpp"

#include "actors/session/recording/recorder.hpp"
#include "actors/session/recording/recording_file.hpp"

#include <boost/json.hpp>
#include <fmt/format.h>

#include <fstream>

namespace cafnode::chaos {

namespace {

constexpr std::size_t recorded_bytes_max = session::recording::recording_file::bytes_max;
constexpr std::size_t replayed_bytes_max = recorded_bytes_max + recorded_bytes_max / 8; // a copy may have gained CRs
constexpr std::size_t damaged_lines_max = 10'000;                                       // beyond one for each session

/// What is appended meanwhile is left out, so the size that was checked is also the bound of a line.
std::string read_bounded(const std::filesystem::path& file) {
  std::error_code why;
  const auto is_plain = std::filesystem::is_regular_file(file, why);
  const auto size = is_plain ? std::filesystem::file_size(file, why) : 0;
  if (why || !is_plain)
    throw std::invalid_argument{why ? why.message() : "it is not a plain file"};
  if (size > replayed_bytes_max)
    throw std::invalid_argument{
        fmt::format("it has {} MiB, but a recording ends at {} MiB; replay joined recordings one by one", size >> 20U,
                    recorded_bytes_max >> 20U)};
  std::string text(size, '\0');
  if (!std::ifstream{file, std::ios::binary}.read(text.data(), std::ssize(text)))
    throw std::invalid_argument{"it cannot be read"};
  return text;
}

std::string text_at(const boost::json::object& line, std::string_view key) {
  return std::string{line.at(key).as_string()};
}

std::int64_t number_at(const boost::json::object& line, std::string_view key, std::int64_t most) {
  return std::clamp(line.at(key).as_int64(), -most, most);
}

class recording_reader {
public:
  /// False: it is no line of a recording.
  bool take(std::size_t number, std::string_view text) try {
    const auto parsed = boost::json::parse(text);
    const auto& line = parsed.as_object();
    if (line.contains("full")) {
      read.notes.emplace_back("the recording ended when its file was full");
      return true;
    }
    const bool begins = line.contains("recording");
    if (begins && line.at("recording") != session::recording::recording_format)
      fault = "it has the format of a later version of caf-node";
    recorded_line made{number, {}, {}, boost::json::value_to<std::vector<std::string>>(line.at("args"))};
    if (begins) {
      begin_session(line);
    } else {
      made.after = std::chrono::nanoseconds{number_at(line, "ns", INT64_MAX / 100)};
      made.kind = text_at(line, "kind");
    }
    const auto open = open_.find(text_at(line, "session"));
    if (open != open_.end())
      read.sessions[open->second].lines.push_back(std::move(made));
    return open != open_.end();

  } catch (const std::bad_alloc&) {

    throw; // says nothing about the line

  } catch (const std::exception&) {

    return false;
  }

  recording read;
  std::string fault;

private:
  void begin_session(const boost::json::object& line) {
    constexpr std::int64_t unix_ms_max = 5'000'000'000'000;
    const auto name = text_at(line, "venue");
    const auto id = text_at(line, "session");
    read.sessions.push_back(
        {venues::find_venue(name), text_at(line, "connection"), number_at(line, "unix_ms", unix_ms_max), {}});
    open_[id] = read.sessions.size() - 1;
    if (read.sessions.back().venue == nullptr)
      fault = fmt::format("it is of the venue '{:.40}', which this version does not know", name);
  }

  std::map<std::string, std::size_t> open_; // the place of each session, by its ID
};

} // namespace

recording read_recording(const std::filesystem::path& file) {
  constexpr std::string_view byte_order_mark = "\xef\xbb\xbf";
  recording_reader reader;
  std::size_t number = 0;
  std::vector<std::size_t> damaged;
  const auto content = read_bounded(file);
  for (std::string_view rest = content; !rest.empty();) {
    if (damaged.size() > reader.read.sessions.size() + damaged_lines_max) {
      reader.read.notes.push_back(fmt::format("too many lines are damaged: nothing after line {} was read", number));
      break;
    }
    const auto text = rest.substr(0, rest.find('\n'));
    rest.remove_prefix(std::min(text.size() + 1, rest.size()));
    ++number;
    const auto line = text.substr(text.starts_with(byte_order_mark) ? byte_order_mark.size() : 0);
    if (line.find_first_not_of(" \t\r") != std::string_view::npos && !reader.take(number, line))
      damaged.push_back(number);
    if (!reader.fault.empty())
      throw std::invalid_argument{reader.fault};
    if (reader.read.sessions.empty() && !damaged.empty())
      break;
  }
  if (reader.read.sessions.empty())
    throw std::invalid_argument{damaged.empty() ? "it is empty"
                                                : "it is no recording in UTF-8, or its start is cut off"};
  if (!damaged.empty())
    reader.read.notes.push_back(
        fmt::format("line {}{} is cut short or damaged, and was left out", damaged.front(),
                    damaged.size() > 1 ? fmt::format(", like {} more,", damaged.size() - 1) : ""));
  reader.read.damaged = damaged.size();
  return std::move(reader.read);
}

} // namespace cafnode::chaos
