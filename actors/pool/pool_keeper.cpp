#include "actors/pool/pool_keeper.hpp"

#include "actors/egress/board.hpp"
#include "actors/pool/bulk_canceller.hpp"
#include "actors/pool/cancel_monitor.hpp"
#include "actors/pool/cover_holder.hpp"
#include "actors/pool/health_monitor.hpp"
#include "actors/pool/hedge_announcer.hpp"
#include "actors/pool/hedge_placer.hpp"
#include "actors/pool/key_rotation.hpp"
#include "actors/pool/key_watch.hpp"
#include "actors/pool/move_desk.hpp"
#include "actors/pool/pool_log.hpp"
#include "actors/pool/pool_master.hpp"
#include "actors/pool/rule_writer.hpp"
#include "actors/pool/self_report.hpp"
#include "runtime/cluster/master/master_board.hpp"
#include "runtime/process/services.hpp"
#include "runtime/process/system_config.hpp"

namespace cafnode::pool {
struct keeper_call {
  std::function<void()> what;
};
} // namespace cafnode::pool

CAFNODE_LOCAL_MESSAGE(cafnode::pool::keeper_call)

namespace cafnode::pool {

namespace {

constexpr std::chrono::milliseconds report_every{500};
constexpr std::chrono::seconds hand_over_max{4};
constexpr std::chrono::seconds first_master_max{30};
constexpr std::uint64_t backlog_max = 200'000; // of what the exchange says while the log is away

bool changes_pools(const command::any& one) {
  return std::holds_alternative<command::offer>(one) || std::holds_alternative<command::define>(one);
}

bool stops_trading(const observe::event& one) {
  return one.kind == risk::happened::halted || one.kind == risk::happened::position_uncertain ||
         (one.kind == risk::happened::lease_ended && one.fields.front() != observe::kv("orders_cancelled", 0U));
}

} // namespace

struct pool_keeper::parts {
  explicit parts(pool_keeper& self)
      : at{self, *self.inputs_, self.run_, *picture,
           [address = self.address(), is_woken = is_woken](std::function<void()> what) {
             if (!what && is_woken->exchange(true))
               return;
             if (const auto still = caf::actor_cast<caf::actor>(address))
               process::tell_anonymous(still, keeper_call{std::move(what)});
           }},
        log{at, [&self](const batch& entry, pool_news news) { self.on_applied(entry, std::move(news)); }},
        sessions{at, [this] { sessions.report(false); }} {}

