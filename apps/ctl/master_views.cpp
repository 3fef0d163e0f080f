#include "apps/ctl/master_views.hpp"

#include "control/generated/received.hpp"
#include "runtime/terminal/table.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <functional>

namespace cafnode::ctl {

namespace {

std::string titled(std::string_view title, const std::string& text) {
  return fmt::format("{:<10}{}\n", title, text);
}

bool is_on_etcd(received<api::master_status> master) {
  return master.backend() == "etcd";
}

std::string backend_text(received<api::master_status> master) {
  if (!is_on_etcd(master))
    return titled("backend", "embedded");
  return titled("backend",
                fmt::format("etcd at {}, below {}; takeover {} once the master is missed", master.etcd().endpoint(),
                            master.etcd().prefix(), micro_text(master.etcd().takeover_us().get())));
}

std::string head_text(received<api::master_status> master, const look& how) {
  const auto name = text_of(master.master());
  std::string hedge = "no hedge";
  for (const auto each : master.seats())
    if (each.role() == "HEDGE")
      hedge = "hedge " + text_of(each.node());
  auto out = titled("master", name == "-" ? tinted("none: " + text_of(master.why_not()), tint::bad, how)
                                          : fmt::format("{} in epoch {}, {}, lease {}", tinted(name, tint::bold, how),
                                                        master.epoch(), hedge, micro_text(master.lease_us().get())));
  if (const auto trouble = text_of(master.trouble()); trouble != "-" && !text_of(master.why_not()).ends_with(trouble))
    out += tinted(trouble, tint::bad, how) + "\n";
  return out;
}

bool lacks_a_voter(received<api::master_status> master, received<api::voter_placement> placement) {
  return std::ranges::any_of(master.seats(), [&placement](received<api::log_seat> seat) {
    const auto is_named = [&seat](auto voter) { return text_of(voter) == text_of(seat.node()); };
    return !seat.heard().get() && std::ranges::any_of(placement.voters(), is_named);
  });
}

std::string_view region_loss_text(received<api::master_status> master, received<api::voter_placement> placement) {
  if (!placement.survives_region().get())
    return "a lost region may lose data, and need a recovery by hand";
  return lacks_a_voter(master, placement) ? "a lost region may stop trading while a voter is down"
                                          : "survives the loss of any region";
}

std::string price_text(received<api::master_status> master, received<api::voter_placement> placement) {
  const std::string use = placement.in_use().get() ? "in use: " : "would be: ";
  if (const auto why = text_of(placement.why_not()); why != "-")
    return (placement.in_use().get() ? use : "") + why;
  return fmt::format(
      "{}{} voting, commit {}, {}; {}", use, placement.voters().size(), micro_text(placement.commit_us().get()),
      !is_given(placement.takeover_us()) ? "no takeover" : "takeover " + micro_text(placement.takeover_us().get()),
      region_loss_text(master, placement));
}

std::string waterfall_text(received<api::master_takeover> takeover) {
  constexpr std::int64_t width = 40;
  const auto steps = takeover.steps();
  std::string out;
  std::int64_t from = 0;
  for (const auto each : steps) {
    const auto at = each.at_us().get();
    const auto to = std::clamp(at * width / std::max<std::int64_t>(1, steps.back().at_us().get()), from, width);
    out += fmt::format("  {:<10}{:8.1f} ms  {:{}}{:#<{}}|\n", each.name(), static_cast<double>(at) / 1000, "", from, "",
                       to - from);
    from = to;
  }
  return out;
}

std::string remark_of(received<api::log_seat> seat) {
  if (!seat.heard().get())
    return "not heard";
  if (seat.installing().get())
    return "gets a snapshot";
  if (seat.lagging().get())
    return "lags";
  if (seat.fitness().cut_off().get())
    return "misses most voters";
  return seat.fitness().draining().get() ? "draining" : seat.fitness().preferred().get() ? "preferred" : "";
}

/// The columns that each table of seats begins with, then `more`.
std::string seats_text(received<api::master_status> master, const look& how, std::vector<column> more,
                       const std::function<std::vector<cell>(received<api::log_seat>)>& cells) {
  more.insert(more.begin(), {{"NODE"}, {"ROLE"}, {"SEAT"}});
  more.push_back({"REMARK", align::left, 95});
  table rows{std::move(more)};
  for (const auto each : master.seats()) {
    auto row = cells(each);
    const auto role = text_of(each.role());
    row.insert(row.begin(), {{text_of(each.node()), tint::bold},
                             {role, role_tint(role)},
                             {is_on_etcd(master) ? "-" : text_of(each.suffrage())}});
    row.push_back({remark_of(each), tint::warn});
    rows.add(std::move(row));
  }
  return master.seats().empty() ? "" : "\n" + rows.text(how);
}

std::string etcd_log_text(received<api::master_status> master, const look& how) {
  const auto is_master = master.role() == "MASTER";
  return titled("entries",
                fmt::format("on {}: revision {}, which is etcd's {}{}", master.node(), master.log().commit(),
                            master.etcd().revision(),
                            is_master ? "; a write takes " + micro_text(master.log().write_us().get()) : "")) +
         titled("values", fmt::format("{}, of {} bytes", master.log().keys(), master.log().bytes())) +
         seats_text(master, how, {{"EPOCH", align::right}, {"LAST", align::right}},
                    [](received<api::log_seat> seat) -> std::vector<cell> {
                      return {{text_of(seat.last_term())}, {text_of(seat.last_index())}};
                    });
}

} // namespace

tint role_tint(std::string_view role) {
  return role == "MASTER" ? tint::good : role == "HEDGE" ? tint::bold : tint::dim;
}

std::string master_text(received<api::master_status> master, const look& how) {
  auto out = head_text(master, how) + backend_text(master);
  for (const auto each : master.placements())
    if (!master.seats().empty())
      out += titled(text_of(each.name()), price_text(master, each));
  return out;
}

std::string explanation_text(received<api::master_status> master, const look& how) {
  auto out = head_text(master, how);
  if (const auto cause = text_of(master.takeover().cause()); cause != "-")
    out += titled("since", span_text(master.takeover().age_us().get() / 1000) + ": " + cause) +
           waterfall_text(master.takeover());
  out += seats_text(master, how,
                    {{"VOTE"},
                     {"LOG", align::right},
                     {"RANK", align::right},
                     {"COST", align::right, 90},
                     {"QUORUM", align::right, 60},
                     {"LATE", align::right, 50},
                     {"CPU", align::right, 40},
                     {"FAILED", align::right, 30}},
                    [](received<api::log_seat> seat) -> std::vector<cell> {
                      return {{text_of(seat.vote())},
                              {text_of(seat.last_term()) + "/" + text_of(seat.last_index())},
                              {text_of(seat.rank())},
                              {micro_text(seat.fitness().cost_us().get())},
                              {micro_text(seat.fitness().quorum_trip_us().get())},
                              {micro_text(seat.fitness().lateness_us().get())},
                              {fmt::format("{} %", seat.fitness().cpu_permille().get() / 10)},
                              {text_of(seat.fitness().failed())}};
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

std::string log_text(received<api::master_status> master, const look& how) {
  const auto log = master.log();
  auto out = head_text(master, how) + backend_text(master);
  out +=
      titled("log", fmt::format("{}; {}{}", log.id(),
                                master.by_hand().get() ? "voters chosen by hand" : text_of(master.wanted()),
                                text_of(log.recoveries()) == "0" ? "" : "; recoveries: " + text_of(log.recoveries())));
  if (is_on_etcd(master))
    return out + etcd_log_text(master, how);
  out += titled("entries",
                fmt::format("on {}, in term {}: last {}, on disk {}, committed and applied {}, in memory after {}",
                            master.node(), master.epoch(), log.last_index(), log.durable(), log.commit(),
                            log.snapshot_index()));
  out += titled("values", fmt::format("{}, of {} bytes", log.keys(), log.bytes()));
  out += titled("disk", text_of(log.folder()) + "; a synced write takes " + micro_text(master.log().write_us().get()));
  return out +
         seats_text(master, how,
                    {{"TERM", align::right}, {"LAST", align::right}, {"ON DISK", align::right}, {"LAG", align::right}},
                    [](received<api::log_seat> seat) -> std::vector<cell> {
                      return {{text_of(seat.last_term())},
                              {text_of(seat.last_index())},
                              {text_of(seat.durable())},
                              {text_of(seat.lag())}};
                    });
}

} // namespace cafnode::ctl
