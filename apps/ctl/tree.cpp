#include "apps/ctl/tree.hpp"

#include "conf/scalar.hpp"
#include "control/generated/received.hpp"
#include "runtime/terminal/table.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::ctl {

namespace {

bool is_supervisor(received<api::tree_row> row) {
  return row.type() == "supervisor";
}

bool is_below(std::string_view path, std::string_view above) {
  return path.size() > above.size() && path.starts_with(above) && path[above.size()] == '/';
}

std::string end_text(received<api::tree_row> row) {
  const std::string reason = text_of(row.last_end().reason()), text = text_of(row.last_end().text());
  return reason == text ? reason : reason + ": " + text;
}

std::string strategy_text(received<api::tree_row> row) {
  if (!is_supervisor(row))
    return "-";
  return fmt::format("{} ({})", row.strategy(), row.children());
}

/// Exactly, as the configuration spells it.
std::string setting_text(received<api::integer> milliseconds) {
  return conf::write_duration(std::chrono::milliseconds{milliseconds.get()});
}

std::string window_length(received<api::tree_row> row) {
  return setting_text(row.window_ms());
}

/// Restarts in the window against the limit.
std::string window_text(received<api::tree_row> row) {
  if (!is_supervisor(row))
    return "-";
  return fmt::format("{}/{} in {}", row.restarts_in_window(), row.restarts_allowed(), window_length(row));
}

/// The shortest and the longest wait before a supervisor restarts a child.
std::string delays_text(received<api::tree_row> row) {
  if (!is_given(row.backoff().first_ms()))
    return "-";
  return setting_text(row.backoff().first_ms()) + ".." + setting_text(row.backoff().cap_ms());
}

std::string backoff_text(received<api::tree_row> row) {
  return !is_given(row.restart_in_ms()) ? "-" : span_text(row.restart_in_ms().get());
}

/// What an operator should look at; "-" when there is nothing.
std::string marks(received<api::tree_row> row) {
  std::string out;
  const auto mark = [&out](bool holds, const std::string& text) {
    if (holds)
      out += (out.empty() ? "" : ", ") + text;
  };
  const auto counted = [&mark](received<api::integer> count, std::string_view word) {
    mark(count.get() > 0, fmt::format("{} {}", count, word));
  };
  mark(is_given(row.fault()), "fault: " + text_of(row.fault()));
  mark(row.gave_up().get(), "gave up");
  mark(row.ready().is_false(), "not ready");
  mark(row.exhausted().get(), "budget exhausted");
  mark(row.circuit() == "open", "circuit open");
  mark(row.circuit() == "half_open", "circuit half open");
  counted(row.stalled(), "stalled");
  counted(row.fenced(), "fenced");
  counted(row.zombies(), "zombie");
  return out.empty() ? "-" : out;
}

std::vector<cell> tree_cells(received<api::tree_row> row, const std::string& branch, const std::string& name) {
  const std::string state = text_of(row.state()), marked = marks(row);
  return {{branch + name, is_supervisor(row) ? tint::bold : tint::none},
          {strategy_text(row)},
          {state, state_tint(state)},
          {span_text(row.in_state_ms().get())},
          {window_text(row)},
          {text_of(row.restarts())},
          {backoff_text(row) == "-" ? delays_text(row) : backoff_text(row)},
          {text_of(row.mailbox())},
          {marked, marked == "-" ? tint::none : tint::warn},
          {end_text(row)}};
}

table tree_table() {
  return table{{{"PATH"},
                {"STRATEGY", align::left, 72},
                {"STATE"},
                {"FOR", align::right, 70},
                {"WINDOW", align::left, 76},
                {"RESTARTS", align::right, 50},
                {"BACK-OFF", align::right, 71},
                {"MAIL", align::right, 20},
                {"MARKS", align::left, essential, 20},
                {"LAST END", align::left, 80, 16}}};
}

/// "2026-11-26 20:28:32.837" of "2026-11-26T20:28:32.837017Z"; what is no such time stays as it is.
std::string time_text(const std::string& at) {
  constexpr std::size_t milliseconds_end = 23;
  if (at.size() < milliseconds_end || at[10] != 'T' || !at.ends_with('Z'))
    return at;
  return at.substr(0, 10) + " " + at.substr(11, milliseconds_end - 11);
}

std::string head_text(received<api::tree_row> row, const look& how) {
  const std::string state = text_of(row.state());
  return tinted(text_of(row.path()), tint::bold, how) + "\n" +
         fmt::format("{}, {} for {}, since {} UTC\n\n", row.type(), tinted(state, state_tint(state), how),
                     span_text(row.in_state_ms().get()), time_text(text_of(row.since())));
}

std::string facts_text(received<api::tree_row> row, received<api::tree_row> above, const look& how) {
  constexpr std::size_t indent = 15;
  std::string out;
  const auto line = [&out, &how](std::string_view title, const std::string& text) {
    out += wrapped(fmt::format("  {:<13}{}", title, text), indent, how) + "\n";
  };
  line("incarnation", fmt::format("{}, {} restarts", row.incarnation(), row.restarts()));
  if (is_supervisor(row)) {
    line("strategy", fmt::format("{}, {} children", row.strategy(), row.children()));
    line("intensity",
         fmt::format("{} of {} restarts in {}", row.restarts_in_window(), row.restarts_allowed(), window_length(row)));
    if (delays_text(row) != "-")
      line("delays",
           fmt::format("{} before a restart, less up to {} %", delays_text(row), row.backoff().jitter_percent()));
  }
  if (backoff_text(row) != "-")
    line("back-off", backoff_text(row) + " left");
  line("mailbox", text_of(row.mailbox()));
  line("marks", marks(row));
  line("last end", end_text(row));
  if (above.is_object())
    line("supervisor",
         fmt::format("{}, {}, {}, {} of {} restarts in {}", above.path(), strategy_text(above), above.state(),
                     above.restarts_in_window(), above.restarts_allowed(), window_length(above)));
  return out;
}

std::string records_text(received<api::tree_detail> detail, const look& how) {
  const auto records = detail.records();
  std::string out = records.empty() ? "" : "\n" + tinted("Restarts", tint::bold, how) + "\n";
  for (const auto record : records)
    out += wrapped(fmt::format("  {}  {}", time_text(text_of(record.failed_at())), record.text()), 4, how) + "\n";
  return out;
}

/// What one event adds to its kind: why, and what the other lines of the page do not say.
std::string happening_text(received<api::node_event> event) {
  std::string out = text_of(event.cause());
  const auto add = [&](const std::string& text) { out += (out.empty() ? "" : ", ") + text; };
  if (out == "-")
    out.clear();
  // Of all events about a child, this one has the most fields.
  const received<event_fields::child_start_failed> fields{event.fields().json()};
  const std::string reason = text_of(fields.reason());
  if (reason != "-" && out.find(reason) == std::string::npos)
    add(reason);
  if (is_given(fields.delay_ms()))
    add("in " + span_text(fields.delay_ms().get()));
  if (is_given(fields.incarnation()) && event.kind() == "child_started")
    add("incarnation " + text_of(fields.incarnation()));
  return out;
}

/// One line each, the subject only where it is another than that of the page. With `look::wide` all that they hold.
std::string happenings_text(received<api::tree_detail> detail, const std::string& path, const look& how) {
  const auto events = detail.events();
  std::string out = events.empty() ? "" : "\n" + tinted("Events", tint::bold, how) + "\n";
  std::size_t kind_width = 0;
  for (const auto event : events)
    kind_width = std::max(kind_width, text_of(event.kind()).size());
  for (const auto event : events) {
    if (how.wide) {
      out += "  " + event_line(event, how);
      continue;
    }
    const std::string subject = text_of(event.subject()), text = happening_text(event);
    const std::string whose = subject == path           ? ""
                              : is_below(subject, path) ? subject.substr(path.size() + 1) + ": "
                                                        : subject + ": ";
    std::string line =
        fmt::format("  {}  {:<{}}  {}{}", time_text(text_of(event.at())), event.kind(), kind_width, whose, text);
    out += wrapped(line.substr(0, line.find_last_not_of(": ") + 1), 4, how) + "\n";
  }
  return out;
}

} // namespace

