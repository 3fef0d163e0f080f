#include "apps/ctl/views.hpp"

#include "apps/ctl/strategy_views.hpp"
#include "control/generated/received.hpp"
#include "runtime/terminal/table.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

namespace cafnode::ctl {

namespace {

std::string recent_text(received<api::alarm_tally> tally, std::string_view title, tint with, const look& how) {
  if (tally.count().get() == 0)
    return {};
  const auto last = tally.last();
  const auto line =
      fmt::format("{:<13}{} on this node, the last at {}: {} (cafctl event tail --kind {}; cafctl alarm ack)", title,
                  tally.count(), last.at(), alarm_text(last), last.kind());
  return tinted(wrapped(line, 13, how), with, how) + "\n";
}

std::string rollback_text(received<api::node_status> status, const look& how) {
  if (status.rollback().count().get() == 0)
    return {};
  const auto line =
      fmt::format("rollback     the state was put back from a copy, as found at {}: repeat what was changed "
                  "since the copy (revoked keys, limits, halts, cancels), look at `cafctl position ls`, "
                  "then `cafctl alarm ack`",
                  status.rollback().last().at());
  return tinted(wrapped(line, 13, how), tint::bad, how) + "\n";
}

tint alarm_if(bool bad) {
  return bad ? tint::bad : tint::none;
}

std::string close_text(received<api::connection> connection) {
  if (!connection.last_close().is_object())
    return "-";
  const std::int64_t code = connection.last_close().code().get();
  return text_of(connection.last_close().cause()) + (code == 0 ? "" : fmt::format(" {}", code));
}

/// With the words of whoever closed it, while that is why it is not live.
std::string close_reason(received<api::connection> connection) {
  const std::string text = text_of(connection.last_close().text());
  return close_text(connection) + (text == "-" || connection.phase() == "live" ? "" : ": " + text);
}

std::string quantile_text(received<api::integer> microseconds) {
  return microseconds.get() == 0 ? "-" : micro_text(microseconds.get());
}

std::string quantiles_text(received<api::heartbeat_times> times) {
  return fmt::format("p50 {}, p99 {}, max {}", quantile_text(times.p50()), quantile_text(times.p99()),
                     quantile_text(times.max()));
}

std::vector<cell> connection_row(received<api::connection> each) {
  const std::string phase = text_of(each.phase());
  const std::int64_t missed = each.heartbeats().missed().get();
  return {{text_of(each.name()), tint::bold},
          {text_of(each.exchange())},
          {phase, state_tint(phase)},
          {span_text(each.in_phase_ms().get())},
          {text_of(each.frames_in())},
          {text_of(each.heartbeats().answered()) + "/" + text_of(each.heartbeats().asked())},
          {fmt::format("{}", missed), alarm_if(missed > 0)},
          {quantile_text(each.heartbeats().answer_us().p50())},
          {quantile_text(each.heartbeats().answer_us().p99())},
          {text_of(each.lives())},
          {close_reason(each)}};
}

std::string connection_rows(received<api::connection_page> connections, const look& how) {
  std::vector<column> columns{{"NAME"},
                              {"EXCHANGE", align::left, 10},
                              {"PHASE"},
                              {"FOR", align::right, 90},
                              {"FRAMES", align::right, 30},
                              {"HEARTBEATS", align::right, 60},
                              {"MISSED", align::right, 80},
                              {"P50", align::right, 20},
                              {"P99", align::right, 40},
                              {"LIVES", align::right, 50},
                              {"LAST CLOSE", align::left, essential, 28}};
  const value& missing = connections.json()["missing"]; // connections_everywhere adds it, and "node"
  const bool of_cluster = !missing.is_null();
  if (of_cluster)
    columns.insert(columns.begin(), {"NODE"});
  table rows{std::move(columns)};
  for (const auto each : connections.connections()) {
    auto row = connection_row(each);
    if (of_cluster)
      row.insert(row.begin(), {text_of(each.json()["node"])});
    rows.add(std::move(row));
  }
  std::string out = rows.text(how);
  for (const auto& each : missing.list())
    out += tinted(fmt::format("the connections of {} are missing: {}", text_of(each["node"]), text_of(each["why"])),
                  tint::warn, how) +
           "\n";
  return out;
}

/// Empty: the node is in none.
std::string cluster_text(received<api::node_status> status) {
  if (status.cluster().is_null())
    return {};
  return fmt::format("{} of {} nodes up, {} of their {} connections live{}", status.cluster().up(),
                     status.cluster().nodes(), status.cluster().live(), status.cluster().connections(),
                     status.cluster().insecure().get() ? ", INSECURE" : "");
}

/// What all transitions of one supervisor tell alike; `sup tree` shows it, and -o json.
bool is_known_anyway(std::string_view field) {
  constexpr std::array known{"supervisor", "child", "strategy", "children", "restarts_allowed", "window_ms", "type"};
  return std::find(known.begin(), known.end(), field) != known.end();
}

/// What is not as it should be in the tree; nothing most of the time.
std::string trouble_text(received<api::node_status> status) {
  std::string out;
  const auto tree = status.supervision();
  for (const auto& [count, words] : {std::pair{tree.waiting(), "waiting"},
                                     {tree.circuits_open(), "circuits open"},
                                     {tree.gave_up(), "gave up"},
                                     {tree.zombies(), "zombies"},
                                     {tree.dropped(), "not shown for want of room"}})
    if (count.get() > 0)
      out += fmt::format(", {} {}", count, words);
  return out;
}

/// Nothing on a node that allows no faults.
std::string chaos_text(received<api::node_status> status, const look& how) {
  if (!status.chaos().allowed().get())
    return {};
  return tinted(fmt::format("chaos        allowed, faults under way: {}", status.chaos().faults()), tint::warn, how) +
         "\n";
}

std::string dead_letters_text(received<api::node_status> status) {
  const auto letters = status.dead_letters();
  if (!letters.is_object())
    return {};
  std::string out = fmt::format("dead letters {}", letters.total());
  for (const auto& kind : letters.json().items) // also those of a later release
    if (kind.name != "total" && kind.integer() > 0)
      out += fmt::format(", {} {}", kind.integer(), printable(kind.name));
  out += "\n";
  const auto samples = letters.samples();
  const std::size_t first = samples.size() - std::min<std::size_t>(samples.size(), 3);
  for (std::size_t each = first; each < samples.size(); ++each)
    out += fmt::format("             {}  {}  to {}: {}\n", samples[each].at(), samples[each].kind(),
                       samples[each].receiver(), samples[each].content());
  return out;
}

} // namespace

tint state_tint(std::string_view state) {
  if (state == "live" || state == "ok" || state == "running" || state == "open" || state == "filled")
    return tint::good;
  return state == "closed" || state == "stopped" || state == "rejected" ? tint::bad : tint::warn;
}

std::string alarm_text(received<api::node_event> alarm) {
  const auto label = received<event_fields::order_alarm>{alarm.fields().json()}.label();
  return is_given(label) ? fmt::format("order {}: {}", label, alarm.cause()) : text_of(alarm.cause());
}

std::string status_text(received<api::node_status> status, received<api::connection_page> connections,
                        const look& how) {
  const std::string state = text_of(status.state());
  const std::int64_t missed = status.heartbeats().missed().get();
  std::string out = fmt::format("{}  region {}  {}  up {}  pid {}  version {}\n",
                                tinted(text_of(status.node().name()), tint::bold, how), status.node().region(),
                                tinted(state, state_tint(state), how), span_text(status.node().uptime_ms().get()),
                                status.node().pid(), status.node().version());
  for (const auto each : status.why())
    out += tinted(wrapped("             " + text_of(each), 13, how), tint::warn, how) + "\n";
  out += fmt::format("connections  {} of {} live{}\n", status.connections().live(), status.connections().total(),
                     status.cluster().is_null() ? "" : ", at this node");
  out +=
      fmt::format("heartbeats   {} asked, {} answered, {}\n", status.heartbeats().asked(),
                  status.heartbeats().answered(), tinted(fmt::format("{} missed", missed), alarm_if(missed > 0), how));
  out += fmt::format("supervision  {} supervisors, {} workers, {} restarts", status.supervision().supervisors(),
                     status.supervision().workers(), status.supervision().restarts()) +
         trouble_text(status) + "\n";
  out +=
      fmt::format("orders       {} open, {} in doubt, {} sent{}\n", status.orders().open(), status.orders().in_doubt(),
                  status.orders().sent(), status.cluster().is_null() ? "" : ", at this node; all: cafctl order ls");
  if (const auto deserted = status.orders().deserted().get(); deserted > 0)
    out += tinted(fmt::format("             {} more of connections that were removed: cafctl order ls", deserted),
                  tint::warn, how) +
           "\n";
  out += recent_text(status.alarm(), "alarms", tint::bad, how) +
         recent_text(status.warning(), "warnings", tint::warn, how);
  out += rollback_text(status, how);
  if (!status.egress().is_null())
    out += fmt::format("proxies      {} of {} ready, {} active\n", status.egress().ready(), status.egress().proxies(),
                       status.egress().active());
  if (const auto failing = status.egress().failing().get(); failing > 0)
    out += tinted(fmt::format("             {} failing: cafctl egress ls", failing), tint::warn, how) + "\n";
  if (const auto cluster = cluster_text(status); !cluster.empty())
    out += "cluster      " +
           tinted(cluster, alarm_if(status.cluster().up().get() < status.cluster().nodes().get()), how) + "\n";
  if (const auto down = status.cluster().nodes().get() - status.cluster().up().get(); down > 0)
    out += tinted(fmt::format("             {} not up: cafctl node ls", down), tint::warn, how) + "\n";
  out += halt_lines(status.halts(), status.restrictions(), how) + dead_letters_text(status) + chaos_text(status, how);
  return connections.is_null() ? out : out + "\n" + connection_rows(connections, how);
}

std::string status_line(received<api::node_status> status) {
  const auto cluster = cluster_text(status);
  return fmt::format("{}  {} of {} live, {} restarts, heartbeats {}/{}, {} missed, {} orders open{}\n", status.state(),
                     status.connections().live(), status.connections().total(), status.supervision().restarts(),
                     status.heartbeats().answered(), status.heartbeats().asked(), status.heartbeats().missed(),
                     status.orders().open(), cluster.empty() ? "" : "; " + cluster);
}

std::string connections_text(received<api::connection_page> connections, const look& how) {
  return connection_rows(connections, how);
}

std::string connection_text(received<api::connection> each, const look& how) {
  const std::string phase = text_of(each.phase());
  std::string out = fmt::format("{}  {}  {} for {}\n", tinted(text_of(each.name()), tint::bold, how), each.exchange(),
                                tinted(phase, state_tint(phase), how), span_text(each.in_phase_ms().get()));
  const auto line = [&out](std::string_view title, const std::string& text) {
    out += fmt::format("{:<13}{}\n", title, text);
  };
  line("path", text_of(each.path()));
  line("cause", text_of(each.cause()));
  if (const auto obstacle = text_of(each.obstacle()); obstacle != "-")
    line("no orders", tinted(obstacle, tint::warn, how));
  if (const auto proxy = text_of(each.proxy()); proxy != "-")
    line("proxy", proxy);
  line("client",
       fmt::format("incarnation {}, {} dials, {} times live", each.incarnation(), each.opens(), each.lives()));
  line("last close", fmt::format("{}  {}  {}", close_text(each), each.last_close().text(), each.last_close().at()));
  line("frames", fmt::format("{} in, {} out, {} bytes in, last {} ago, {} faults", each.frames_in(), each.frames_out(),
                             each.bytes_in(), span_text(each.last_frame_ago_ms().get()), each.protocol_faults()));
  line("heartbeats",
       fmt::format("{} asked, {} answered, {} missed, {} answered by the client", each.heartbeats().asked(),
                   each.heartbeats().answered(), each.heartbeats().missed(), each.heartbeats().answered_by_client()));
  line("answer time", quantiles_text(each.heartbeats().answer_us()));
  line("round trip", quantiles_text(each.heartbeats().round_trip_us()));
  line("orders", fmt::format("{} sent, {} open, {} in doubt", each.orders().sent(), each.orders().open(),
                             each.orders().in_doubt()));
  if (const auto within = each.orders().restored_within_ms().get(); within > 0)
    line("after a loss", fmt::format("all orders are live again {} after the login", span_text(within)));
  line("budget", fmt::format("{} matching requests, {} credits left", each.orders().matching_left(),
                             each.orders().credits_left()));
  return out;
}

std::string event_line(received<api::node_event> event, const look& how) {
  std::string fields;
  const bool is_transition = is_given(received<event_fields::supervisor_fields>{event.fields().json()}.supervisor());
  for (const auto field : event.fields())
    if (const auto& name = field.json().name; is_given(field) && !(is_transition && is_known_anyway(name)))
      fields += fmt::format("  {}={}", printable(name), field);
  const value& source = event.json()["node"]; // tail_everywhere adds it
  const auto node = source.is_null() ? std::string{} : "  " + text_of(source);
  return fmt::format("{}{}  {}  {}  {}{}\n", event.at(), node, tinted(text_of(event.kind()), tint::bold, how),
                     event.subject(), event.cause(), tinted(fields, tint::dim, how));
}

} // namespace cafnode::ctl
