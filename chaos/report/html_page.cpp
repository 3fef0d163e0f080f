#include "chaos/report/html_page.hpp"

#include "chaos/report/html_parts.hpp"
#include "chaos/report/html_style.hpp"
#include "chaos/report/markup.hpp"
#include "chaos/report/record_words.hpp"
#include "chaos/report/recovery_table.hpp"
#include "chaos/report/run_story.hpp"
#include "chaos/report/timeline.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace cafnode::chaos {

namespace {

/// "2026-11-26 21:30:05 UTC" of "2026-11-26T21:30:05Z"; what is no such time stays as it is.
std::string date_text(const std::string& began) {
  constexpr std::size_t length = 19;
  return began.size() > length && began[10] == 'T' && began.ends_with('Z')
             ? began.substr(0, 10) + " " + began.substr(11, length - 11) + " UTC"
             : began;
}

std::string head(const run_record& run) {
  const bool is_good = run.verdict == run_verdict::passed;
  std::string facts;
  const auto fact = [&facts](std::string_view name, const std::string& text) {
    if (!text.empty())
      facts += fmt::format("<div><dt>{}</dt><dd>{}</dd></div>\n", name, markup(text));
  };
  fact("began", date_text(run.began));
  fact("took", took_text(run.took_us));
  fact("world", run.world);
  fact("nodes", fmt::format("{}", fmt::join(run.nodes, ", ")));
  fact("seed", fmt::format("{}", run.seed));
  fact("caf-node", run.version);
  return fmt::format(
      "<header>\n<h1>{}</h1>\n<p class=\"verdict {}\">{}{}</p>\n<p>{}</p>\n<dl class=\"facts\">\n{}</dl>\n"
      "</header>\n",
      markup(run.name), is_good ? "passed" : "failed", html_mark(is_good ? finding::passed : finding::failed),
      markup(verdict_text(run)), markup(run.description), facts);
}

std::string again(const run_record& run) {
  std::string out;
  if (!run.replay.empty())
    out += fmt::format("<h2>Run it again</h2>\n<pre>{}</pre>\n", markup(run.replay));
  if (!run.script.empty())
    out += fmt::format("<h2>The script</h2>\n<pre>{}</pre>\n", markup(run.script));
  return out;
}

} // namespace

std::string to_html(const run_record& run) {
  // The policy is a second lock: even markup that came through could load and run nothing.
  return fmt::format(
             "<!doctype html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n"
             "<meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; style-src 'unsafe-inline'\">\n"
             "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n"
             "<title>{}: {}</title>\n<style>{}</style>\n</head>\n<body>\n<main>\n",
             markup(run.name), markup(word_of(run.verdict)), html_style()) +
         head(run) + html_failures(run) + html_recoveries(run) + "<h2>Timeline</h2>\n<div class=\"card scroll\">\n" +
         timeline(run) + "</div>\n" + html_story(run) + html_checks(run) + html_faults(run) + html_events(run) +
         again(run) + "</main>\n</body>\n</html>\n";
}

} // namespace cafnode::chaos
