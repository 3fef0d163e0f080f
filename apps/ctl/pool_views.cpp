#include "apps/ctl/pool_views.hpp"

#include "control/generated/received.hpp"
#include "runtime/terminal/table.hpp"

#include <fmt/format.h>

namespace cafnode::ctl {

namespace {

cell state_cell(received<api::text> state) {
  return {text_of(state), state == "healthy" || state == "live"                         ? tint::good
                          : state == "down" || state == "failed" || state == "unplaced" ? tint::bad
                                                                                        : tint::warn};
}

cell worry_cell(received<api::integer> count) {
  return {text_of(count), count.get() != 0 ? tint::warn : tint::dim};
}

std::string measured_text(received<api::integer> microseconds) {
  return microseconds.get() == 0 ? "-" : micro_text(microseconds.get());
}

std::string fraction_text(received<api::integer> permille) {
  return fmt::format("{:.2f}", static_cast<double>(permille.get()) / 1000);
}

std::string whole_percent_text(received<api::integer> permille) {
  return fmt::format("{} %", (permille.get() + 5) / 10);
}

std::string story_of(received<api::pool_connection_detail> connection) {
  return is_given(connection.trouble()) ? text_of(connection.trouble())
         : is_given(connection.to())    ? "to " + text_of(connection.to()) + ": " + text_of(connection.why())
         : is_given(connection.from())  ? "from " + text_of(connection.from()) + ": " + text_of(connection.why())
                                        : "";
}

std::string members_text(received<api::pool> pool, const look& how) {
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
  for (const auto each : pool.connections())
    rows.add({{text_of(each.name()), tint::bold},
              {text_of(each.node())},
              state_cell(each.state()),
              {span_text(each.for_ms().get())},
              {text_of(each.epoch())},
              {text_of(each.open())},
              worry_cell(each.in_doubt()),
              worry_cell(each.to_place_again()),
              {measured_text(each.order_latency_us())},
              {story_of(each), tint::dim}});
  return rows.text(how) +
         (pool.state() == "unknown"
              ? tinted("this node does not reach a master: all of that may be old", tint::bad, how) + "\n"
              : "");
}

std::string adopted_text(received<api::pool> pool, const look& how) {
  std::string out;
  for (const auto each : pool.connections())
    if (const auto count = each.adopted().get(); count != 0)
      out += fmt::format("{} {} of {}", out.empty() ? "" : ",", count, each.name());
  return out.empty() || pool.orders_outlive_node().get()
             ? ""
             : tinted("Adopted, so under no cancel-on-disconnect:" + out, tint::warn, how) + "\n";
}

std::string hedges_text(received<api::pool> pool, const look& how) {
  table rows{{{"FILLS OF"},
              {"HEDGED IN"},
              {"SIZE", align::left, 60},
              {"FILLS", align::right, 50},
              {"HEDGED", align::right},
              {"OPEN", align::right},
              {"OWED", align::right}}};
  std::string remarks;
  for (const auto each : pool.hedges()) {
    const bool waits = is_given(each.waits_for());
    rows.add({{text_of(each.instrument()) + (each.removed().get() ? " (removed)" : ""), tint::bold},
              {text_of(each.to_pool()) + " " + text_of(each.to_instrument())},
              {text_of(each.size())},
              {text_of(each.fills())},
              {text_of(each.hedged())},
              {text_of(each.open())},
              {text_of(each.owed()), waits ? tint::warn : tint::none}});
    if (waits && !each.stuck().get()) // else it is among the troubles
      remarks += tinted("The hedge of " + text_of(each.instrument()) + " waits: " + text_of(each.waits_for()),
                        tint::warn, how) +
                 "\n";
  }
  return pool.hedges().empty()
             ? ""
             : "\n" + rows.text(how) + remarks +
                   tinted("Sells are negative. An amount below the smallest order stays owed.", tint::dim, how) + "\n";
}

std::string forecasts_text(received<api::pool_candidate> node, const look& how) {
  std::string out;
  for (const auto each : node.forecasts())
    out += tinted(text_of(node.name()) + ": " + text_of(each.text()), each.action() == "watch" ? tint::warn : tint::bad,
                  how) +
           "\n";
  if (out.empty() && node.evacuated().get())
    out =
        tinted(text_of(node.name()) + " was evacuated, and is the last choice for ten minutes", tint::warn, how) + "\n";
  return out;
}

std::string resting_text(received<api::pool> pool, const look& how) {
  const auto timer_ms = pool.cancel_after_ms().get();
  const auto limit =
      timer_ms == 0 ? "" : ",\nor the exchange's timer cancels them after " + span_text(timer_ms) + " at most";
  return tinted("A lost node's orders go on resting and trading until its connections have a new owner" + limit + ".\n",
                tint::warn, how);
}

std::string losses_text(received<api::pool> pool, const look& how) {
  const bool adopts = pool.orders_outlive_node().get();
  const std::string recovered = adopts ? "ADOPTED" : "LIVE AGAIN";
  table rows{{{"IF LOST"},
              {"PROVEN", align::right},
              {"AT WORST", align::right},
              {recovered, align::right},
              {"AT WORST", align::right}}};
  std::string remarks;
  for (const auto each : pool.losses()) {
    const auto lost = fmt::format("{} {}", each.of(), each.name());
    const bool is_predicted = !is_given(each.why_not());
    const auto span = [is_predicted](received<api::integer> milliseconds) {
      return cell{is_predicted ? fmt::format("{:.2f} s", static_cast<double>(milliseconds.get()) / 1000) : "-"};
    };
    rows.add({{lost},
              span(each.proven_ms()),
              span(each.proven_at_worst_ms()),
              span(each.live_again_ms()),
              span(each.live_again_at_worst_ms())});
    if (!is_predicted)
      remarks += tinted(fmt::format("If {} is lost: {}", lost, each.why_not()), tint::bad, how) + "\n";
  }
  const auto legend =
      fmt::format("The predicted time until the orders are reconciled (PROVEN), and until they are {}.\n"
                  "At worst, the account has no saved credits, and a request is in flight.",
                  adopts ? "adopted" : "live again");
  return pool.losses().empty() ? ""
                               : "\n" + rows.text(how) + remarks + (adopts ? resting_text(pool, how) : "") +
                                     tinted(legend, tint::dim, how) + "\n";
}

std::string home_state_text(received<api::pool> pool, const look& how) {
  std::string state;
  std::int64_t elsewhere = 0;
  for (const auto each : pool.connections())
    if (text_of(each.name()) == text_of(pool.name()) + "-1")
      state = text_of(each.state());
    else
      elsewhere += each.open().get();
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
std::string far_home_text(received<api::pool> pool, const look& how) {
  constexpr std::int64_t worth_a_word_us = 5'000;
  std::int64_t home_us = 0;
  std::optional<std::pair<std::int64_t, std::string>> nearest;
  for (const auto node : pool.nodes())
    for (const auto factor : node.factors()) {
      const std::pair<std::int64_t, std::string> way{factor.measured().get(), text_of(node.name())};
      if (factor.name() != "network_latency" || way.first == 0)
        continue;
      if (way.second == text_of(pool.home()))
        home_us = way.first;
      else if (!is_given(node.why_not()))
        nearest = std::min(way, nearest.value_or(way));
    }
  if (!nearest || 2 * nearest->first + worth_a_word_us > home_us)
    return "";
  return tinted(fmt::format("          it is {} from the exchange, and {} only {}: `conn move {}-1` moves it",
                            micro_text(home_us), nearest->second, micro_text(nearest->first), pool.name()),
                tint::warn, how) +
         "\n";
}

std::string waits_text(received<api::pool> pool, const look& how) {
  table rows{
      {{"ORDER FROM"}, {"RATE", align::right, 50}, {"ANSWER", align::right}, {"WAITS FOR", align::left, 70, 20}}};
  bool has_rows = false;
  for (const auto each : pool.nodes())
    if (const auto text = text_of(each.order_wait().text()); text != "-") {
      has_rows = true;
      rows.add({{text_of(each.name()), tint::bold},
                {whole_percent_text(each.order_share_permille())},
                {measured_text(each.order_wait().total_us())},
                // The time of a single part would repeat the total, rounded otherwise.
                {text.starts_with("only ") ? text.substr(0, text.rfind(" (")) : text}});
    }
  std::string remark;
  for (const auto each : pool.nodes())
    if (text_of(each.name()) == text_of(pool.home()) && each.order_wait().log_us().get() == 0 &&
        each.order_wait().commit_us().get() != 0)
      remark =
          tinted(fmt::format("These times are for strategies. An order through the log takes {} longer at the home.",
                             measured_text(each.order_wait().commit_us())),
                 tint::dim, how) +
          "\n";
  return has_rows ? "\n" + rows.text(how) + remark : "";
}

} // namespace

std::string pools_text(received<api::pool_list> pools, const look& how) {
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
  for (const auto each : pools.pools())
    rows.add({{text_of(each.name()), tint::bold},
              state_cell(each.state()),
              {text_of(each.total_connections())},
              {text_of(each.healthy_connections())},
              worry_cell(each.failed_connections()),
              {measured_text(each.avg_response_time_us())},
              {measured_text(each.p99_response_time_us())},
              {text_of(each.open())},
              worry_cell(each.in_doubt()),
              {text_of(each.durability())},
              {text_of(each.account())}});
  const auto behind = text_of(pools.behind());
  return !pools.pools().empty() ? rows.text(how)
         : behind != "-"        ? behind + "\n"
                                : "there is no pool: an entry of `connections` with a section `pool` is one\n";
}

std::string pool_text(received<api::pool> pool, const look& how) {
  auto out = fmt::format("pool      {} of {} is {}; coordinator {}\n", tinted(text_of(pool.name()), tint::bold, how),
                         pool.account(), tinted(text_of(pool.state()), state_cell(pool.state()).with, how),
                         pool.coordinator());
  out += fmt::format("health    {} connections, {} healthy, {} failed; response avg {}, p99 {}\n",
                     pool.total_connections(), pool.healthy_connections(), pool.failed_connections(),
                     measured_text(pool.avg_response_time_us()), measured_text(pool.p99_response_time_us()));
  out += fmt::format("orders    {}, durability {}, after a loss {}, cover {}{}\n", pool.strategy(), pool.durability(),
                     pool.after_loss(), pool.cover(),
                     pool.cover() == "none" ? "" : " (" + text_of(pool.cover_owed()) + " held)");
  if (is_given(pool.home()))
    out += "home      " + text_of(pool.home()) + home_state_text(pool, how) + far_home_text(pool, how);
  out += fmt::format("cancels   an unwanted order is gone within {:.1f} s, while a node that knows of it has a\n"
                     "          logged-in session and the exchange answers\n",
                     static_cast<double>(pool.cancel_bound_ms().get()) / 1000);
  out += "predict   " + text_of(pool.predict()) + ", on this node\n";
  if (pool.spares_max().get() != 0)
    out += fmt::format("spares    {} live on this node, of {} at most; `conn ls` has all, `event tail` failed logins\n",
                       pool.spares_live(), pool.spares_max());
  for (const auto each : pool.troubles())
    out += tinted(text_of(each), tint::bad, how) + "\n";
  for (const auto each : pool.nodes())
    out += forecasts_text(each, how);
  return out + "\n" + members_text(pool, how) + adopted_text(pool, how) + waits_text(pool, how) +
         hedges_text(pool, how) + losses_text(pool, how);
}

std::string pool_connections_text(received<api::pool_list> pools, const look& how) {
  std::string out;
  for (const auto each : pools.pools())
    out += "\n" + members_text(each, how);
  return out;
}

std::string placement_text(received<api::pool> pool, const look& how) {
  std::vector<column> columns{{"NODE"}, {"HAS", align::right}, {"SHARE", align::right, 90}, {"FITNESS", align::right}};
  for (const char* each : {"NET", "JITTER", "CPU", "CONN", "MEM", "CLOCK", "PAST", "EGRESS"})
    columns.push_back({each, align::right, 80 - static_cast<int>(columns.size())});
  table rows{columns};
  std::string remarks;
  for (const auto each : pool.nodes()) {
    std::vector<cell> row{{text_of(each.name()), tint::bold},
                          {text_of(each.connections())},
                          {whole_percent_text(each.share_permille())},
                          {fraction_text(each.fitness_permille()), tint::bold}};
    for (const auto factor : each.factors())
      row.push_back(
          {fraction_text(factor.utility_permille()), factor.utility_permille().get() < 500 ? tint::warn : tint::none});
    row.resize(columns.size());
    rows.add(std::move(row));
    if (const auto why = text_of(each.why_not()); why != "-")
      remarks += tinted(text_of(each.name()) + " " + why, tint::warn, how) + "\n";
    remarks += forecasts_text(each, how);
  }
  return fmt::format("pool      {}, balance: {}; the next connection would go to {}\n\n{}{}{}\n",
                     tinted(text_of(pool.name()), tint::bold, how), pool.balance(),
                     !is_given(pool.next_node()) ? "no node" : text_of(pool.next_node()), rows.text(how), remarks,
                     tinted("\nThe balance counts first, then the fitness: a weighted product of the factors.\nSHARE "
                            "is of the account's credits. `node show NAME --fitness` has the figures.",
                            tint::dim, how));
}

std::string fitness_text(const value& node, const look& how) {
  std::string out;
  for (const auto each : received<api::list<api::pool_candidate>>{node["fitness"]}) {
    table rows{{{"FACTOR"}, {"MEASURED", align::right}, {"UTILITY", align::right}, {"WEIGHT", align::right}}};
    for (const auto factor : each.factors()) {
      const auto unit = text_of(factor.unit());
      rows.add({{text_of(factor.name())},
                {unit == "us"         ? micro_text(factor.measured().get())
                 : unit == "permille" ? whole_percent_text(factor.measured())
                                      : text_of(factor.measured())},
                {fraction_text(factor.utility_permille())},
                {fraction_text(factor.weight_permille())}});
    }
    const auto why = text_of(each.why_not());
    out += fmt::format(
        "{}{} for {}: fitness {}{}\nnoise {}: a similar node has to be {} fitter to take over its connections\n\n{}",
        out.empty() ? "" : "\n", tinted(text_of(each.name()), tint::bold, how), text_of(each.json()["pool"]),
        fraction_text(each.fitness_permille()), why == "-" ? "" : "; it " + why,
        whole_percent_text(each.noise_permille()), whole_percent_text(each.margin_permille()), rows.text(how));
  }
  return out;
}

} // namespace cafnode::ctl