  /// An empty call is in the mailbox: it settles for all messages that are ahead of it.
  std::shared_ptr<std::atomic<bool>> is_woken = std::make_shared<std::atomic<bool>>(false);
  std::shared_ptr<pool_picture> picture = std::make_shared<pool_picture>();
  keeper_context at;
  pool_log log;
  tenancy sessions;
  pool_master master{at};
  order_desk desk{at, sessions};
  cancel_relay relay{at, sessions, [this](const std::string& connection, const std::string& label) {
                       router.keep_cancel(connection, label);
                     }};
  order_router router{at, sessions, desk, relay};
  cancel_monitor overdue{at, relay};
  cover_holder cover{at, router};
  hedge_announcer hedge_rules{at};
  hedge_placer hedges{at, router};
  move_desk moves{at};
  key_watch keys{at.inputs.node, at.offers};
  offer_follower offers{at, sessions};
  key_checker logins{at, sessions};
  key_rotation rotations{at, sessions, logins, offers};
  bulk_canceller cancels{at, router, relay};
  rule_writer rules{at, relay};
  health_monitor health{at, sessions};
};

pool_keeper::pool_keeper(caf::actor_config& config, std::shared_ptr<const pool_inputs> inputs, std::uint64_t run,
                         std::shared_ptr<supervision::progress> beats)
    : process_base{config, std::string{keeper_name}}, inputs_{std::move(inputs)}, run_{run}, beats_{std::move(beats)} {}

pool_keeper::~pool_keeper() = default;

caf::behavior pool_keeper::behave() {
  if (const auto named = process::services_of(system()).names().claim(keeper_name, caf::actor{this}); !named)
    throw std::runtime_error{named.fault().text};
  parts_ = std::make_unique<parts>(*this);
  inputs_->board->show(parts_->picture);
  begun_ = now().steady;
  log_id_ = inputs_->master->latest().owner.id;
  tick();
  const auto asked = [this](auto& desk, const auto& wanted) {
    auto promise = make_response_promise();
    desk.ask(wanted, [promise](pool_answer answer) mutable { promise.deliver(std::move(answer)); });
    parts_->at.post({});
    return promise;
  };
  return {
      [this](const keeper_call& call) {
        if (call.what)
          call.what();
        else
          parts_->is_woken->store(false);
        wake();
      },
      [this](offers_changed) { wake(); },
      [this, asked](const login_request& wanted) { return asked(parts_->logins, wanted); },
      [this, asked](const rotate_request& wanted) { return asked(parts_->rotations, wanted); },
      [this, asked](const pool_request& wanted) { return asked(parts_->router, wanted); },
      [this, asked](const move_request& wanted) { return asked(parts_->moves, wanted); },
      [this, asked](const bulk_cancel_request& wanted) { return asked(parts_->cancels, wanted); },
      [this, asked](const rule_request& wanted) { return asked(parts_->rules, wanted); },
      [this](const cluster::parcel& what) {
        auto promise = make_response_promise();
        if (auto wanted = wish_in(what))
          parts_->desk.serve(std::move(*wanted),
                             [promise, version = what.version](const routed_answer& answer) mutable {
                               promise.deliver(parcel_of(answer, version));
                             });
        else
          promise.deliver(cluster::not_known(what));
        return promise;
      },
  };
}

bool pool_keeper::has_pools() const {
  return !parts_->at.offers.empty() || !parts_->at.tables().nodes.empty() || parts_->rules.has_work();
}

/// The first pool of a cluster does not wait for the slow tick of a node that has none.
void pool_keeper::wake() {
  settle();
  if (reported_ == 0 && has_pools())
    tick();
}

void pool_keeper::watch_keys() {
  auto& at = parts_->at;
  if (parts_->offers.can_change()) {
    if (const auto* offer = find_offer(at.offers, parts_->keys.pool_with_new_id(at.picture.state, at.now())))
      parts_->offers.use_client_id(with_current_id(*offer));
  } else if (const auto pool = parts_->keys.pool_to_renew(at.picture.state, at.now()); !pool.empty()) {
    begin_to_leave(
        process::make_reason(process::reason_code::peer_unavailable,
                             "the client id of " + pool + " has changed, and this node offers the pool anew"));
  }
}

/// The sessions first: a batch says that its node has acted on all that it has read.
void pool_keeper::settle() {
  beats_->beat();
  parts_->offers.take_wanted();
  parts_->sessions.follow();
  parts_->relay.settle();
  parts_->offers.show_progress();
  parts_->logins.settle();
  parts_->rotations.settle();
  parts_->desk.settle();
  parts_->cover.settle();
  parts_->hedge_rules.settle();
  parts_->hedges.settle();
  parts_->router.settle();
  parts_->moves.settle();
  parts_->cancels.settle();
  parts_->rules.settle();
  if (std::exchange(looks_now_, false))
    look();
  parts_->log.send();
}

void pool_keeper::tick() {
  auto& at = parts_->at;
  const bool has_pools = this->has_pools();
  timer_ = after(has_pools ? pool_tick : 10 * pool_tick, [this] { tick(); });
  parts_->log.tick();
  parts_->is_woken->store(false); // in case that call was lost
  parts_->desk.tick();
  parts_->relay.tick();
  parts_->overdue.tick();
  parts_->rules.tick();
  parts_->offers.tick();
  parts_->logins.tick();
  parts_->sessions.tend_spares();
  if (!stopping_)
    watch_keys();
  if (has_pools)
    report();
  looks_now_ = has_pools;
  settle();
  tell_if_cut_off();
  if (at.out.backlog() > backlog_max)
    stop(process::make_reason(process::reason_code::peer_unavailable, "the log has been away for too long"));
  if (stopping_ && (at.now() >= stopping_->second || !parts_->sessions.can_hand_over()))
    stop(stopping_->first);
}

void pool_keeper::look() {
  auto guard = inputs_->board->changing();
  auto& at = parts_->at;
  at.show_lease();
  const bool is_second =
      at.picture.seen.look(at.tables(), links_of(*inputs_->nodes->latest()), at.now(), at.lease_now());
  at.picture.seen.look_at_orders(at.picture.state);
  if (const auto& proxies = inputs_->depot.egress)
    at.picture.seen.look_at_proxies(at.tables(), [&proxies](std::string_view node, std::string_view pool) {
      return proxies->standing(node, pool);
    });
  guard.unlock();
  parts_->master.act(is_second);
}

/// No second report is made while the log has not taken the first.
void pool_keeper::report() {
  auto& at = parts_->at;
  if (reported_ == 0) {
    at.out.push(parts_->offers.enrol());
    reported_ = at.out.push(command::node_report{.level = at.own_level()}); // or the common level would drop meanwhile
  }
  auto reaches = parts_->sessions.reaches();
  parts_->health.tick(reaches);
  auto demands = parts_->sessions.demands();
  const auto short_of = static_cast<std::size_t>(std::ranges::count(demands, 1000U, &rate_demand::permille));
  const bool is_time = at.now() >= report_due_ || reaches.size() != reached_ || short_of > short_of_;
  const bool is_due = is_time && at.out.committed() >= reported_;
  parts_->sessions.report(is_due);
  const auto log = inputs_->master->latest();
  at.knows_master = !log.master.empty();
  if (!is_time)
    return;
  if (log.owner.id != log_id_)
    return stop(process::make_reason(process::reason_code::peer_unavailable,
                                     "this node has let go of its log, and reads the pools anew"));
  if (const auto guard = inputs_->board->changing(); at.picture.has_caught_up)
    at.picture.seen.look_at_master(at.has_lease() ? log.master : std::string{});
  if (!is_due)
    return;
  auto made = report_of(*inputs_->nodes->latest(), log, inputs_->cores);
  made.level = at.own_level();
  made.stamp_ms = at.stamp_ms();
  made.is_draining |= stopping_.has_value();
  made.commit_us = static_cast<std::uint32_t>(at.out.commit_time() / std::chrono::microseconds{1});
  reached_ = reaches.size();
  made.reaches = std::move(reaches);
  made.waits = parts_->sessions.waits();
  short_of_ = short_of;
  made.demands = std::move(demands);
  made.outlook = parts_->health.outlook();
  reported_ = at.out.push(std::move(made));
  report_due_ = at.now() + report_every;
}

void pool_keeper::on_applied(const batch& entry, pool_news news) {
  auto& at = parts_->at;
  const bool is_own = entry.node == inputs_->node;
  parts_->rules.on_applied(entry, news);
  parts_->overdue.on_applied(news);
  parts_->master.saw(entry);
  looks_now_ |= entry.number == 0 && is_own;
  if (news.is_taken)
    parts_->rotations.on_applied(entry);
  if (std::ranges::any_of(entry.commands, changes_pools)) {
    looks_now_ = true;
    parts_->sessions.review_soon();
  }
  for (const auto& each : news.kept)
    if (auto* here = is_own ? parts_->sessions.find(each.connection, each.epoch) : nullptr)
      here->kept(each, at.tables().applied);
  for (const auto& each : news.cancelled)
    if (const auto* here = parts_->sessions.find(each.connection, each.epoch))
      here->cancel(each.intents);
  if (const auto* writer = row_of(at.tables().nodes, entry.node);
      news.is_taken && entry.wants_witness && writer != nullptr && writer->is.region != inputs_->region)
    at.out.push(command::sign{});
  parts_->log.publish_fills(news.fills.size());
  // One node sends the alerts of an entry: its writer, or the master where that is not known.
  const bool alerts = is_own || (entry.is_unreadable && inputs_->master->lease.left().epoch != 0);
  for (auto& each : news.events) {
    const bool is_alert =
        alerts && (each.kind == happened::degraded || each.kind == happened::recovered ||
                   each.kind == happened::forecast_raised || happened::needs_person(each.kind) || stops_trading(each));
    each.at = now();
    if (!parts_->picture->has_caught_up) // it happened before this run, at a time that the log does not keep
      each.fields.push_back(observe::kv("replayed", true));
    if (happened::needs_person(each.kind)) {
      const auto guard = inputs_->board->changing();
      parts_->picture->calls_for_help[each.subject] = each;
    }
    inputs_->tell(std::move(each), is_alert);
  }
}

/// No master tells of a cluster that has none, or of itself if it does not run the pools.
void pool_keeper::tell_if_cut_off() {
  const auto& picture = *parts_->picture;
  const auto& silent = picture.seen.silent_master;
  const bool is_cut_off = !silent.empty() || now().steady > (picture.has_caught_up ? picture.lease_until + node_lease
                                                                                   : begun_ + first_master_max);
  if (std::exchange(is_cut_off_, is_cut_off) == is_cut_off)
    return;
  for (const auto& name : picture.offered)
    if (const auto* pool = row_of(picture.tables().pools, name);
        is_cut_off || pool == nullptr || pool->grade <= pool_grade::healthy)
      inputs_->tell({0,
                     now(),
                     std::string{is_cut_off ? happened::degraded : happened::recovered},
                     name,
                     !silent.empty() ? "the master " + silent + " does not run the pools, so no connection fails over"
                     : is_cut_off    ? inputs_->node + " does not reach a master, and places no orders"
                                     : inputs_->node + " reaches a master again",
                     {},
                     {}},
                    true);
}

void pool_keeper::on_stop(const caf::error& reason) {
  if (stopping_)
    return;
  begin_to_leave(reason);
  tick();
}

void pool_keeper::begin_to_leave(const caf::error& reason) {
  stopping_ = {reason, now().steady + hand_over_max};
  parts_->sessions.leave();
  report_due_ = {};
}

void pool_keeper::on_end(const caf::error&) {
  if (!parts_)
    return;
  if (!is_fenced()) // else its successor may be further
    parts_->log.note_published();
  const auto picture = parts_->picture;
  parts_.reset();
  const auto guard = inputs_->board->changing();
  picture->lease_until = {};
}

} // namespace cafnode::pool
