#include "chaos/replay/replay_command.hpp"

#include "chaos/replay/recording_reader.hpp"
#include "runtime/base/spelling.hpp"
#include "runtime/base/standard_output.hpp"

#include <boost/json.hpp>
#include <fmt/format.h>

namespace cafnode::chaos {

namespace {

constexpr std::size_t findings_shown_max = 20; // of a session

/// A recording comes from somebody else, and must not steer the terminal.
std::string one_line(std::string text) {
  std::ranges::replace_if(
      text, [](unsigned char c) { return c < ' ' || c == 0x7f; }, '?');
  return text += '\n';
}

std::string session_text(const recorded_session& session, const replay_result& result) {
  auto text = one_line(fmt::format("{} at {}, from line {}: {} frames, {} HTTP answers, {} order reports, {} fills{}",
                                   session.connection, session.venue->name, session.lines.front().number, result.frames,
                                   result.answers, result.order_reports, result.fills,
                                   result.was_ready ? "" : "; it never became ready"));
  for (const auto& each : std::span{result.findings}.first(std::min(result.findings.size(), findings_shown_max)))
    text += one_line(fmt::format("  line {}: {}: {}", each.line, each.kind, each.text));
  if (result.findings.size() > findings_shown_max)
    text += fmt::format("  and {} more; --json has all\n", result.findings.size() - findings_shown_max);
  if (result.unasked != 0)
    text += fmt::format("  {} HTTP answers were left out: the replay did not ask for them\n", result.unasked);
  if (!result.was_ready && (result.unasked != 0 || !result.findings.empty()))
    text += fmt::format("  are these frames of another venue than {}?\n", session.venue->name);
  return result.end.empty() ? text : text + one_line("  it gave the connection up: " + result.end);
}

boost::json::object session_json(const recorded_session& session, const replay_result& result) {
  boost::json::array findings;
  for (const auto& each : result.findings)
    findings.push_back(boost::json::object{{"line", each.line}, {"kind", each.kind}, {"message", each.text}});
  return {{"connection", session.connection},
          {"venue", session.venue->name},
          {"frames", result.frames},
          {"http_answers", result.answers},
          {"http_answers_left_out", result.unasked},
          {"order_reports", result.order_reports},
          {"fills", result.fills},
          {"ready", result.was_ready},
          {"gave_up", result.end},
          {"findings", std::move(findings)}};
}

int replay_file(const replay_options& options) {
  const auto read = read_recording(options.file);
  std::string text;
  boost::json::array sessions;
  std::size_t findings = read.damaged > read.sessions.size() ? read.damaged : 0; // a crash cuts one line
  for (const auto& each : read.sessions) {
    if (!options.venue.empty() && !base::equal_ignoring_case(options.venue, each.venue->name))
      throw std::invalid_argument{fmt::format("it is a recording of {}, not of {}", each.venue->name, options.venue)};
    const auto result = replay_session(each);
    findings += result.findings.size();
    text += session_text(each, result);
    sessions.push_back(session_json(each, result));
  }
  for (const auto& each : read.notes)
    text += one_line(each);
  text += findings == 0 ? "all that was replayed could be read\n" : fmt::format("{} could not be read\n", findings);
  if (options.as_json)
    text = serialize(boost::json::object{{"ok", findings == 0},
                                         {"sessions", std::move(sessions)},
                                         {"notes", boost::json::array(read.notes.begin(), read.notes.end())}}) +
           '\n';
  if (const auto trouble = base::write_output(text); !trouble.empty())
    throw std::invalid_argument{"standard output: " + trouble};
  return findings == 0 ? 0 : 1;
}

} // namespace

int run_replay(const replay_options& options) {
  try {
    return replay_file(options);
  } catch (const std::invalid_argument& wrong) {
    base::write_error(one_line(fmt::format("caf-chaos: {}: {}", options.file, wrong.what())));
    return 2;
  } catch (const std::bad_alloc&) {
    base::write_error(one_line(fmt::format("caf-chaos: {}: there is not enough memory to replay it", options.file)));
    return 2;
  }
}

} // namespace cafnode::chaos
