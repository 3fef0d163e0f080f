#include "apps/ctl/views.hpp"

#include "apps/ctl/strategy_views.hpp"
#include "runtime/terminal/table.hpp"

#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <fmt/format.h>

#include <algorithm>
#include <array>

namespace cafnode::ctl {

namespace {

const value* find(const value& from, std::string_view pointer) {
  boost::json::error_code fault;
  return from.find_pointer(pointer, fault);
}

std::string recent_text(const value& status, const std::string& level, tint with, const look& how) {
  const auto count = count_at(status, "/" + level + "/count");
  if (count == 0)
    return {};
  const auto last = [&](const char* field) { return text_at(status, "/" + level + "/last/" + field); };
  const auto line =
      fmt::format("{:<13}{} on this node, the last at {}: {} (cafctl event tail --kind {}; cafctl alarm ack)",
                  level + "s", count, last("at"), last("cause"), last("kind"));
  return tinted(wrapped(line, 13, how), with, how) + "\n";
}

std::string rollback_text(const value& status, const look& how) {
  if (count_at(status, "/rollback/count") == 0)
    return {};
  const auto line =
      fmt::format("rollback     the state was put back from a copy, as found at {}: repeat what was changed "
                  "since the copy (revoked keys, limits, halts, cancels), look at `cafctl position ls`, "
                  "then `cafctl alarm ack`",
                  text_at(status, "/rollback/last/at"));
  return tinted(wrapped(line, 13, how), tint::bad, how) + "\n";
}

tint alarm_if(bool bad) {
  return bad ? tint::bad : tint::none;
}

std::string close_text(const value& connection) {
  if (const value* closed = find(connection, "/last_close"); closed == nullptr || !closed->is_object())
    return "-";
  const std::int64_t code = count_at(connection, "/last_close/code");
  return text_at(connection, "/last_close/cause") + (code == 0 ? "" : fmt::format(" {}", code));
}

/// With the words of whoever closed it, while that is why it is not live.
std::string close_reason(const value& connection) {
  const std::string text = text_at(connection, "/last_close/text");
  return close_text(connection) + (text == "-" || text_at(connection, "/phase") == "live" ? "" : ": " + text);
}

std::string quantile_text(const value& connection, std::string_view pointer) {
  const std::int64_t microseconds = count_at(connection, pointer);
  return microseconds == 0 ? "-" : micro_text(microseconds);
}

std::vector<cell> connection_row(const value& each) {
  const std::string phase = text_at(each, "/phase");
  const std::int64_t missed = count_at(each, "/heartbeats/missed");
  return {{text_at(each, "/name"), tint::bold},
          {text_at(each, "/exchange")},
          {phase, state_tint(phase)},
          {span_text(count_at(each, "/in_phase_ms"))},
          {text_at(each, "/frames_in")},
          {text_at(each, "/heartbeats/answered") + "/" + text_at(each, "/heartbeats/asked")},
          {fmt::format("{}", missed), alarm_if(missed > 0)},
          {quantile_text(each, "/heartbeats/answer_us/p50")},
          {quantile_text(each, "/heartbeats/answer_us/p99")},
          {text_at(each, "/lives")},
          {close_reason(each)}};
}

std::string connection_rows(const value& connections, const look& how) {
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
  const bool of_cluster = find(connections, "/missing") != nullptr;
  if (of_cluster)
    columns.insert(columns.begin(), {"NODE"});
  table rows{std::move(columns)};
  for (const value& each : list_at(connections, "/connections")) {
    auto row = connection_row(each);
    if (of_cluster)
      row.insert(row.begin(), {text_at(each, "/node")});
    rows.add(std::move(row));
  }
  std::string out = rows.text(how);
  for (const value& each : list_at(connections, "/missing"))
    out += tinted(fmt::format("not those of {}: {}", text_at(each, "/node"), text_at(each, "/why")), tint::warn, how) +
           "\n";
  return out;
}

/// Empty: the node is in none.
std::string cluster_text(const value& status) {
  if (find(status, "/cluster") == nullptr)
    return {};
  return fmt::format("{} of {} nodes up, {} of their {} connections live{}", text_at(status, "/cluster/up"),
                     text_at(status, "/cluster/nodes"), text_at(status, "/cluster/live"),
                     text_at(status, "/cluster/connections"), is_so(status, "/cluster/insecure") ? ", INSECURE" : "");
}

/// What all transitions of one supervisor tell alike; `sup tree` shows it, and -o json.
bool is_known_anyway(std::string_view field) {
  constexpr std::array known{"supervisor", "child", "strategy", "children", "restarts_allowed", "window_ms", "type"};
  return std::find(known.begin(), known.end(), field) != known.end();
}

/// What is not as it should be in the tree; nothing most of the time.
std::string trouble_text(const value& status) {
  std::string out;
  for (const auto& [pointer, words] :
       {std::pair{"/supervision/waiting", "waiting"}, std::pair{"/supervision/circuits_open", "circuits open"},
        std::pair{"/supervision/gave_up", "gave up"}, std::pair{"/supervision/zombies", "zombies"},
        std::pair{"/supervision/dropped", "not shown for want of room"}})
    if (const auto count = count_at(status, pointer); count > 0)
      out += fmt::format(", {} {}", count, words);
  return out;
}

/// Nothing on a node that allows no faults.
std::string chaos_text(const value& status, const look& how) {
  if (!is_so(status, "/chaos/allowed"))
    return {};
  return tinted(fmt::format("chaos        allowed, faults under way: {}", text_at(status, "/chaos/faults")), tint::warn,
                how) +
         "\n";
}

std::string dead_letters_text(const value& status) {
  const auto* letters = find(status, "/dead_letters");
  if (letters == nullptr || !letters->is_object())
    return {};
  std::string out = fmt::format("dead letters {}", text_at(*letters, "/total"));
  for (const auto& [kind, count] : letters->get_object())
    if (kind != "total" && count.is_int64() && count.get_int64() > 0)
      out += fmt::format(", {} {}", count.get_int64(), printable(kind));
  out += "\n";
  const auto& samples = list_at(*letters, "/samples");
  const std::size_t first = samples.size() - std::min<std::size_t>(samples.size(), 3);
  for (std::size_t each = first; each < samples.size(); ++each)
    out +=
        fmt::format("             {}  {}  to {}: {}\n", text_at(samples[each], "/at"), text_at(samples[each], "/kind"),
                    text_at(samples[each], "/receiver"), text_at(samples[each], "/content"));
  return out;
}

} // namespace

const boost::json::array& list_at(const value& from, std::string_view pointer) {
  static const boost::json::array nothing;
  const value* found = find(from, pointer);
  return found != nullptr && found->is_array() ? found->get_array() : nothing;
}

tint state_tint(std::string_view state) {
  if (state == "live" || state == "ok" || state == "running" || state == "open" || state == "filled")
    return tint::good;
  return state == "closed" || state == "stopped" || state == "rejected" ? tint::bad : tint::warn;
}

std::string text_at(const value& from, std::string_view pointer) {
  const value* found = find(from, pointer);
  if (found == nullptr || found->is_null())
    return "-";
  if (found->is_string())
    return found->get_string().empty() ? "-" : printable(found->get_string());
  if (found->is_int64())
    return std::to_string(found->get_int64());
  if (found->is_uint64())
    return std::to_string(found->get_uint64());
  return found->is_bool() ? (found->get_bool() ? "yes" : "no") : "?";
}

bool is_so(const value& from, std::string_view pointer) {
  const value* found = find(from, pointer);
  return found != nullptr && found->is_bool() && found->get_bool();
}

std::int64_t count_at(const value& from, std::string_view pointer) {
  const value* found = find(from, pointer);
  return found != nullptr && found->is_int64() ? found->get_int64() : 0;
}

std::string status_text(const value& status, const value& connections, const look& how) {
  const std::string state = text_at(status, "/state");
  const std::int64_t missed = count_at(status, "/heartbeats/missed");
  std::string out = fmt::format("{}  region {}  {}  up {}  pid {}  version {}\n",
                                tinted(text_at(status, "/node/name"), tint::bold, how), text_at(status, "/node/region"),
                                tinted(state, state_tint(state), how), span_text(count_at(status, "/node/uptime_ms")),
                                text_at(status, "/node/pid"), text_at(status, "/node/version"));
  for (const value& each : list_at(status, "/why"))
    out += tinted(wrapped("             " + text_at(each, ""), 13, how), tint::warn, how) + "\n";
  out += fmt::format("connections  {} of {} live\n", text_at(status, "/connections/live"),
                     text_at(status, "/connections/total"));
  out += fmt::format("heartbeats   {} asked, {} answered, {}\n", text_at(status, "/heartbeats/asked"),
                     text_at(status, "/heartbeats/answered"),
                     tinted(fmt::format("{} missed", missed), alarm_if(missed > 0), how));
  out +=
      fmt::format("supervision  {} supervisors, {} workers, {} restarts", text_at(status, "/supervision/supervisors"),
                  text_at(status, "/supervision/workers"), text_at(status, "/supervision/restarts")) +
      trouble_text(status) + "\n";
  out += fmt::format("orders       {} open, {} in doubt, {} sent{}\n", text_at(status, "/orders/open"),
                     text_at(status, "/orders/in_doubt"), text_at(status, "/orders/sent"),
                     find(status, "/cluster") == nullptr ? "" : ", at this node; all: cafctl order ls");
  if (const auto deserted = count_at(status, "/orders/deserted"); deserted > 0)
    out += tinted(fmt::format("             {} more of connections that were removed: cafctl order ls", deserted),
                  tint::warn, how) +
           "\n";
  out += recent_text(status, "alarm", tint::bad, how) + recent_text(status, "warning", tint::warn, how);
  out += rollback_text(status, how);
  if (find(status, "/egress") != nullptr)
    out += fmt::format("proxies      {} of {} ready, {} active\n", text_at(status, "/egress/ready"),
                       text_at(status, "/egress/proxies"), text_at(status, "/egress/active"));
  if (const auto failing = count_at(status, "/egress/failing"); failing > 0)
    out += tinted(fmt::format("             {} failing: cafctl egress ls", failing), tint::warn, how) + "\n";
  if (const auto cluster = cluster_text(status); !cluster.empty())
    out += "cluster      " +
           tinted(cluster, alarm_if(count_at(status, "/cluster/up") < count_at(status, "/cluster/nodes")), how) + "\n";
  if (const auto down = count_at(status, "/cluster/nodes") - count_at(status, "/cluster/up"); down > 0)
    out += tinted(fmt::format("             {} not up: cafctl node ls", down), tint::warn, how) + "\n";
  out += halt_lines(status, how) + dead_letters_text(status) + chaos_text(status, how);
  return connections.is_null() ? out : out + "\n" + connection_rows(connections, how);
}

std::string status_line(const value& status) {
  const auto cluster = cluster_text(status);
  return fmt::format("{}  {} of {} live, {} restarts, heartbeats {}/{}, {} missed, {} orders open{}\n",
                     text_at(status, "/state"), text_at(status, "/connections/live"),
                     text_at(status, "/connections/total"), text_at(status, "/supervision/restarts"),
                     text_at(status, "/heartbeats/answered"), text_at(status, "/heartbeats/asked"),
                     text_at(status, "/heartbeats/missed"), text_at(status, "/orders/open"),
                     cluster.empty() ? "" : "; " + cluster);
}

std::string connections_text(const value& connections, const look& how) {
  return connection_rows(connections, how);
}

std::string connection_text(const value& each, const look& how) {
  const std::string phase = text_at(each, "/phase");
  std::string out =
      fmt::format("{}  {}  {} for {}\n", tinted(text_at(each, "/name"), tint::bold, how), text_at(each, "/exchange"),
                  tinted(phase, state_tint(phase), how), span_text(count_at(each, "/in_phase_ms")));
  const auto line = [&out](std::string_view title, const std::string& text) {
    out += fmt::format("{:<13}{}\n", title, text);
  };
  line("path", text_at(each, "/path"));
  line("cause", text_at(each, "/cause"));
  if (const auto obstacle = text_at(each, "/obstacle"); obstacle != "-")
    line("no orders", tinted(obstacle, tint::warn, how));
  if (const auto proxy = text_at(each, "/proxy"); proxy != "-")
    line("proxy", proxy);
  line("client", fmt::format("incarnation {}, {} dials, {} times live", text_at(each, "/incarnation"),
                             text_at(each, "/opens"), text_at(each, "/lives")));
  line("last close",
       fmt::format("{}  {}  {}", close_text(each), text_at(each, "/last_close/text"), text_at(each, "/last_close/at")));
  line("frames", fmt::format("{} in, {} out, {} bytes in, last {} ago, {} faults", text_at(each, "/frames_in"),
                             text_at(each, "/frames_out"), text_at(each, "/bytes_in"),
                             span_text(count_at(each, "/last_frame_ago_ms")), text_at(each, "/protocol_faults")));
  line("heartbeats", fmt::format("{} asked, {} answered, {} missed, {} answered by the client",
                                 text_at(each, "/heartbeats/asked"), text_at(each, "/heartbeats/answered"),
                                 text_at(each, "/heartbeats/missed"), text_at(each, "/heartbeats/answered_by_client")));
  line("answer time",
       fmt::format("p50 {}, p99 {}, max {}", quantile_text(each, "/heartbeats/answer_us/p50"),
                   quantile_text(each, "/heartbeats/answer_us/p99"), quantile_text(each, "/heartbeats/answer_us/max")));
  line("round trip", fmt::format("p50 {}, p99 {}, max {}", quantile_text(each, "/heartbeats/round_trip_us/p50"),
                                 quantile_text(each, "/heartbeats/round_trip_us/p99"),
                                 quantile_text(each, "/heartbeats/round_trip_us/max")));
  line("orders", fmt::format("{} sent, {} open, {} in doubt", text_at(each, "/orders/sent"),
                             text_at(each, "/orders/open"), text_at(each, "/orders/in_doubt")));
  if (const auto within = count_at(each, "/orders/restored_within_ms"); within > 0)
    line("after a loss", fmt::format("all are there again {} after the exchange lets it in", span_text(within)));
  line("budget", fmt::format("{} matching requests, {} credits left", text_at(each, "/orders/matching_left"),
                             text_at(each, "/orders/credits_left")));
  return out;
}

std::string event_line(const value& event, const look& how) {
  std::string fields;
  const bool is_transition = text_at(event, "/fields/supervisor") != "-";
  if (const value* found = find(event, "/fields"); found != nullptr && found->is_object())
    for (const auto& field : found->get_object())
      if (const std::string shown = text_at(field.value(), "");
          shown != "-" && !(is_transition && is_known_anyway(field.key())))
        fields += fmt::format("  {}={}", printable(field.key()), shown);
  const auto node = find(event, "/node") == nullptr ? std::string{} : "  " + text_at(event, "/node");
  return fmt::format("{}{}  {}  {}  {}{}\n", text_at(event, "/at"), node,
                     tinted(text_at(event, "/kind"), tint::bold, how), text_at(event, "/subject"),
                     text_at(event, "/cause"), tinted(fields, tint::dim, how));
}

} // namespace cafnode::ctl
