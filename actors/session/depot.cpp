#include "actors/session/depot.hpp"

#include "actors/orders/instrument_book.hpp"
#include "actors/orders/trading_thread.hpp"
#include "actors/session/connection_sockets.hpp"
#include "actors/session/connection_supervisor.hpp"
#include "actors/session/from_config.hpp"
#include "actors/session/machine_maker.hpp"
#include "actors/session/messages.hpp"
#include "actors/session/own_accounts.hpp"
#include "actors/session/recording/recorder.hpp"
#include "actors/session/restart_scope.hpp"
#include "actors/session/time_sharer.hpp"
#include "conf/fingerprint.hpp"
#include "conf/secret_source.hpp"
#include "conf/venue_profile.hpp"
#include "runtime/base/points.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::session {

namespace {

// Connections of an exchange whose tree gave up, within a minute; then each that fails is paused.
constexpr std::size_t failures_max = 10;
constexpr std::chrono::milliseconds failure_period{60'000};

// How fast one address is dialed: 64 at once, then 250 per second.
constexpr std::int64_t dials_at_once = 64;
constexpr std::chrono::milliseconds dial_interval{4};

// Proxies that die one after the other must not add up to a long back-off. The address's budget paces these dials.
constexpr std::chrono::seconds proxied_healthy_after{1};

std::uint64_t seed_for(std::uint64_t seed, std::string_view name) noexcept {
  for (const char c : name)
    seed = conf::joined(seed, static_cast<unsigned char>(c));
  return seed;
}

/// The one that is there already, or a new one.
template<class Kept, class Key, class Make>
std::shared_ptr<Kept> shared_by(std::map<Key, std::weak_ptr<Kept>>& all, const Key& key, Make make) {
  auto& place = all[key];
  auto found = place.lock();
  if (!found)
    place = found = make();
  return found;
}

template<class Map>
void drop_expired(Map& all) {
  std::erase_if(all, [](const auto& each) { return each.second.expired(); });
}

/// Names the key of a connection, so that those who log in with one share its hold.
std::string key_name(const conf::auth_config& auth) {
  const auto id = conf::resolve_text(auth.client_id);
  return id ? id.value() : auth.client_id.reference.name;
}

net::tls_client_options trust_of(const conf::exchange_config& exchange) {
  return {exchange.url.ca_file, true};
}

/// The connection's own sockets, and the one that reads the instruments. That one is gone before the first heartbeat is
/// due, which could not be answered behind a large part.
void add_sockets(session_outside& outside, const std::shared_ptr<wanted_cell>& cell, connection_seat& seat,
                 const std::shared_ptr<egress::board>& proxies) {
  outside.sockets = std::make_shared<connection_sockets>(cell, seat, proxies);
  outside.make_link = std::bind_front(&connection_sockets::link, outside.sockets, socket_path{});
  outside.make_reader_link = std::bind_front(&connection_sockets::reader_link, outside.sockets, socket_path{});
  outside.make_call = std::bind_front(&connection_sockets::call, outside.sockets, socket_path{});
  outside.recorders = std::make_shared<recording::recorder_source>();
  outside.make_reader_machine = [cell, recorders = outside.recorders] {
    const auto now = cell->get();
    venues::machine_config config;
    config.auth = venues::auth_method::none;
    config.heartbeat_interval = 2 * orders::instrument_book::reading_max;
    config.query_deadline = orders::instrument_book::reading_max;
    config.own = venue_settings_of(*now->exchange);
    recorders->prepare(now->entry->record, venue_of(*now->exchange).name, now->name + " (instruments)", config);
    return venue_of(*now->exchange).make(std::move(config));
  };
}

/// A context keeps its seat: a client that was given up can end after its connection is forgotten, and uses the seat.
struct seated_context {
  seated_context(std::shared_ptr<connection_seat> at, session_config config, session_outside outside,
                 std::int64_t birth_ms)
      : seat{std::move(at)}, context{std::move(config), std::move(outside), birth_ms} {}

  std::shared_ptr<connection_seat> seat;
  session_context context;
};

template<class Kept>
const std::shared_ptr<Kept>& made_in(std::shared_ptr<Kept>& place) {
  if (!place)
    place = std::make_shared<Kept>();
  return place;
}

seat_use seat_use_of(const wanted_connection& wanted) {
  return wanted.entry->auth.method == conf::auth_method::none ? seat_use::no_orders : seat_use::orders;
}

} // namespace

depot::depot(depot_inputs inputs)
    : inputs_{std::move(inputs)}, accounts_{std::make_shared<own_accounts>(inputs_.records, *inputs_.clock)} {
  if (!inputs_.listings)
    inputs_.listings = std::make_shared<listing_states>();
  std::erase_if(*inputs_.listings, [this](const auto& listing) {
    return listing.second->settings().next_turn <= inputs_.clock->now().steady;
  });
}

std::optional<std::string> depot::why_not(const wanted_tree& tree) {
  for (const auto& exchange : tree.exchanges) {
    if (exchange.config->url.tls)
      if (const auto trust = net::tls_source{trust_of(*exchange.config)}.current(); !trust)
        return fmt::format("{}: {}", exchange.name, trust.fault());
    const conf::connection_config* checked = nullptr; // all of a `count` share their entry
    for (const auto& connection : exchange.connections)
      if (connection.entry.get() != std::exchange(checked, connection.entry.get()))
        if (const auto login = with_login(machine_config_of(connection), connection.entry->auth); !login)
          return fmt::format("{}.{}: {}", exchange.name, connection.name, login.fault());
  }
  return std::nullopt;
}

void depot::want(wanted_tree tree, std::uint64_t version, bool holds_new) {
  if (!orders::is_trading_thread())
    return orders::on_trading_thread([&] { want(std::move(tree), version, holds_new); });
  const std::lock_guard guard{mutex_};
  wanted_ = std::move(tree);
  current_.clear();
  for (const auto& exchange : wanted_.exchanges) {
    if (const auto [group, is_new] = groups_.try_emplace(exchange.path, 0); is_new)
      group->second = ++last_group_;
    for (const auto& connection : exchange.connections)
      current_[connection.name] = {connection.path, connection.identity};
    for (const auto& connection : exchange.connections) {
      // A pool's connection that is about to leave does not take its name back from one of the node's own.
      const bool yields = connection.tenure && places_.contains({connection.path, connection.identity});
      const auto place = place_for(std::make_shared<const wanted_connection>(connection), holds_new);
      if (!yields || !inputs_.board->find(connection.name))
        inputs_.board->show(place->context->outside.record);
    }
    accounts_->use_limits_of(*exchange.config);
  }
  version_->store(version);
}

/// Nobody looks after these any more.
void depot::tell_deserted(const session_context& left) const {
  constexpr std::size_t told_max = 100;
  for (const auto& one : left.orders->live_after(0, told_max))
    left.notify(fact::order_alarm{one.latest().report.label, one.latest().report.order_id}, inputs_.clock->now(),
                "its connection was taken out of the configuration: cancel the order, or add the connection again");
}

void depot::forget_unwanted() {
  if (!orders::is_trading_thread())
    return orders::on_trading_thread([this] { forget_unwanted(); });
  const std::lock_guard guard{mutex_};
  std::erase_if(places_, [&](const auto& each) {
    const auto& name = each.second->context->outside.record->name();
    const auto meant = current_.find(name);
    if (meant != current_.end() && meant->second == each.first)
      return false;
    if (inputs_.board->find(name) == each.second->context->outside.record) // a pool may have taken the name over
      inputs_.board->close(name);
    if (!each.second->context->outside.tenure) // else another node looks after them
      tell_deserted(*each.second->context);
    return true;
  });
  std::erase_if(groups_, [&](const auto& each) {
    return std::ranges::find(wanted_.exchanges, each.first, &wanted_exchange::path) == wanted_.exchanges.end();
  });
  // A connection that a pool takes away and gives back must still wait for its refused key.
  std::erase_if(logins_, [now = inputs_.clock->now().steady](const auto& each) {
    return each.second.use_count() == 1 && !each.second->is_holding(now);
  });
  drop_expired(dials_);
  drop_expired(instruments_);
  drop_expired(clocks_);
  // The exchange still counts the requests of connections that a push has just replaced.
  std::erase_if(*inputs_.listings, [now = inputs_.clock->now().steady](const auto& each) {
    return each.second.use_count() == 1 && each.second->settings().next_turn <= now;
  });
  drop_expired(trust_);
}

wanted_tree depot::wanted() const {
  const std::lock_guard guard{mutex_};
  return wanted_;
}

std::size_t depot::size() const {
  const std::lock_guard guard{mutex_};
  return places_.size();
}

std::map<std::string, std::shared_ptr<const orders::instrument_book>> depot::instruments() const {
  const std::lock_guard guard{mutex_};
  std::map<std::string, std::shared_ptr<const orders::instrument_book>> all;
  for (const auto& [name, key] : current_) {
    const auto& outside = places_.at(key)->context->outside;
    all.emplace(outside.record->exchange(), outside.instruments);
  }
  return all;
}

std::shared_ptr<const wanted_connection> depot::find(std::string_view connection) const {
  const std::lock_guard guard{mutex_};
  const auto found = current_.find(connection);
  return found == current_.end() ? nullptr : places_.at(found->second)->wanted->get();
}

std::shared_ptr<rate_budget> depot::budget_of(std::string_view connection) const {
  const std::lock_guard guard{mutex_};
  const auto found = current_.find(connection);
  return found == current_.end() ? nullptr : places_.at(found->second)->context->outside.record->budget();
}

// -- places -----------------------------------------------------------------------------------------------------------

depot::shared_place depot::place_for(const std::shared_ptr<const wanted_connection>& wanted, bool holds_new) {
  const auto& exchange = *wanted->exchange;
  wanted_cell::content content{wanted, nullptr};
  if (exchange.url.tls)
    content.trust =
        shared_by(trust_, exchange.url.ca_file, [&] { return std::make_shared<net::tls_source>(trust_of(exchange)); });
  auto& place = places_[{wanted->path, wanted->identity}];
  if (place) {
    place->wanted->set(std::move(content));
    return place;
  }
  place = std::make_shared<connection_place>();
  const auto named = current_.find(wanted->from_spare);
  const auto spare = named != current_.end() ? places_.at(named->second) : nullptr;
  place->seat = spare ? spare->seat : inputs_.seats(wanted->name, seat_use_of(*wanted));
  place->stop_group = ++last_group_;
  place->seed = seed_for(inputs_.seed, wanted->path);
  place->wanted = std::make_shared<wanted_cell>(std::move(content));
  auto config = session_config_of(*wanted);
  config.account = account_of(*wanted);
  const auto seated = std::make_shared<seated_context>(place->seat, std::move(config),
                                                       outside_of(*wanted, place->wanted, *place->seat, place->seed),
                                                       base::to_unix_ms(inputs_.clock->now().wall));
  place->context = {seated, &seated->context};
  place->context->outside.share_time =
      time_sharer{shared_by(clocks_, exchange.name, [] { return std::make_shared<orders::clock_step_finder>(); }),
                  inputs_.board, exchange.name, inputs_.risk, inputs_.clock};
  place->context->outside.record->hold_orders(holds_new);
  if (spare) {
    place->seat->pass_to(wanted->name);
    place->context->outside.spare = spare->context;
  }
  return place;
}

session_outside depot::outside_of(const wanted_connection& wanted, const std::shared_ptr<wanted_cell>& cell,
                                  connection_seat& seat, std::uint64_t seed) {
  const auto& exchange = *wanted.exchange;
  const auto& entry = *wanted.entry;
  session_outside outside;
  outside.record = std::make_shared<connection_record>(wanted.name, exchange.name, wanted.path);
  const auto address = fmt::format("{}:{}", exchange.url.host, exchange.url.port);
  add_sockets(outside, cell, seat, inputs_.egress);
  const auto listing = entry.auth.method == conf::auth_method::none // it may run on another thread
                           ? nullptr
                           : made_in((*inputs_.listings)[{exchange.name, key_name(entry.auth)}]);
  add_machine_maker(outside, wanted, {cell, listing, inputs_.records, inputs_.clock, seed});
  outside.settings = [cell, version = version_] {
    const auto now = cell->get();
    return session_settings{session_config_of(*now), live_settings_of(*now), version->load()};
  };
  outside.notices = inputs_.notices;
  outside.tenure = wanted.tenure;
  outside.risk = wanted.as_spare ? nullptr : inputs_.risk;
  outside.witness = wanted.tenure ? wanted.tenure->witness : wanted.as_spare ? wanted.as_spare->witness : nullptr;
  outside.records = wanted.tenure ? wanted.tenure->records : inputs_.records;
  outside.master = wanted.tenure ? wanted.tenure->master : inputs_.master;
  outside.dials = shared_by(dials_, {exchange.name, address},
                            [] { return std::make_shared<dial_pace>(dials_at_once, dial_interval); });
  outside.instruments = shared_by(instruments_, {exchange.name, address + std::string{conf::market_of(exchange)}},
                                  [] { return std::make_shared<orders::instrument_book>(); });
  if (entry.auth.method == conf::auth_method::none) // without a login nobody's credits are spent
    return outside;
  if (wanted.as_spare) { // without the key's hold: a refusal of one session too many must not delay the others
    outside.budget = wanted.as_spare->budget;
    outside.make_reader_link = {};
    return outside;
  }
  const auto payer = CAFNODE_MUTANT(budget_of_each_connection) ? exchange.name + "/" + wanted.name : account_of(wanted);
  outside.budget = wanted.tenure ? wanted.tenure->budget : accounts_->budget_of(payer, exchange);
  if (!wanted.tenure && inputs_.records) {
    outside.own_account = {accounts_, wanted.exchange, session_config_of(wanted).account};
    accounts_->expect({wanted.exchange, outside.own_account.written, key_at(site_of(exchange), key_name(entry.auth))});
  }
  // A pool's login is checked before its revision changes: earlier refusals say nothing of it.
  const auto key = key_name(entry.auth) + (wanted.tenure ? fmt::format(" {}", wanted.revision) : "");
  outside.logins = made_in(logins_[{exchange.name, key}]);
  if (wanted.tenure) // each ownership epoch has a new context
    outside.refusals = made_in(logins_[{exchange.name, key + " " + wanted.name}]);
  return outside;
}

/// Until its first login a ledger is in the account that is written, since only that login takes it out again.
std::string depot::account_of(const wanted_connection& wanted) const {
  auto config = session_config_of(wanted);
  if (!config.has_orders || wanted.tenure)
    return std::move(config.account);
  auto bound = accounts_->account_of_ledger(config.ledger);
  return bound.empty() ? std::move(config.account) : std::move(bound);
}

// -- plans ------------------------------------------------------------------------------------------------------------

supervision::supervisor_plan depot::empty_plan(std::string path, std::string role, std::size_t children) const {
  supervision::supervisor_plan plan;
  plan.seed = seed_for(inputs_.seed, path);
  plan.path = std::move(path);
  plan.role = std::move(role);
  plan.flags.strategy = supervision::strategy::one_for_one;
  plan.strategy_fixed_because = connections_restart_alone;
  plan.flags.intensity = failures_max;
  plan.flags.period = failure_period;
  plan.flags.pacing = supervision::restart_pacing{};
  plan.flags.children_max = std::max(plan.flags.children_max, children);
  plan.events = inputs_.events;
  return plan;
}

supervision::supervisor_plan depot::root_plan() {
  const std::lock_guard guard{mutex_};
  auto plan = empty_plan(wanted_.region, "root", wanted_.exchanges.size());
  for (const auto& exchange : wanted_.exchanges) {
    supervision::child_spec spec;
    spec.id = exchange.name;
    spec.type = supervision::child_type::supervisor;
    spec.stop_group = groups_.at(exchange.path);
    spec.start = [self = shared_from_this(), name = exchange.name](process::process_base& parent) {
      auto found = self->exchange_plan(name);
      return found ? supervision::start_supervisor(parent.system(), nullptr, std::move(*found))
                   : supervision::start_outcome{supervision::ignored{}};
    };
    plan.children.push_back(std::move(spec));
  }
  return plan;
}

std::optional<supervision::supervisor_plan> depot::exchange_plan(std::string_view exchange) {
  const std::lock_guard guard{mutex_};
  const auto* wanted = wanted_.find(exchange);
  if (wanted == nullptr)
    return std::nullopt;
  auto plan = empty_plan(wanted->path, "exchange", wanted->connections.size());
  pause_failing_connections(plan.flags);
  plan.children.reserve(wanted->connections.size());
  for (const auto& connection : wanted->connections)
    plan.children.push_back(connection_child(connection));
  return plan;
}

supervision::child_spec depot::connection_child(const wanted_connection& wanted) {
  const auto& place = places_.at(current_.at(wanted.name));
  supervision::child_spec spec;
  spec.id = wanted.name;
  spec.type = supervision::child_type::supervisor;
  spec.stop_group = place->stop_group;
  spec.revision = conf::joined(wanted.revision, wanted.identity);
  spec.start = [self = shared_from_this(), name = wanted.name](process::process_base& parent) {
    return self->start_connection(parent.system(), name);
  };
  return spec;
}

supervision::start_outcome depot::start_connection(caf::actor_system& system, const std::string& connection) {
  shared_place place;
  {
    const std::lock_guard guard{mutex_};
    const auto found = current_.find(connection);
    if (found == current_.end())
      return supervision::ignored{};
    place = places_.at(found->second);
  }
  auto plan = connection_plan(connection);
  if (!plan)
    return supervision::ignored{};
  return supervision::start_supervisor(system, &place->seat->home(), std::move(*plan));
}

std::optional<supervision::supervisor_plan> depot::connection_plan(std::string_view connection) {
  const std::lock_guard guard{mutex_};
  const auto found = current_.find(connection);
  if (found == current_.end())
    return std::nullopt;
  const auto& place = places_.at(found->second);
  const auto wanted = place->wanted->get();
  auto restarts = restarts_of(*wanted->exchange);
  restarts.seed = place->seed;
  if (!place->context->outside.sockets->group().empty())
    restarts.pacing.healthy_after = proxied_healthy_after;
  return session::connection_plan(place->context, session_config_of(*wanted), place->seat->home(), restarts,
                                  inputs_.events);
}

} // namespace cafnode::session