std::string tree_text(received<api::tree_page> tree, const look& how) {
  const auto rows = tree.rows();
  std::vector<std::string> above; // the shown rows that the next one may be below
  std::vector<std::size_t> depths;
  std::vector<std::string> names;
  for (const auto row : rows) {
    std::string path = text_of(row.path());
    while (!above.empty() && !is_below(path, above.back()))
      above.pop_back();
    depths.push_back(above.size());
    names.push_back(above.empty() ? path : path.substr(above.back().size() + 1));
    above.push_back(std::move(path));
  }
  const auto drawn = branches(depths, how);
  table lines = tree_table();
  for (std::size_t place = 0; place < rows.size(); ++place)
    lines.add(tree_cells(rows[place], drawn[place], names[place]));
  return lines.text(how);
}

std::string tree_detail_text(received<api::tree_detail> detail, const look& how) {
  const auto row = detail.row();
  return head_text(row, how) + facts_text(row, detail.supervisor(), how) + records_text(detail, how) +
         happenings_text(detail, text_of(row.path()), how);
}

std::string restart_text(received<api::tree_restart_result> done) {
  if (done.outcome() == "ignored")
    return fmt::format("stopped: {}; there is nothing to run there now\n", done.path());
  return fmt::format("restarted: {}, incarnation {}, in {}\n", done.path(), done.incarnation(),
                     span_text(done.took_ms().get()));
}

} // namespace cafnode::ctl
