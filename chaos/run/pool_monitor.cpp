#include "chaos/run/pool_monitor.hpp"

#include "actors/pool/plan/loss_bounds.hpp"
#include "actors/pool/pool_board.hpp"
#include "chaos/excuses/excuses.hpp"
#include "chaos/judge/rules.hpp"
#include "chaos/run/observer.hpp"
#include "chaos/run/pool_plan.hpp"

#include <fmt/format.h>

namespace cafnode::chaos {

using namespace std::chrono_literals;

namespace {

constexpr auto move_max = 3s; // for all connections of a node

/// A push has made its pool smaller, and it has no order left.
bool is_retired(const pool::pool_picture& picture, const std::string& connection) {
  const auto& row = picture.tables().connections.at(connection);
  return row.node.empty() && row.number > picture.tables().pools.at(row.pool).spec.count &&
         picture.state.ledger(connection)->book().live().empty();
}

/// OKX takes three dials a second from the address that all nodes share, and a connection needs them all.
std::int64_t dial_wait_us(const world_plan& world) {
  return conf::word_of(world.venue) == "okx" ? std::ssize(connections_of(world)) * log_second : 0;
}

void count_pool_hazards(world& run, const exchange_story& story, named_counts& counts) {
  counts["refused_by_valid_until"] = story.refused("timed_out");
  for (const auto& node : run.computers()) {
    for (const auto& each : node->told().of_cluster)
      if (each.fields.size() > 1 && each.fields[1] == observe::kv("to", node->name()))
        ++counts[each.kind == pool::happened::moved ? "moved" : "replaced"];
    for (const auto& each : node->told().notices)
      if (const auto* known = std::get_if<session::fact::reconciled>(&each.what))
        counts["adopted"] += known->orders.adopted;
      else if (each.cause.starts_with("takes the socket of"))
        ++counts["spare_taken"];
      else
        counts["stopped_by_fence"] += each.cause.find("lease has run out") != std::string::npos ? 1 : 0;
  }
  if (const auto* picture = picture_of(run))
    for (const auto& [name, row] : picture->tables().connections)
      for (const auto& some :
           {picture->state.ledger(name)->live_after(0, SIZE_MAX), picture->state.ledger(name)->latest_ended(SIZE_MAX)})
        for (const auto& one : some) {
          ++counts["orders"];
          counts["placed_again"] += one.attempts.size() - 1;
          counts["proven_absent"] += static_cast<std::size_t>(
              std::ranges::count(one.attempts, orders::ending::absent, &orders::attempt::ending));
          counts["hedged"] += one.asked.purpose == orders::purpose::hedge && one.latest().is_known() ? 1 : 0;
          counts["distributed"] += one.id.ends_with("::1") ? 1 : 0;
          counts["found_without_record"] += one.attempts.front().planned_ms == 0 ? 1 : 0;
        }
}

/// Whether the order's cancel timer had run out shortly before it was placed. OKX cancels some seconds after that.
bool follows_lapse(const exchange_story& story, const logged_order& order) {
  const auto request = std::ranges::find(story.requests, order.label, &logged_request::label);
  if (request == story.requests.end() || request->tag.empty())
    return false;
  std::int64_t due_us = 0;
  for (const auto& each : story.timers) {
    if (each.tag != request->tag || each.at_us > order.placed_us)
      continue;
    if (due_us != 0 && due_us <= each.at_us && order.over_us < due_us + 5 * log_second)
      return true;
    due_us = each.at_us + each.lasts_us;
  }
  return false;
}

/// Each order or edit that the exchange got was marked when it left, if its node had no right to send it. Two exchanges
/// number their sockets alike, so there the label has to match too.
void find_breaches(world& where, const exchange_story& exchange, std::vector<violation>& broken) {
  for (const auto& node : where.computers())
    for (const auto& request : exchange.requests) {
      const auto sent = node->told().sent.find({request.connection, request.message});
      if (sent == node->told().sent.end())
        continue;
      const auto& [at_us, rule, text] = sent->second;
      if (where.second_exchange() == nullptr || (!request.label.empty() && text.find(request.label) != text.npos))
        add_first(broken, {rule, {}, at_us, node->name() + " has sent " + text, {}});
    }
}

void find_lost_places(const world_plan& world, const exchange_story& exchange, std::vector<violation>& broken) {
  for (const auto& [id, order] : exchange.orders) {
    if (order.reason != "cancel_on_disconnect")
      continue;
    violation lost{"place_lost", order.label, order.over_us, "it was cancelled by a planned move", {}};
    lost.excuse_with(excuse_if(world.proxies && follows_lapse(exchange, order), excuse::timer_fires_at_move));
    add_first(broken, std::move(lost));
  }
}

/// Records the first halt that cancelled orders, or the first target, as a request to cancel this order, without an
/// answer.
void note_halt(const orders::intent& ended, std::size_t operation, testimony& told) {
  const auto halt = std::ranges::find_if(told.events, [&ended](const told_event& each) {
    return ended.note.starts_with("in_the_way: ")
               ? each.what.kind == "flatten_started" || each.what.kind == "stop_continued"
               : each.what.kind == "halted" && number_of(each.what, "orders_cancelled") > 0;
  });
  if (halt == told.events.end())
    return;
  told_answer cancel;
  cancel.asked_us = cancel.at_us = halt->at_us;
  cancel.operation = operation;
  cancel.act = user_act::cancel;
  cancel.label = ended.latest().report.label;
  told.answers.insert(std::ranges::upper_bound(told.answers, halt->at_us, {}, &told_answer::at_us), cancel);
}

/// A halt, a limit or the guard counts as a cancel of a user's order, if the list of orders names it as the reason for
/// the end.
void note_end_by_rule(const orders::intent& one, run_history& into) {
  const bool is_halted = one.note.starts_with("halted: ") || one.note.starts_with("in_the_way: ");
  if (!is_halted && !one.note.starts_with("limit_"))
    return;
  auto& asked = into.pool->orders;
  for (std::size_t place = 0; place < asked.size(); ++place) {
    auto& order = asked[place];
    if (order.id != one.id.substr(0, one.id.find(pool::own_id_sign)))
      continue;
    if (order.cancel == last_word::never_asked || order.cancel == last_word::refused)
      order.cancel = last_word::unknown;
    if (is_halted)
      note_halt(one, place, into.written.told);
  }
}

void note_ends_by_rules(const pool::pool_picture& picture, run_history& into) {
  for (const auto& [name, row] : picture.tables().connections)
    for (const auto& some :
         {picture.state.ledger(name)->live_after(0, SIZE_MAX), picture.state.ledger(name)->latest_ended(SIZE_MAX)})
      for (const auto& one : some)
        note_end_by_rule(one, into);
}

void drop_other_sessions(const pool::pool_picture& picture, testimony& told) {
  std::erase_if(told.events, [&picture](const told_event& each) {
    if (each.what.kind != "phase_changed" && each.what.kind != "refused")
      return false;
    const std::string name{connection_of(each.what)};
    return !picture.tables().connections.contains(name) || is_retired(picture, name);
  });
}

} // namespace

void pool_monitor::look() {
  check_shares();
  cancels_.look();
  if (plan_.world.pool->rules.spares != 0)
    check_spares();
}

void pool_monitor::check_spares() {
  const auto& pool = *plan_.world.pool;
  std::size_t spares = 0;
  for (const auto& each : world_.computers())
    if (each->node() != nullptr)
      for (const auto& record : each->node()->board().all())
        spares += record->name().find("-spare-") != std::string::npos && record->view().phase == session::phase::live;
  ++spare_counts_;
  if (pool.count + spares >= pool.rules.sessions_max)
    add_first(broken_, {"spares_exceed",
                        {},
                        world_.age_us(),
                        fmt::format("{} spares leave the account no session for a takeover", spares),
                        {}});
}

/// By what each node takes for its own at this moment, whether it stands still or not.
void pool_monitor::check_shares() {
  std::map<std::string_view, std::uint32_t> sums; // by account
  for (const auto& each : world_.computers()) {
    const auto* picture = each->node() != nullptr ? &each->node()->member()->pools() : nullptr;
    const auto* row =
        picture != nullptr && picture->has_caught_up ? pool::row_of(picture->tables().nodes, each->name()) : nullptr;
    if (row == nullptr || picture->lease_until == base::time_point{})
      continue;
    const bool has_lease = world_.time().now() < each->clock().when(picture->lease_until);
    for (const auto& [account, share] : row->shares)
      sums[account] += has_lease || share.granted == 0 ? share.granted : session::floor_of(share.granted);
  }
  for (const auto& [account, sum] : sums)
    if (sum > 1000) {
      auto why = fmt::format("the nodes hold {} thousandths of {}", sum, account);
      add_first(broken_, {"I11_shares_exceed", {}, world_.age_us(), std::move(why), {}});
    }
}

void pool_monitor::expect(const fault_order& fault) {
  cancels_.expect(fault);
  const auto* picture = picture_of(world_);
  const bool is_for_good = fault.type == "kill_node" && fault.lasts >= 1min; // unlike a restart in the proxies' ban
  if (plan_.mood == pool_mood::one_loss && is_for_good && picture != nullptr) {
    for (const auto& each : plan_.world.nodes)
      if (each.name == fault.target || region_names[each.region] == fault.target)
        lost_.push_back(each.name);
    const auto& spec = picture->tables().pools.begin()->second.spec;
    if (const auto stated = pool::bounds_of(picture->state, picture->seen, spec, lost_, picture->terms_of(pool_name)))
      bound_ = stated->at_worst.live_again;
    for (const auto& [name, row] : picture->tables().connections)
      if (const auto& live = picture->state.ledger(name)->book().live(); std::ranges::count(lost_, row.node) != 0)
        owed_[name] = live.empty() ? 0 : live.rbegin()->first;
  }
  if (const auto now_us = world_.age_us(); fault.type != "others_fill") // it matters where there is only one
    outages_.emplace_back(now_us, now_us + bound_.value_or(move_max) / 1us);
  if (fault.type == "drain_node" && !world_.limits().ends_with_connection) // over HTTP, the moves back take as long
    outages_.back().second += (fault.lasts + move_max) / 1us;
  if (fault.type == "move_connection" && world_.limits().frees_labels()) // set-ups wait for the new owner's quota
    outages_.back().second += 4 * world_.limits().question_us + dial_wait_us(plan_.world);
}

bool pool_monitor::has_recovered() const {
  const auto* picture = picture_of(world_);
  return std::ranges::all_of(owed_, [&](const auto& owed) {
    const auto* row = picture != nullptr ? &picture->tables().connections.at(owed.first) : nullptr;
    return row != nullptr && row->said.is_live && std::ranges::count(lost_, row->node) == 0 &&
           std::ranges::all_of(picture->state.ledger(owed.first)->book().live(), [&owed](const auto& each) {
             return each.first > owed.second || !each.second.is_wanted ||
                    each.second.latest().standing == orders::standing::open;
           });
  });
}

bool pool_monitor::is_at_rest() const {
  return std::ranges::all_of(world_.computers(), [this](const auto& node) {
    const auto* picture = picture_at(world_, *node);
    return picture != nullptr && !picture->tables().connections.empty() && picture->tables().covers.empty() &&
           std::ranges::all_of(picture->tables().connections, [picture](const auto& each) {
             return (each.second.takes_orders() || is_retired(*picture, each.first)) &&
                    unsettled_of(*picture, each.first) == 0;
           });
  });
}

strategy_bounds pool_monitor::bounds_for_strategies() const {
  const auto& world = plan_.world;
  const std::int64_t commit_us = world.cluster->apart == distances::continents ? 600'000 : 50'000;
  const bool has_only_cuts =
      world.orders_per_second >= ample_rate &&
      std::ranges::all_of(plan_.faults, [](const auto& each) { return each.what.type == "net_cut"; });
  const bool is_calm = plan_.mood != pool_mood::storm && world.orders_per_second >= ample_rate;
  std::chrono::microseconds proxy_delay{};
  if (world.proxies)
    for (const auto& each : world.proxies->faults)
      proxy_delay += each.kind == proxy_fault_kind::lag ? each.delay : each.lasts;
  return {is_calm,  has_only_cuts,    commit_us,          commit_us + 100'000, 3 * log_second,
          outages_, market_of(world), cancels_.windows(), proxy_delay.count()};
}

void pool_monitor::record(run_history& into) const {
  const auto& exchange = into.written.exchange;
  into.observed.insert(into.observed.end(), broken_.begin(), broken_.end());
  cancels_.record(into);
  find_breaches(world_, exchange, into.observed);
  if (into.hedges)
    find_breaches(world_, into.hedges->target.exchange, into.observed);
  if (plan_.mood == pool_mood::gentle)
    find_lost_places(plan_.world, exchange, into.observed);
  count_pool_hazards(world_, exchange, into.hazards);
  into.hazards["place"] = plan_.mood == pool_mood::gentle ? exchange.orders.size() : 0;
  into.hazards["held_to_bound"] = bound_ && !owed_.empty() ? 1 : 0;
  into.hazards["home_runs"] = plan_.seed >= direct_seeds_from && plan_.seed < aimed_seeds_from ? 1 : 0;
  into.hazards["spares_counted"] = spare_counts_;
  if (const auto* picture = picture_of(world_)) {
    drop_other_sessions(*picture, into.written.told);
    if (into.pool->rules_end_orders)
      note_ends_by_rules(*picture, into);
  }
}

} // namespace cafnode::chaos
