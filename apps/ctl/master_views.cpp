#include "apps/ctl/master_views.hpp"

#include "runtime/terminal/table.hpp"

#include <fmt/format.h>

namespace cafnode::ctl {

namespace {

std::string titled(std::string_view title, const std::string& text) {
  return fmt::format("{:<10}{}\n", title, text);
}

std::string span_at(const value& from, std::string_view pointer) {
  return micro_text(count_at(from, pointer));
}

bool is_on_etcd(const value& master) {
  return text_at(master, "/backend") == "etcd";
}

std::string backend_text(const value& master) {
  if (!is_on_etcd(master))
    return titled("backend", "embedded");
  return titled("backend", fmt::format("etcd at {}, below {}; takeover {} once the master is missed",
                                       text_at(master, "/etcd/endpoint"), text_at(master, "/etcd/prefix"),
                                       span_at(master, "/etcd/takeover_us")));
}

std::string head_text(const value& master, const look& how) {
  const auto name = text_at(master, "/master");
  std::string hedge = "no hedge";
  for (const value& each : list_at(master, "/seats"))
    if (text_at(each, "/role") == "HEDGE")
      hedge = "hedge " + text_at(each, "/node");
  auto out =
      titled("master", name == "-" ? tinted("none: " + text_at(master, "/why_not"), tint::bad, how)
                                   : fmt::format("{} in epoch {}, {}, lease {}", tinted(name, tint::bold, how),
                                                 text_at(master, "/epoch"), hedge, span_at(master, "/lease_us")));
  if (const auto trouble = text_at(master, "/trouble");
      trouble != "-" && !text_at(master, "/why_not").ends_with(trouble))
    out += tinted(trouble, tint::bad, how) + "\n";
  return out;
}

bool lacks_a_voter(const value& master, const value& placement) {
  return std::ranges::any_of(list_at(master, "/seats"), [&placement](const value& seat) {
    const auto is_named = [&seat](const value& voter) { return text_at(voter, "") == text_at(seat, "/node"); };
    return !is_so(seat, "/heard") && std::ranges::any_of(list_at(placement, "/voters"), is_named);
  });
}

std::string_view region_loss_text(const value& master, const value& placement) {
  if (!is_so(placement, "/survives_region"))
    return "may cost data and a person";
  return lacks_a_voter(master, placement) ? "may stop trading while a voter is down" : "costs nothing";
}

std::string price_text(const value& master, const value& placement) {
  const std::string use = is_so(placement, "/in_use") ? "in use: " : "would be: ";
  if (const auto why = text_at(placement, "/why_not"); why != "-")
    return (is_so(placement, "/in_use") ? use : "") + why;
  return fmt::format("{}{} voting, commit {}, {}; a lost region {}", use, list_at(placement, "/voters").size(),
                     span_at(placement, "/commit_us"),
                     text_at(placement, "/takeover_us") == "-" ? "no takeover"
                                                               : "takeover " + span_at(placement, "/takeover_us"),
                     region_loss_text(master, placement));
}

std::string waterfall_text(const value& takeover) {
  constexpr std::int64_t width = 40;
  const auto& steps = list_at(takeover, "/takeover/steps");
  std::string out;
  std::int64_t from = 0;
  for (const value& each : steps) {
    const auto at = count_at(each, "/at_us");
    const auto to = std::clamp(at * width / std::max<std::int64_t>(1, count_at(steps.back(), "/at_us")), from, width);
    out += fmt::format("  {:<10}{:8.1f} ms  {:{}}{:#<{}}|\n", text_at(each, "/name"), static_cast<double>(at) / 1000,
                       "", from, "", to - from);
    from = to;
  }
  return out;
}

std::string remark_of(const value& seat) {
  if (!is_so(seat, "/heard"))
    return "not heard";
  if (is_so(seat, "/installing"))
    return "gets a snapshot";
  if (is_so(seat, "/lagging"))
    return "lags";
  if (is_so(seat, "/fitness/cut_off"))
    return "misses most voters";
  return is_so(seat, "/fitness/draining") ? "draining" : is_so(seat, "/fitness/preferred") ? "preferred" : "";
}

/// The columns that each table of seats begins with, then `more`.
std::string seats_text(const value& master, const look& how, std::vector<column> more,
                       const std::function<std::vector<cell>(const value&)>& cells) {
  more.insert(more.begin(), {{"NODE"}, {"ROLE"}, {"SEAT"}});
  more.push_back({"REMARK", align::left, 95});
  table rows{std::move(more)};
  for (const value& each : list_at(master, "/seats")) {
    auto row = cells(each);
    const auto role = text_at(each, "/role");
    row.insert(row.begin(), {{text_at(each, "/node"), tint::bold},
                             {role, role_tint(role)},
                             {is_on_etcd(master) ? "-" : text_at(each, "/suffrage")}});
    row.push_back({remark_of(each), tint::warn});
    rows.add(std::move(row));
  }
  return list_at(master, "/seats").empty() ? "" : "\n" + rows.text(how);
}

std::string etcd_log_text(const value& master, const look& how) {
  const auto is_master = text_at(master, "/role") == "MASTER";
  return titled("entries", fmt::format("on {}: revision {}, which is etcd's {}{}", text_at(master, "/node"),
                                       text_at(master, "/log/commit"), text_at(master, "/etcd/revision"),
                                       is_master ? "; a write takes " + span_at(master, "/log/write_us") : "")) +
         titled("values", fmt::format("{}, of {} bytes", text_at(master, "/log/keys"), text_at(master, "/log/bytes"))) +
         seats_text(master, how, {{"EPOCH", align::right}, {"LAST", align::right}},
                    [](const value& seat) -> std::vector<cell> {
                      return {{text_at(seat, "/last_term")}, {text_at(seat, "/last_index")}};
                    });
}

} // namespace

tint role_tint(std::string_view role) {
  return role == "MASTER" ? tint::good : role == "HEDGE" ? tint::bold : tint::dim;
}

std::string master_text(const value& master, const look& how) {
  auto out = head_text(master, how) + backend_text(master);
  for (const value& each : list_at(master, "/placements"))
    if (!list_at(master, "/seats").empty())
      out += titled(text_at(each, "/name"), price_text(master, each));
  return out;
}

std::string explanation_text(const value& master, const look& how) {
  auto out = head_text(master, how);
  if (const auto cause = text_at(master, "/takeover/cause"); cause != "-")
    out +=
        titled("since", span_text(count_at(master, "/takeover/age_us") / 1000) + ": " + cause) + waterfall_text(master);
  out += seats_text(master, how,
                    {{"VOTE"},
                     {"LOG", align::right},
                     {"RANK", align::right},
                     {"COST", align::right, 90},
                     {"QUORUM", align::right, 60},
                     {"LATE", align::right, 50},
                     {"CPU", align::right, 40},
                     {"FAILED", align::right, 30}},
                    [](const value& seat) -> std::vector<cell> {
                      return {{text_at(seat, "/vote")},
                              {text_at(seat, "/last_term") + "/" + text_at(seat, "/last_index")},
                              {text_at(seat, "/rank")},
                              {span_at(seat, "/fitness/cost_us")},
                              {span_at(seat, "/fitness/quorum_trip_us")},
                              {span_at(seat, "/fitness/lateness_us")},
                              {fmt::format("{} %", count_at(seat, "/fitness/cpu_permille") / 10)},
                              {text_at(seat, "/fitness/failed")}};
                    });
  if (is_on_etcd(master))
    return out +
           tinted("\nThe first node whose claim etcd commits is master. Nodes claim in the order of their ranks:\n"
                  "preferred before the rest before draining, then by name.",
                  tint::dim, how) +
           "\n";
  return out +
         tinted("\nNobody votes for an older log (term/index). Of the others, voters stand in the order of their\n"
                "ranks: preferred before the rest before draining, then by clearly less cost.",
                tint::dim, how) +
         "\n";
}

std::string log_text(const value& master, const look& how) {
  const auto at = [&master](const char* name) { return text_at(master, std::string{"/log/"} + name); };
  auto out = head_text(master, how) + backend_text(master);
  out += titled("log", fmt::format("{}; {}{}", at("id"),
                                   is_so(master, "/by_hand") ? "voters chosen by hand" : text_at(master, "/wanted"),
                                   at("recoveries") == "0" ? "" : "; recoveries: " + at("recoveries")));
  if (is_on_etcd(master))
    return out + etcd_log_text(master, how);
  out += titled("entries",
                fmt::format("on {}, in term {}: last {}, on disk {}, committed and applied {}, in memory after {}",
                            text_at(master, "/node"), text_at(master, "/epoch"), at("last_index"), at("durable"),
                            at("commit"), at("snapshot_index")));
  out += titled("values", fmt::format("{}, of {} bytes", at("keys"), at("bytes")));
  out +=
      titled("disk", at("folder") == "-" ? tinted("none (no --state): each start loses the log", tint::warn, how)
                                         : at("folder") + "; a synced write takes " + span_at(master, "/log/write_us"));
  return out +
         seats_text(master, how,
                    {{"TERM", align::right}, {"LAST", align::right}, {"ON DISK", align::right}, {"LAG", align::right}},
                    [](const value& seat) -> std::vector<cell> {
                      return {{text_at(seat, "/last_term")},
                              {text_at(seat, "/last_index")},
                              {text_at(seat, "/durable")},
                              {text_at(seat, "/lag")}};
                    });
}

} // namespace cafnode::ctl
