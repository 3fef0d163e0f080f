#include "apps/ctl/egress_views.hpp"

#include "control/generated/received.hpp"
#include "runtime/terminal/table.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>

namespace cafnode::ctl {

namespace {

constexpr std::size_t proxy_notes_max = 12;

cell proxy_state_cell(received<api::proxy> proxy) {
  if (!is_given(proxy.exchange()))
    return {"unused", tint::dim};
  const auto state = text_of(proxy.state());
  const bool is_bad = state == "ejected" || state == "banned" || state == "refused";
  return {state, state == "ready" ? tint::good : is_bad ? tint::bad : tint::warn};
}

std::string proxy_percent(received<api::integer> permille) {
  return fmt::format("{}%", (permille.get() + 5) / 10);
}

bool is_proxy_measured(received<api::proxy> proxy) {
  return proxy.latency_us().get() != 0 || proxy.checks().get() != 0 || proxy.failures().get() != 0;
}

std::string proxy_score(received<api::proxy> proxy, received<api::integer> permille) {
  return is_proxy_measured(proxy) ? fmt::format("{:.2f}", static_cast<double>(permille.get()) / 1000) : "-";
}

std::string proxy_success(received<api::proxy> proxy) {
  return is_proxy_measured(proxy) ? proxy_percent(proxy.success_permille()) : "-";
}

std::string proxy_latency(received<api::proxy> proxy) {
  return proxy.latency_us().get() == 0 ? "-" : micro_text(proxy.latency_us().get());
}

std::string names_or_none(received<api::list<api::text>> names) {
  return names.empty() ? "none" : comma_list(names);
}

/// "ejected, 4s left: connection refused".
std::string proxy_state_text(received<api::proxy> proxy) {
  const auto left_ms = proxy.left_ms().get();
  const auto cause = text_of(proxy.cause());
  const auto state = proxy_state_cell(proxy).text;
  return state + (left_ms > 0 ? ", " + span_text(left_ms) + " left" : "") +
         (cause == "-" ? "" : (state == "ready" ? "; last failure: " : ": ") + cause);
}

std::string proxy_advice(received<api::proxy> proxy) {
  const auto state = proxy_state_cell(proxy).text;
  if (state == "banned")
    return "its connections wait until the ban ends; find out what else uses " + text_of(proxy.address());
  if (state == "refused")
    return "its connections wait; ask the exchange whether it serves " + text_of(proxy.address());
  if (state == "draining")
    return fmt::format("`cafctl egress drain {} --undo` puts it back", proxy.id());
  if (state == "unused")
    return fmt::format("nothing on this node uses group {}, so it is not checked", proxy.group());
  if (!proxy.logins_refused().empty())
    return fmt::format("add {} to the allow-list of the key of {}, then run `cafctl egress check {}` on each node",
                       proxy.address(), names_or_none(proxy.logins_refused()), proxy.id());
  return {};
}

std::string egress_note(const std::string& what, const std::string& advice, tint with, const look& how) {
  return tinted(wrapped(what, 2, how), with, how) + "\n" +
         (advice.empty() ? "" : wrapped("  " + advice, 2, how) + "\n");
}

std::string proxy_notes(received<api::egress_status> egress, const look& how) {
  std::string out;
  std::size_t count = 0;
  for (const auto proxy : egress.proxies()) {
    const auto state = proxy_state_cell(proxy);
    const bool refuses_key = !proxy.logins_refused().empty();
    const bool is_new = state.text == "checking" && !is_given(proxy.cause());
    if (((state.text == "ready" || is_new) && !refuses_key) || state.text == "unused" || ++count > proxy_notes_max)
      continue;
    const auto what = state.text == "ready" ? "a login through it was refused" : proxy_state_text(proxy);
    out += egress_note(text_of(proxy.id()) + ": " + what, proxy_advice(proxy),
                       state.with == tint::bad ? tint::bad : tint::warn, how);
  }
  return count <= proxy_notes_max
             ? out
             : out + fmt::format("and {} more: `cafctl egress show ID` has the cause\n", count - proxy_notes_max);
}

/// A proxy's ban is among the notes on proxies.
std::string direct_ban_notes(received<api::egress_status> egress, const look& how) {
  std::string out;
  for (const auto ban : egress.bans())
    if (!is_given(ban.proxy()))
      out += egress_note(text_of(ban.cause()), span_text(ban.left_ms().get()) + " left", tint::bad, how);
  return out;
}

std::string group_line(received<api::proxy_group> group) {
  if (!is_given(group.exchange()))
    return fmt::format("group {}: nothing on this node uses it\n", group.name());
  return fmt::format(
      "group {} for {}: {} of {} ready{}{}, rotations: {}\n", group.name(), group.exchange(), group.ready(),
      group.proxies(), group.size().get() == 0 ? "" : ", " + text_of(group.size()) + " wanted",
      group.waiting().get() == 0 ? "" : ", connections waiting: " + text_of(group.waiting()), group.rotations());
}

std::string group_notes(received<api::egress_status> egress, const look& how) {
  std::string out;
  std::set<std::string> lists; // a group has a row for each exchange, and one list
  for (const auto group : egress.groups()) {
    const auto name = text_of(group.name());
    out += group_line(group);
    if (const auto trouble = text_of(group.trouble()); trouble != "-" && is_given(group.exchange()))
      out += egress_note(
          trouble.starts_with("no proxy of the group ") ? trouble
                                                        : fmt::format("group {} cannot serve: {}", name, trouble),
          fmt::format("new connections wait; repair or add a proxy, then run `cafctl egress check {}`", name),
          tint::bad, how);
    if (const auto trouble = text_of(group.list_trouble()); trouble != "-" && lists.insert(name).second)
      out +=
          egress_note(fmt::format("the list of group {} needs attention: {}", name, trouble),
                      "the group goes on with the proxies that it can use; fix its file or command", tint::warn, how);
  }
  if (const auto trouble = text_of(egress.file_trouble()); trouble != "-")
    out += egress_note("the file of proxies is not usable: " + trouble,
                       "its last good content stays in force; fix " + text_of(egress.file()), tint::warn, how);
  return out;
}

std::string proxy_table(received<api::egress_status> egress, const look& how) {
  table rows{{{"PROXY"},
              {"GROUP", align::left, 30},
              {"EXCHANGE", align::left, 20},
              {"STATE"},
              {"ACTIVE"},
              {"SCORE", align::right, 90},
              {"LATENCY", align::right, 80},
              {"SUCCESS", align::right, 70},
              {"BUDGET", align::right, 85},
              {"SOCKETS", align::right, 50},
              {"REQUESTS", align::right, 40},
              {"ADDRESS", align::left, 60, 15}}};
  for (const auto proxy : egress.proxies()) {
    const auto connections = proxy.connections().size();
    rows.add({{text_of(proxy.id()), tint::bold},
              {text_of(proxy.group())},
              {text_of(proxy.exchange())},
              proxy_state_cell(proxy),
              connections != 0 ? cell{fmt::format("yes ({})", connections), tint::good}
                               : cell{proxy.role() == "backup" ? "backup" : "no", tint::dim},
              {proxy_score(proxy, proxy.score().total())},
              {proxy_latency(proxy)},
              {proxy_success(proxy)},
              {proxy_percent(proxy.budget_used_permille()),
               proxy.budget_used_permille().get() >= 900 ? tint::warn : tint::none},
              {text_of(proxy.sockets()) + "/" + text_of(proxy.sockets_max())},
              {text_of(proxy.requests())},
              {text_of(proxy.address())}});
  }
  return rows.text(how);
}

std::string proxy_details(received<api::proxy> proxy, const std::string& share_percent, const look& how) {
  auto out = fmt::format("{}  {} {}  {} in group {}{}{}\n", tinted(text_of(proxy.id()), tint::bold, how), proxy.type(),
                         proxy.endpoint(), proxy.role(), proxy.group(), proxy.listed().get() ? ", from its list" : "",
                         proxy.residential().get() ? ", residential" : "");
  const auto line = [&out, &how](std::string_view title, const std::string& text, tint with = tint::none) {
    out += tinted(wrapped(fmt::format("{:<13}{}", title, text), 13, how), with, how) + "\n";
  };
  line("state", proxy_state_text(proxy), proxy_state_cell(proxy).with);
  if (const auto advice = proxy_advice(proxy); !advice.empty())
    line("", advice);
  if (!is_given(proxy.exchange()))
    return out;
  line("address", fmt::format("{} at {}{}", proxy.address(), proxy.exchange(),
                              proxy.nodes().get() > 1 ? ", shared by " + text_of(proxy.nodes()) + " nodes" : ""));
  line("score", fmt::format("{}: latency {}, success {}, budget {}", proxy_score(proxy, proxy.score().total()),
                            proxy_score(proxy, proxy.score().latency()), proxy_score(proxy, proxy.score().success()),
                            proxy_score(proxy, proxy.score().budget())));
  line("measured", fmt::format("latency {}, success {}", proxy_latency(proxy), proxy_success(proxy)));
  line("budget", fmt::format("{} in use; {} of {} sockets; at most {} requests a minute",
                             proxy_percent(proxy.budget_used_permille()), proxy.sockets(), proxy.sockets_max(),
                             proxy.requests_per_minute_max()));
  line("", fmt::format("all nodes together keep to {}% of the exchange's limits: {} sockets", share_percent,
                       proxy.sockets_shared()));
  line("counts",
       fmt::format("{} requests, {} checks, {} failures", proxy.requests(), proxy.checks(), proxy.failures()));
  line("connections", names_or_none(proxy.connections()));
  line("logins", fmt::format("accepted: {}; refused: {}", names_or_none(proxy.logins_accepted()),
                             names_or_none(proxy.logins_refused())));
  return out;
}

} // namespace

std::string egress_text(received<api::egress_status> egress, const look& how) {
  const auto notes = direct_ban_notes(egress, how) + group_notes(egress, how) + proxy_notes(egress, how);
  if (!egress.proxies().empty())
    return proxy_table(egress, how) + "\n" + notes;
  return notes.empty() ? "this node has no proxies: the section `egress` or PROXY_CONFIG_FILE gives it some\n" : notes;
}

std::string proxy_text(received<api::egress_status> egress, const look& how) {
  std::string out;
  for (const auto proxy : egress.proxies())
    out += proxy_details(proxy, text_of(egress.share_percent()), how) + "\n";
  return out + group_notes(egress, how);
}

} // namespace cafnode::ctl
