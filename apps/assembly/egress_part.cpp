#include "apps/assembly/egress_part.hpp"

#include "actors/egress/egress_state.hpp"
#include "actors/egress/egress_tree.hpp"
#include "actors/orders/order_records.hpp"
#include "actors/pool/pool_board.hpp"
#include "actors/session/from_config.hpp"
#include "actors/session/login_check.hpp"
#include "actors/session/messages.hpp"
#include "conf/egress_source.hpp"
#include "runtime/base/points.hpp"
#include "runtime/cluster/cluster_board.hpp"
#include "runtime/cluster/master/cluster_log.hpp"
#include "runtime/process/control.hpp"

#include <atomic>
#include <map>
#include <utility>

namespace cafnode::node {

namespace {

constexpr std::string_view bans_note = "egress bans";
constexpr std::chrono::seconds log_awaited{3}; // a node without a quorum still dials
constexpr std::int64_t queries_of_a_login = 3; // itself, cancel-on-disconnect, and which account it is

egress::log_access access_to(cluster::cluster_log& log, std::shared_ptr<const cluster::cluster_board> nodes) {
  egress::log_access made;
  made.ask = std::bind_front(&cluster::cluster_log::ask, &log);
  made.watch = [&log](consensus::log_index after, std::string prefix, base::duration patience, auto told) {
    log.watch({after, std::move(prefix), patience, std::move(told)});
  };
  made.look = [nodes = std::move(nodes)] {
    const auto view = nodes->latest();
    egress::log_access::members found;
    for (const auto& row : view->rows)
      if (row.is_self || cluster::is_heard(row.state))
        found.heard.insert(row.about.node);
    for (const auto& link : view->links)
      if (link.clock_ahead_us)
        found.ahead[link.node] = std::chrono::microseconds{*link.clock_ahead_us};
    for (const auto& gone : view->forgotten)
      if (view->find(gone.node) == nullptr)
        found.forgotten.insert(gone.node);
    return found;
  };
  return made;
}

/// The nodes of a pool tell each other of refused logins, also where the exchange bans no addresses.
bool needs_tree(const conf::node_config& config, bool runs_pools) {
  const auto has_pool = [](const conf::exchange_config& exchange) {
    return std::ranges::any_of(exchange.connections, &conf::connection_config::is_pool);
  };
  return egress::has_egress(config) || egress::has_address_rules(config) ||
         (runs_pools && std::ranges::any_of(config.exchanges, has_pool));
}

/// Null: the node does not run that entry, or not yet.
std::shared_ptr<session::rate_budget> account_of(const egress_part_inputs& in, const egress::due_check& check) {
  const auto& entry = *check.user.entry;
  if (!entry.is_pool)
    return in.depot->budget_of(entry.count > 1 ? entry.name + "-1" : entry.name);
  if (!in.pools)
    return nullptr;
  return in.pools->read([name = check.exchange->name + "/" + entry.account](const pool::pool_picture& picture) {
    const auto found = picture.budgets.find(name);
    return found == picture.budgets.end() ? nullptr : found->second;
  });
}

decltype(egress::egress_inputs::check_login) login_checks(caf::actor_system& system, egress_part_inputs inputs,
                                                          std::shared_ptr<session::connection_seat> seat) {
  return [&system, in = std::move(inputs),
          seat = std::move(seat)](const egress::due_check& check, std::shared_ptr<egress::way> through,
                                  const std::function<void(egress::login_result)>& done) -> std::optional<caf::actor> {
    const auto budget = account_of(in, check);
    const auto paid = orders::on_trading_thread([&]() -> std::optional<venues::credits> {
      if (!budget || budget->waiting() != 0) // a connection that waits for its set-up has a proxy, and goes first
        return std::nullopt;
      const auto cost =
          budget->affordable({0, queries_of_a_login * session::venue_of(*check.exchange).query_credits, 0});
      return budget->take_query(cost.other, in.sessions.clock->now().steady) ? std::optional{cost} : std::nullopt;
    });
    if (!paid)
      return std::nullopt;
    // Unless the check has passed, its requests may still be on their way.
    const auto has_passed = std::make_shared<std::atomic<bool>>(false);
    const auto settle = [budget, cost = *paid, has_passed, clock = in.sessions.clock] {
      *has_passed ? budget->answered(cost, clock->now().steady) : budget->lost(cost, clock->now().steady);
    };
    const std::shared_ptr<void> settles{nullptr, [settle](void*) { orders::post_to_trading_thread(settle); }};
    const auto name = std::string{egress::root_name} + "/" + through->proxy_id();
    return session::start_login_check(
        system, seat, {name, name, {}, check.exchange, check.user.entry}, check.user.login,
        [done, settles, has_passed](session::login_outcome outcome) {
          *has_passed = outcome.failure.empty();
          done({std::move(outcome.failure), outcome.is_refused});
        },
        {}, std::move(through));
  };
}

/// None: it is a pool's probe, or of no entry any more.
std::optional<std::string> group_of(const conf::node_config& config, const session::connection_record& connection) {
  const auto exchange = std::ranges::find(config.exchanges, connection.exchange(), &conf::exchange_config::name);
  if (exchange == config.exchanges.end())
    return std::nullopt;
  const std::string_view name = connection.name();
  const auto stem = name.substr(0, name.find_last_not_of("0123456789"));
  for (const auto& entry : exchange->connections)
    if (entry.count > 1 || entry.is_pool ? entry.name == stem : entry.name == name)
      return conf::egress_group(config.egress, exchange->egress, entry.egress);
  return std::nullopt;
}

decltype(egress::egress_inputs::target_of) check_targets() {
  return [trusts = std::make_shared<std::map<std::string, std::shared_ptr<net::tls_source>>>()](
             const conf::exchange_config& exchange) {
    venues::machine_config anonymous;
    anonymous.auth = venues::auth_method::none;
    anonymous.own = session::venue_settings_of(exchange);
    auto made =
        session::dial_options_of(exchange, session::venue_of(exchange).make(std::move(anonymous))->lanes().front());
    if (exchange.url.tls) {
      auto& trust = (*trusts)[exchange.url.ca_file];
      if (!trust)
        trust = std::make_shared<net::tls_source>(net::tls_client_options{exchange.url.ca_file, true});
      made.tls_from = trust;
    }
    return made;
  };
}

} // namespace

/// A node that once had proxies may still have claims in the log, which only its tree gives back.
egress_part::egress_part(caf::actor_system& system, egress_part_inputs inputs, const conf::node_config& config)
    : system_{system}, in_{std::move(inputs)} {
  const auto& records = in_.sessions.records;
  const auto kept = records ? records->note(bans_note) : "";
  is_needed_ = needs_tree(config, in_.pools != nullptr) || (!kept.empty() && in_.pools);
  board()->with([&](egress::egress_state& state, base::moment now) {
    state.want(config);
    state.addresses.start_slowly(now.steady);
    if (!CAFNODE_MUTANT(ban_forgotten_at_restart))
      state.bans.merge(kept, now);
    if (in_.pools)
      state.routes.join_cluster();
    if (records)
      state.save = [known = std::weak_ptr{records}](std::string bytes) {
        orders::post_to_trading_thread([known, bytes = std::move(bytes)] { // the caller holds the board's lock
          if (const auto still = known.lock()) {
            still->write_note(std::string{bans_note}, bytes);
            static_cast<void>(still->sync_notes());
          }
        });
      };
  });
}

void egress_part::use_log(cluster::cluster_log& log, std::shared_ptr<const cluster::cluster_board> nodes) {
  const std::lock_guard guard{mutex_};
  log_ = &log;
  nodes_ = std::move(nodes);
}

bool egress_part::is_root(std::string_view label) noexcept {
  return label == egress::root_name;
}

void egress_part::start() {
  const std::lock_guard guard{mutex_};
  may_run_ = true;
  start_if_needed();
}

void egress_part::want(const conf::node_config& config) {
  const auto before = board()->group_of({});
  board()->with([&config](egress::egress_state& state, base::moment) { state.want(config); });
  if (board()->group_of({}) != before) // no connection's own settings show that
    for (const auto& record : in_.sessions.board->all())
      if (const auto client = record->client())
        process::tell_anonymous(client, session::settings_changed{});
  const std::lock_guard guard{mutex_};
  is_needed_ = is_needed_ || needs_tree(config, in_.pools != nullptr);
  start_if_needed();
}

void egress_part::start_if_needed() {
  if (root_ || !is_needed_ || !may_run_)
    return;
  seat_ = in_.sessions.seats(std::string{egress::root_name}, session::seat_use::no_orders);
  egress::egress_inputs made;
  made.board = board();
  made.node = in_.node;
  made.seed = in_.sessions.seed ^ static_cast<std::uint64_t>(in_.sessions.clock->now().wall.time_since_epoch().count());
  made.io = &seat_->home();
  made.aside = in_.aside;
  made.make_link = std::bind_front(&session::connection_seat::make_side_link, seat_);
  made.target_of = check_targets();
  made.check_login = login_checks(system_, in_, seat_);
  made.tell = in_.tell ? in_.tell : [](const observe::event&, bool) {};
  if (log_ != nullptr) {
    made.log = access_to(*log_, nodes_);
    board()->with(
        [](egress::egress_state& state, base::moment now) { state.addresses.await_log(now.steady + log_awaited); });
  }
  const auto outcome =
      supervision::start_supervisor(system_, nullptr, egress_tree(std::move(made), in_.sessions.events));
  if (const auto* started = std::get_if<supervision::started>(&outcome))
    root_ = started->child;
}

void egress_part::stop() {
  const std::lock_guard guard{mutex_};
  may_run_ = false;
  if (root_)
    process::ask_to_stop(std::exchange(root_, nullptr));
}

std::string egress_part::why_unwell() const {
  const auto records = in_.sessions.board->all();
  std::vector<bool> are_live;
  are_live.reserve(records.size());
  for (const auto& each : records)
    are_live.push_back(each->view().phase == session::phase::live);
  return board()->with([&](const egress::egress_state& state, base::moment) {
    auto why = state.why_unwell();
    for (std::size_t at = 0; at < records.size() && why.empty(); ++at)
      if (const auto group = group_of(*state.wanted, *records[at])) {
        why = state.why_not_moved(records[at]->name(), *group, are_live[at]);
        if (!why.empty() && are_live[at])
          why += ": no proxy has room, or a move would cancel orders with after_loss: cancel";
      }
    return why;
  });
}

} // namespace cafnode::node
