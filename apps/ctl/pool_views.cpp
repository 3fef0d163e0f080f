#include "apps/ctl/pool_views.hpp"

#include "runtime/terminal/table.hpp"

#include <fmt/format.h>

namespace cafnode::ctl {

namespace {

cell state_cell(const value& of) {
  const auto state = text_at(of, "/state");
  return {state, state == "healthy" || state == "live"                         ? tint::good
                 : state == "down" || state == "failed" || state == "unplaced" ? tint::bad
                                                                               : tint::warn};
}

cell worry_cell(const value& of, std::string_view pointer) {
  return {text_at(of, pointer), count_at(of, pointer) != 0 ? tint::warn : tint::dim};
}

std::string measured_at(const value& of, std::string_view pointer) {
  return count_at(of, pointer) == 0 ? "-" : micro_text(count_at(of, pointer));
}

std::string part_at(const value& of, std::string_view pointer) {
  return fmt::format("{:.2f}", static_cast<double>(count_at(of, pointer)) / 1000);
}

std::string percent_at(const value& of, std::string_view pointer) {
  return fmt::format("{} %", (count_at(of, pointer) + 5) / 10);
}

std::string story_of(const value& connection) {
  const auto at = [&connection](const char* pointer) { return text_at(connection, pointer); };
  return at("/trouble") != "-" ? at("/trouble")
         : at("/to") != "-"    ? "to " + at("/to") + ": " + at("/why")
         : at("/from") != "-"  ? "from " + at("/from") + ": " + at("/why")
                               : "";
}

std::string members_text(const value& pool, const look& how) {
  table rows{{{"CONNECTION"},
              {"NODE"},
              {"STATE"},
              {"FOR", align::right, 60},
              {"EPOCH", align::right, 30},
              {"OPEN", align::right},
              {"DOUBT", align::right},
              {"AGAIN", align::right},
              {"LATENCY", align::right, 40},
              {"REMARK", align::left, 70, 20}}};
  for (const value& each : list_at(pool, "/connections"))
    rows.add({{text_at(each, "/name"), tint::bold},
              {text_at(each, "/node")},
              state_cell(each),
              {span_text(count_at(each, "/for_ms"))},
              {text_at(each, "/epoch")},
              {text_at(each, "/open")},
              worry_cell(each, "/in_doubt"),
              worry_cell(each, "/to_place_again"),
              {measured_at(each, "/order_latency_us")},
              {story_of(each), tint::dim}});
  return rows.text(how) +
         (text_at(pool, "/state") == "unknown"
              ? tinted("this node does not reach a master: all of that may be old", tint::bad, how) + "\n"
              : "");
}

std::string adopted_text(const value& pool, const look& how) {
  std::string out;
  for (const value& each : list_at(pool, "/connections"))
    if (const auto count = count_at(each, "/adopted"); count != 0)
      out += fmt::format("{} {} of {}", out.empty() ? "" : ",", count, text_at(each, "/name"));
  return out.empty() || is_so(pool, "/orders_outlive_node")
             ? ""
             : tinted("Adopted, so under no cancel-on-disconnect:" + out, tint::warn, how) + "\n";
}

std::string hedges_text(const value& pool, const look& how) {
  table rows{{{"FILLS OF"},
              {"HEDGED IN"},
              {"SIZE", align::left, 60},
              {"FILLS", align::right, 50},
              {"HEDGED", align::right},
              {"OPEN", align::right},
              {"OWED", align::right}}};
  std::string remarks;
  for (const value& each : list_at(pool, "/hedges")) {
    const auto at = [&each](const char* pointer) { return text_at(each, pointer); };
    const bool waits = at("/waits_for") != "-";
    rows.add({{at("/instrument") + (is_so(each, "/removed") ? " (removed)" : ""), tint::bold},
              {at("/to_pool") + " " + at("/to_instrument")},
              {at("/size")},
              {at("/fills")},
              {at("/hedged")},
              {at("/open")},
              {at("/owed"), waits ? tint::warn : tint::none}});
    if (waits && !is_so(each, "/stuck")) // else it is among the troubles
      remarks += tinted("The hedge of " + at("/instrument") + " waits: " + at("/waits_for"), tint::warn, how) + "\n";
  }
  return list_at(pool, "/hedges").empty()
             ? ""
             : "\n" + rows.text(how) + remarks +
                   tinted("Sells are negative. What is too little for an order stays owed.", tint::dim, how) + "\n";
}

std::string forecasts_text(const value& node, const look& how) {
  std::string out;
  for (const value& each : list_at(node, "/forecasts"))
    out += tinted(text_at(node, "/name") + ": " + text_at(each, "/text"),
                  text_at(each, "/action") == "watch" ? tint::warn : tint::bad, how) +
           "\n";
  if (out.empty() && is_so(node, "/evacuated"))
    out = tinted(text_at(node, "/name") + " was evacuated, and is the last choice for ten minutes", tint::warn, how) +
          "\n";
  return out;
}

std::string resting_text(const value& pool, const look& how) {
  const auto timer_ms = count_at(pool, "/cancel_after_ms");
  const auto limit =
      timer_ms == 0 ? "" : ",\nor the exchange's timer cancels them after " + span_text(timer_ms) + " at most";
  return tinted("A lost node's orders go on resting and trading until its connections have a new owner" + limit + ".\n",
                tint::warn, how);
}

std::string losses_text(const value& pool, const look& how) {
  const bool adopts = is_so(pool, "/orders_outlive_node");
  table rows{{{"IF LOST"}, {"PROVEN", align::right}, {adopts ? "ADOPTED" : "LIVE AGAIN", align::right}, {"AT WORST"}}};
  for (const value& each : list_at(pool, "/losses")) {
    const auto why = text_at(each, "/why_not");
    const auto span = [&](const char* pointer) {
      return why == "-" ? fmt::format("{:.2f} s", static_cast<double>(count_at(each, pointer)) / 1000) : "-";
    };
    rows.add({{text_at(each, "/of") + " " + text_at(each, "/name")},
              {span("/proven_ms")},
              {span("/live_again_ms")},
              why == "-" ? cell{span("/proven_at_worst_ms") + " and " + span("/live_again_at_worst_ms")}
                         : cell{why, tint::bad}});
  }
  return list_at(pool, "/losses").empty()
             ? ""
             : "\n" + rows.text(how) + (adopts ? resting_text(pool, how) : "") +
                   tinted("At worst: no credits are left, and a request was on its way.", tint::dim, how) + "\n";
}

std::string home_state_text(const value& pool, const look& how) {
  std::string state;
  std::int64_t elsewhere = 0;
  for (const value& each : list_at(pool, "/connections"))
    if (text_at(each, "/name") == text_at(pool, "/name") + "-1")
      state = text_at(each, "/state");
    else
      elsewhere += count_at(each, "/open");
  const auto text = state == "live" ? ", which sends orders ahead of the log\n"
                                    : ", which is " + state + ": orders wait for the log until it is live\n";
  return elsewhere == 0
             ? text
             : text +
                   tinted(fmt::format("          orders on other connections: {}; their edits wait for the log",
                                      elsewhere),
                          tint::dim, how) +
                   "\n";
}

/// Empty: no node that could take the home is much nearer to the exchange.
std::string far_home_text(const value& pool, const look& how) {
  constexpr std::int64_t worth_a_word_us = 5'000;
  std::int64_t home_us = 0;
  std::optional<std::pair<std::int64_t, std::string>> nearest;
  for (const value& node : list_at(pool, "/nodes"))
    for (const value& factor : list_at(node, "/factors")) {
      const std::pair<std::int64_t, std::string> way{count_at(factor, "/measured"), text_at(node, "/name")};
      if (text_at(factor, "/name") != "network_latency" || way.first == 0)
        continue;
      if (way.second == text_at(pool, "/home"))
        home_us = way.first;
      else if (text_at(node, "/why_not") == "-")
        nearest = std::min(way, nearest.value_or(way));
    }
  if (!nearest || 2 * nearest->first + worth_a_word_us > home_us)
    return "";
  return tinted(fmt::format("          it is {} from the exchange, and {} only {}: `conn move {}-1` moves it",
                            micro_text(home_us), nearest->second, micro_text(nearest->first), text_at(pool, "/name")),
                tint::warn, how) +
         "\n";
}

std::string waits_text(const value& pool, const look& how) {
  table rows{
      {{"ORDER FROM"}, {"RATE", align::right, 50}, {"ANSWER", align::right}, {"WAITS FOR", align::left, 70, 20}}};
  bool has_rows = false;
  for (const value& each : list_at(pool, "/nodes"))
    if (const auto text = text_at(each, "/order_wait/text"); text != "-") {
      has_rows = true;
      rows.add({{text_at(each, "/name"), tint::bold},
                {percent_at(each, "/order_share_permille")},
                {measured_at(each, "/order_wait/total_us")},
                {text}});
    }
  std::string remark;
  for (const value& each : list_at(pool, "/nodes"))
    if (text_at(each, "/name") == text_at(pool, "/home") && count_at(each, "/order_wait/log_us") == 0 &&
        count_at(each, "/order_wait/commit_us") != 0)
      remark = tinted(fmt::format("That is for strategies. Through the log, an order at the home takes {} longer.",
                                  measured_at(each, "/order_wait/commit_us")),
                      tint::dim, how) +
               "\n";
  return has_rows ? "\n" + rows.text(how) + remark : "";
}

std::string names_at(const value& of, std::string_view pointer) {
  std::string out;
  for (const value& each : list_at(of, pointer))
    out += (out.empty() ? "" : ", ") + text_at(each, "");
  return out;
}

std::string log_format_text(const value& pool, const look& how) {
  const auto level = text_at(pool, "/format/level"), newest = text_at(pool, "/format/newest");
  if (level == "-") // an older node does not say
    return {};
  auto out = "log       level " + level + (level == newest ? ", the newest of this release" : " of " + newest);
  if (const auto older = names_at(pool, "/format/held_back_by"); !older.empty())
    out += "; the switch waits for " + older;
  if (const auto stalled = names_at(pool, "/format/not_reading"); !stalled.empty())
    out += "\n" + tinted("up, but not reading the pools' log: " + stalled +
                             "; if `cafctl node show` has an older version, stop or upgrade that node",
                         tint::bad, how);
  return out + "\n";
}

} // namespace

std::string pools_text(const value& pools, const look& how) {
  table rows{{{"POOL"},
              {"STATE"},
              {"TOTAL", align::right},
              {"HEALTHY", align::right},
              {"FAILED", align::right},
              {"AVG", align::right, 70},
              {"P99", align::right, 60},
              {"OPEN", align::right},
              {"DOUBT", align::right},
              {"DURABILITY", align::left, 50},
              {"ACCOUNT", align::left, 40}}};
  for (const value& each : list_at(pools, "/pools"))
    rows.add({{text_at(each, "/name"), tint::bold},
              state_cell(each),
              {text_at(each, "/total_connections")},
              {text_at(each, "/healthy_connections")},
              worry_cell(each, "/failed_connections"),
              {measured_at(each, "/avg_response_time_us")},
              {measured_at(each, "/p99_response_time_us")},
              {text_at(each, "/open")},
              worry_cell(each, "/in_doubt"),
              {text_at(each, "/durability")},
              {text_at(each, "/account")}});
  const auto behind = text_at(pools, "/behind");
  return !list_at(pools, "/pools").empty() ? rows.text(how)
         : behind != "-"                   ? behind + "\n"
                         : "there is no pool: an entry of `connections` with a section `pool` is one\n";
}

std::string pool_text(const value& pool, const look& how) {
  const auto at = [&pool](const char* pointer) { return text_at(pool, pointer); };
  auto out = fmt::format("pool      {} of {} is {}; coordinator {}\n", tinted(at("/name"), tint::bold, how),
                         at("/account"), tinted(at("/state"), state_cell(pool).with, how), at("/coordinator"));
  out += fmt::format("health    {} connections, {} healthy, {} failed; response avg {}, p99 {}\n",
                     at("/total_connections"), at("/healthy_connections"), at("/failed_connections"),
                     measured_at(pool, "/avg_response_time_us"), measured_at(pool, "/p99_response_time_us"));
  out +=
      fmt::format("orders    {}, durability {}, after a loss {}, cover {}{}\n", at("/strategy"), at("/durability"),
                  at("/after_loss"), at("/cover"), at("/cover") == "none" ? "" : " (" + at("/cover_owed") + " held)");
  if (at("/home") != "-")
    out += "home      " + at("/home") + home_state_text(pool, how) + far_home_text(pool, how);
  if (const auto bound_ms = count_at(pool, "/cancel_bound_ms"); bound_ms != 0) // an older node states none
    out += fmt::format("cancels   an unwanted order is gone within {:.1f} s, while a node that knows of it has a\n"
                       "          logged-in session and the exchange answers\n",
                       static_cast<double>(bound_ms) / 1000);
  if (at("/predict") != "-") // an older node has no forecasts
    out += "predict   " + at("/predict") + ", on this node\n";
  out += log_format_text(pool, how);
  if (count_at(pool, "/spares_max") != 0)
    out += fmt::format("spares    {} live on this node, of {} at most; `conn ls` has all, `event tail` failed logins\n",
                       at("/spares_live"), at("/spares_max"));
  for (const value& each : list_at(pool, "/troubles"))
    out += tinted(text_at(each, ""), tint::bad, how) + "\n";
  for (const value& each : list_at(pool, "/nodes"))
    out += forecasts_text(each, how);
  return out + "\n" + members_text(pool, how) + adopted_text(pool, how) + waits_text(pool, how) +
         hedges_text(pool, how) + losses_text(pool, how);
}

std::string pool_connections_text(const value& pools, const look& how) {
  std::string out;
  for (const value& each : list_at(pools, "/pools"))
    out += "\n" + members_text(each, how);
  return out;
}

std::string placement_text(const value& pool, const look& how) {
  std::vector<column> columns{{"NODE"}, {"HAS", align::right}, {"SHARE", align::right, 90}, {"FITNESS", align::right}};
  for (const char* each : {"NET", "JITTER", "CPU", "CONN", "MEM", "CLOCK", "PAST", "EGRESS"})
    columns.push_back({each, align::right, 80 - static_cast<int>(columns.size())});
  table rows{columns};
  std::string remarks;
  for (const value& each : list_at(pool, "/nodes")) {
    std::vector<cell> row{{text_at(each, "/name"), tint::bold},
                          {text_at(each, "/connections")},
                          {percent_at(each, "/share_permille")},
                          {part_at(each, "/fitness_permille"), tint::bold}};
    for (const value& factor : list_at(each, "/factors"))
      row.push_back({part_at(factor, "/utility_permille"),
                     count_at(factor, "/utility_permille") < 500 ? tint::warn : tint::none});
    row.resize(columns.size());
    rows.add(std::move(row));
    if (const auto why = text_at(each, "/why_not"); why != "-")
      remarks += tinted(text_at(each, "/name") + " " + why, tint::warn, how) + "\n";
    remarks += forecasts_text(each, how);
  }
  return fmt::format("pool      {}, balance: {}; the next connection would go to {}\n\n{}{}{}\n",
                     tinted(text_at(pool, "/name"), tint::bold, how), text_at(pool, "/balance"),
                     text_at(pool, "/next_node") == "-" ? "no node" : text_at(pool, "/next_node"), rows.text(how),
                     remarks,
                     tinted("\nThe balance counts first, then the fitness: a weighted product of the factors.\nSHARE "
                            "is of the account's credits. `node show NAME --fitness` has the figures.",
                            tint::dim, how));
}

std::string fitness_text(const value& node, const look& how) {
  std::string out;
  for (const value& each : list_at(node, "/fitness")) {
    table rows{{{"FACTOR"}, {"MEASURED", align::right}, {"UTILITY", align::right}, {"WEIGHT", align::right}}};
    for (const value& factor : list_at(each, "/factors")) {
      const auto unit = text_at(factor, "/unit");
      rows.add({{text_at(factor, "/name")},
                {unit == "us"         ? micro_text(count_at(factor, "/measured"))
                 : unit == "permille" ? percent_at(factor, "/measured")
                                      : text_at(factor, "/measured")},
                {part_at(factor, "/utility_permille")},
                {part_at(factor, "/weight_permille")}});
    }
    const auto why = text_at(each, "/why_not");
    out += fmt::format(
        "{}{} for {}: fitness {}{}\nnoise {}: a node like it has to be {} fitter to be given its connections\n\n{}",
        out.empty() ? "" : "\n", tinted(text_at(each, "/name"), tint::bold, how), text_at(each, "/pool"),
        part_at(each, "/fitness_permille"), why == "-" ? "" : "; it " + why, percent_at(each, "/noise_permille"),
        percent_at(each, "/margin_permille"), rows.text(how));
  }
  return out;
}

} // namespace cafnode::ctl
