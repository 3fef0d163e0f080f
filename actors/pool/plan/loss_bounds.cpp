#include "actors/pool/plan/loss_bounds.hpp"

#include "actors/orders/caretaker.hpp"
#include "actors/pool/plan/coordinator.hpp"
#include "actors/pool/plan/shares.hpp"

namespace cafnode::pool {

namespace {

using std::chrono::microseconds;

constexpr std::int64_t asked_at_once = 8;
constexpr std::chrono::milliseconds own_work{30};
constexpr microseconds work_of_row{200}; // of a page of orders

/// The orders of lost connections, and how they are proven.
/// From a marker's sending to the last look-up, if the closed orders are at most a second behind.
constexpr std::chrono::seconds marker_shown_within{2};

struct proof_load {
  std::int64_t orders = 0;
  std::int64_t pages = 0;   // for instruments with many orders
  std::int64_t lookups = 0; // one for each other order
  std::int64_t scanned = 0; // of `orders`: a wide list serves them, also at worst

  void add(const proof_load& more) noexcept {
    orders += more.orders;
    pages += more.pages;
    lookups += more.lookups;
    scanned += more.scanned;
  }
};

proof_load load_of(const orders::ledger& book, const venue_terms& terms) {
  std::map<std::string_view, std::map<std::string_view, std::int64_t>> by_list; // then by instrument
  for (const auto& [number, one] : book.live())
    ++by_list[terms.wide_lists.of(one.asked.instrument)][one.asked.instrument];
  const auto pages_of = [per_page = terms.costs.closed_orders_per_page](std::int64_t orders) {
    return (orders + per_page - 1) / per_page;
  };
  proof_load load;
  for (const auto& [list, by_instrument] : by_list) {
    proof_load singly;
    for (const auto& [instrument, count] : by_instrument)
      singly.add(std::cmp_less(count, orders::care_limits{}.many) ? proof_load{count, 0, count}
                                                                  : proof_load{count, pages_of(count), 0});
    const bool is_wide = !list.empty() && by_instrument.size() > venues::wide_lists::singly_max;
    load.add(is_wide ? proof_load{singly.orders, pages_of(singly.orders), 0, singly.orders} : singly);
  }
  return load;
}

/// The orders that are looked up one by one. A wide list leaves only those that were on their way.
std::int64_t single_orders(const proof_load& load, bool is_at_rest) {
  const auto on_their_way = static_cast<std::int64_t>(conf::order_config{}.in_flight_max);
  return is_at_rest ? load.lookups : load.orders - load.scanned + std::min(load.scanned, on_their_way);
}

struct inheritance {
  std::int64_t connections = 0;
  proof_load load;
  std::uint32_t later_share = 0; // once the leases of the lost are over
  microseconds later{};
};

/// The time that the credits take, from full pools or from empty ones.
loss_bound paid(const pool_spec& pool, std::uint32_t share, session::order_share of_orders, const inheritance& gets,
                bool is_at_rest, const venue_terms& terms) {
  const auto own = session::pools_of(pool.limits, share);
  const auto wait = [&](const base::token_bucket_config& of, std::int64_t cost) {
    const auto missing = std::max<std::int64_t>(0, cost - (is_at_rest ? of.pool : 0));
    return microseconds{missing * 1'000'000'000 / (of.per_second * std::max(share, 1U))};
  };
  const auto of_proof = terms.needs_marker ? 5 : 3; // questions
  const auto questions =
      terms.costs.setup_queries * gets.connections + gets.load.pages +
      (is_at_rest ? 1 : of_proof) * single_orders(gets.load, is_at_rest) * terms.costs.lookup_requests;
  const auto proven = wait(own.subscribe, gets.connections * pool.setup.subscribe) +
                      wait(own.other, gets.connections * pool.setup.other + questions * pool.query_credits);
  const auto later_share = std::max({gets.later_share, share, 1U});
  const auto sooner = [&](microseconds all) {
    return std::min(all, gets.later + (all - gets.later) * std::max(share, 1U) / later_share);
  };
  const auto reserve = session::reserve_of(session::pools_of(pool.limits, later_share));
  const auto ruled = terms.places_per_kilosecond * std::max(share, 1U);
  const microseconds by_rule{ruled != 0 ? gets.load.orders * 1'000'000'000'000 / ruled : 0};
  auto matching = own.matching;
  if (of_orders.sizes_bucket)
    matching.pool = session::pools_of(pool.limits, std::min(share, of_orders.leased)).matching.pool;
  const auto placing = std::max(wait(matching, gets.load.orders + reserve), by_rule);
  // What it has lent to a busy node comes back when it is short itself, at the latest with the shares of the lost.
  const auto lent = of_orders.leased < share && placing > microseconds{} ? gets.later : microseconds{};
  return {sooner(proven), lent + sooner(proven + placing)};
}

/// At least: other pools of the account may bring the heir more.
std::uint32_t share_after(const pool_tables& tables, const pool_spec& pool, const node_selector& nodes,
                          const std::string& heir, const std::vector<std::string>& lost) {
  std::uint32_t whole = 1000, takers = 0, connections = 0;
  for (const auto& [name, node] : tables.nodes)
    if (const auto share = node.share_of(pool.account); node.has_lapsed || std::ranges::count(lost, name) != 0)
      whole -= node.has_lapsed ? share : session::floor_of(share);
    else
      takers += share != 0 || name == heir ? 1 : 0;
  for (const auto& [name, row] : tables.connections)
    connections += !row.node.empty() && tables.spec_of(row).account == pool.account ? 1 : 0;
  return whole * parts_for(nodes.find(heir)->connections, connections, takers) / (2 * connections * takers);
}

/// How many pages the open orders of the pool's account fill beyond the first. Each new session reads them all.
std::int64_t more_open_pages(const pool_state& state, const pool_spec& pool, std::int64_t orders_of_page) {
  std::size_t open = 0;
  for (const auto& [name, row] : state.tables().connections)
    if (state.tables().spec_of(row).account == pool.account)
      open += state.ledger(name)->read([](const orders::ledger& book) { return book.live().size(); });
  return orders_of_page != 0 ? static_cast<std::int64_t>(open) / orders_of_page : 0;
}

/// What a new owner has to prove where the orders go on resting: nothing of those that it finds open, and at worst of
/// as many as can have been on their way.
inheritance adopted(inheritance gets, std::int64_t more_pages, bool is_at_rest) {
  const std::int64_t on_their_way = conf::order_config{}.in_flight_max * gets.connections;
  const auto unheard = is_at_rest ? 0 : std::min(on_their_way, gets.load.orders + 1);
  gets.load = {unheard, more_pages * gets.connections, unheard};
  return gets;
}

void raise(loss_bound& bound, const loss_bound& credits, microseconds asking, microseconds placing) {
  bound.proven = std::max(bound.proven, asking + credits.proven);
  bound.live_again = std::max(bound.live_again, asking + placing + credits.live_again);
}

/// As if no cancel timer ran out.
std::optional<loss_bounds> plain_bounds(const pool_state& state, const lookout& seen, const pool_spec& pool,
                                        const std::vector<std::string>& lost, const venue_terms& terms) {
  const auto& tables = state.tables();
  node_selector nodes{tables, seen, pool};
  for (const auto& each : lost)
    nodes.veto(each, "is lost");
  std::vector<proof_load> loads; // of the whole account: its other pools pay from the same shares
  for (const auto& [name, row] : tables.connections)
    if (tables.spec_of(row).account == pool.account && std::ranges::count(lost, row.node) != 0) {
      loads.push_back(state.ledger(name)->read([&terms](const orders::ledger& book) { return load_of(book, terms); }));
      nodes.add(row.node, row.pool == pool.name ? -1 : 0);
    }
  std::ranges::sort(loads, std::greater{}, &proof_load::orders);
  by_name<inheritance> heirs;
  for (const auto& load : loads) {
    const auto* heir = nodes.best();
    if (heir == nullptr)
      return std::nullopt;
    ++heirs[heir->node].connections;
    heirs[heir->node].load.add(load);
    nodes.add(heir->node, 1);
  }
  loss_bounds worst;
  const auto waves = static_cast<std::int64_t>((loads.size() + coordinator::starts_max - 1) / coordinator::starts_max);
  const std::chrono::milliseconds lag{terms.lag_max_ms};
  const auto unheard = node_lease + conf::cluster_config{}.order_way + terms.list_gap +
                       (terms.needs_marker ? marker_shown_within : std::chrono::seconds{}) +
                       lag * (is_direct(pool) ? 2 : 1);
  const auto more_pages = more_open_pages(state, pool, terms.costs.open_orders_per_page);
  for (auto& [name, gets] : heirs) {
    const auto& node = tables.nodes.at(name);
    const auto& way = *node.reach_of(pool.exchange);
    const session::order_share of_orders{tables.order_share_of(node, pool.account), false,
                                         terms.places_per_kilosecond != 0};
    const microseconds trip{way.round_trip_us + way.jitter_us}, voters{node.said.voter_trip_us},
        lease{node.said.master_lease_us};
    const auto commit = std::max(2 * voters, microseconds{node.said.commit_us}) + lease / 5;
    const auto notice = std::max<microseconds>(pool.rules.lost_after + voters, lease + voters * 7 / 2) + 2 * pool_tick;
    const auto round = commit * (pool.rules.durability == conf::pool_durability::global ? 3 : 1) + trip;
    gets.later_share = share_after(tables, pool, nodes, name, lost);
    gets.later = node_lease + (tables.has_order_shares(pool.account) ? 3 : 2) * commit;
    const auto rows = terms.adopts ? gets.load.orders : gets.load.orders - gets.load.lookups;
    for (const bool is_at_rest : {true, false}) {
      const auto proves = terms.adopts ? adopted(gets, more_pages, is_at_rest) : gets;
      const auto& load = proves.load;
      const auto lookups = single_orders(load, is_at_rest) * terms.costs.lookup_requests;
      const auto trips =
          waves * terms.costs.setup_trips + 1 + (terms.adopts ? more_pages : load.pages) + lookups / asked_at_once;
      const auto asking = notice + (2 * waves - 1) * commit + trips * trip + own_work + rows * work_of_row;
      raise(is_at_rest ? worst.at_rest : worst.at_worst,
            paid(pool, node.share_of(pool.account), of_orders, proves, is_at_rest, terms),
            is_at_rest ? asking : asking + unheard,
            (1 + load.orders / asked_at_once) * (terms.cancels_absent && !is_at_rest ? 2 * round : round));
    }
  }
  return worst;
}

} // namespace

std::optional<loss_bounds> bounds_of(const pool_state& state, const lookout& seen, const pool_spec& pool,
                                     const std::vector<std::string>& lost, const venue_terms& terms) {
  auto bounds = plain_bounds(state, seen, pool, lost, terms);
  if (!bounds || terms.cancel_after.count() == 0)
    return bounds;
  // The new owner renews the timer before it reconciles, so only a slow start lets it fire: then nothing is adopted.
  auto fired = terms;
  fired.adopts = false;
  const auto restored = plain_bounds(state, seen, pool, lost, fired).value_or(*bounds);
  const auto follow = [left = timer_left_min(terms)](loss_bound& bound, const loss_bound& after_firing) {
    if (bound.proven >= left)
      bound = {std::max(bound.proven, after_firing.proven), std::max(bound.live_again, after_firing.live_again)};
  };
  follow(bounds->at_rest, restored.at_rest);
  follow(bounds->at_worst, restored.at_worst);
  return bounds;
}

} // namespace cafnode::pool
