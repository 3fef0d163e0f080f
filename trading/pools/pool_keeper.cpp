#include "trading/pools/pool_keeper.hpp"

#include "actors/egress/board.hpp"
#include "actors/pool/controller_context.hpp"
#include "actors/pool/health_monitor.hpp"
#include "actors/pool/offer_follower.hpp"
#include "actors/pool/offer_messages.hpp"
#include "actors/pool/pool_log.hpp"
#include "actors/pool/self_report.hpp"
#include "actors/risk/risk_board.hpp"
#include "runtime/cluster/master/master_board.hpp"
#include "runtime/process/system_config.hpp"
#include "runtime/process/tell.hpp"
#include "trading/pools/bulk_canceller.hpp"
#include "trading/pools/cancel_monitor.hpp"
#include "trading/pools/cover_holder.hpp"
#include "trading/pools/hedge_placer.hpp"
#include "trading/pools/news_relays.hpp"
#include "trading/pools/rule_writer.hpp"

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

bool is_about_rotation(const command::any& one) {
  return std::holds_alternative<command::rotate>(one) || std::holds_alternative<command::rotated>(one);
}

bool stops_trading(const observe::event& one) {
  return risk::happened::is_alert(one.kind) ||
         (one.kind == risk::happened::lease_ended && one.fields.front() != observe::kv("orders_cancelled", 0U));
}

bool awaits_successor(const risk::rule_book& rules) {
  return std::ranges::any_of(rules.lines(), [&rules](const auto& line) {
    const auto is_of_key = [&line](const auto& lease) { return lease.second.key == line.first; };
    return line.second.holder == 0 && std::ranges::any_of(rules.leases(), is_of_key);
  });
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
        sessions{at,
                 [this] {
                   sessions.report(false);
                   at.needs_review = true;
                 }},
        lent{std::make_shared<const keeper_view>(lend())} {}

  keeper_view lend() {
    return {.at = at,
            .sessions = sessions,
            .offers = offers,
            .write =
                [this](command::any what) {
                  at.post({});
                  return at.out.push(std::move(what));
                },
            .use_key =
                [this](pool_offer offer, keeper_view::on_key_used done) {
                  at.post([this, offer = std::move(offer), done = std::move(done)] { use_key(offer, done); });
                },
            .note_full_queue = [this, post = at.post] { post([this] { at.is_queue_full = true; }); }};
  }

  void use_key(const pool_offer& offer, const keeper_view::on_key_used& done) {
    const bool is_used = offers.use_client_id(offer);
    if (done)
      done(is_used ? std::optional{sessions.renew(offer.spec.name)} : std::nullopt);
    at.needs_review = true;
  }

  /// An empty call is in the mailbox: it settles for all messages that are ahead of it.
  std::shared_ptr<std::atomic<bool>> is_woken = std::make_shared<std::atomic<bool>>(false);
  std::shared_ptr<pool_picture> picture = std::make_shared<pool_picture>();
  keeper_context at;
  pool_log log;
  tenancy sessions;
  order_desk desk{at, sessions};
  cancel_relay relay{at, sessions, [this](const std::string& connection, const std::string& label) {
                       router.keep_cancel(connection, label);
                     }};
  peer_directory keepers{at.self};
  news_relays news{{at, keepers}, {at, sessions, keepers}, {at, sessions, keepers}};
  order_router router{at, sessions, desk, relay, keepers};
  cancel_monitor overdue{at, relay};
  cover_holder cover{at, router};
  hedge_placer hedges{at, router};
  offer_follower offers{at, sessions};
  bulk_canceller cancels{at, router, relay};
  rule_writer rules{at, relay};
  health_monitor health{at, sessions};
  std::shared_ptr<const keeper_view> lent; // it ends first
};

pool_keeper::pool_keeper(caf::actor_config& config, std::shared_ptr<const pool_inputs> inputs, std::uint64_t run)
    : process_base{config, std::string{keeper_name}}, inputs_{std::move(inputs)}, run_{run} {}

pool_keeper::~pool_keeper() = default;

caf::behavior pool_keeper::behave() {
  if (const auto named = process::services_of(system()).names().claim(keeper_name, caf::actor{this}); !named)
    throw std::runtime_error{named.fault().text};
  parts_ = std::make_unique<parts>(*this);
  parts_->picture->keep_calls_in(inputs_->notes);
  inputs_->board->show(parts_->picture);
  begun_ = now().steady;
  log_id_ = inputs_->master->latest().owner.id;
  tick();
  const auto asked = [this](auto& desk, auto&& wanted) {
    auto promise = make_response_promise();
    desk.ask(std::forward<decltype(wanted)>(wanted),
             [promise](order_outcome answer) mutable { promise.deliver(std::move(answer)); });
    wake();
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
      [this](offers_changed) {
        parts_->at.needs_review = true;
        wake();
      },
      [this, asked](pool_request& wanted) { return asked(parts_->router, std::move(wanted)); },
      [this, asked](const bulk_cancel_request& wanted) { return asked(parts_->cancels, wanted); },
      [this, asked](const rule_request& wanted) { return asked(parts_->rules, wanted); },
      [this](const cluster::parcel& what) {
        auto promise = make_response_promise();
        auto message = message_in(what).value_or(routed_answer{});
        if (auto* wanted = std::get_if<routed_wish>(&message))
          parts_->desk.serve(std::move(*wanted),
                             [promise](const routed_answer& answer) mutable { promise.deliver(parcel_of(answer)); });
        else if (!parts_->news.receive(message))
          promise.deliver(cluster::not_known(what));
        return promise;
      },
  };
}

bool pool_keeper::has_pools() const {
  return !parts_->at.offers.empty() || !parts_->at.tables().nodes.empty() || parts_->rules.has_work() ||
         parts_->at.awaits_conversion();
}

/// The first pool of a cluster does not wait for the slow tick of a node that has none.
void pool_keeper::wake() {
  settle();
  if (reported_ == 0 && has_pools())
    tick();
}

/// The sessions first: a batch says that its node has acted on all that it has read.
void pool_keeper::settle() {
  if (std::exchange(parts_->at.needs_review, false))
    review();
  parts_->sessions.follow_orders();
  parts_->desk.settle();
  parts_->cover.settle();
  parts_->hedges.settle();
  parts_->router.settle();
  parts_->cancels.settle();
  parts_->rules.settle();
  parts_->log.send();
}

void pool_keeper::review() {
  parts_->offers.take_wanted();
  parts_->sessions.follow();
  parts_->relay.settle();
  parts_->offers.show_progress();
  const bool may_decide = std::exchange(may_decide_, false);
  // The controller decides a moment later, so each change of the tables is looked at.
  const bool is_second = (may_decide || has_pools()) && look();
  parts_->desk.review();
  parts_->hedges.announce();
  parts_->hedges.review();
  parts_->router.review();
  parts_->cancels.review();
  parts_->rules.review(); // after the sessions: the report of an expiry must follow the records that drop it
  pools_changed news{parts_->lent, std::exchange(for_controller_, {}), may_decide || is_second, is_second};
  if (const auto controller = cluster::find_here(system(), controller_name))
    process::tell(*this, controller, std::move(news));
}

void pool_keeper::tick() {
  auto& at = parts_->at;
  const bool has_pools = this->has_pools();
  timer_ = after(has_pools ? pool_tick : 10 * pool_tick, [this] { tick(); });
  parts_->log.tick();
  parts_->is_woken->store(false); // in case that call was lost
  parts_->desk.tick();
  parts_->relay.tick();
  parts_->router.store_kept_cancels();
  parts_->overdue.tick();
  parts_->news.fills.tick();
  parts_->news.witnesses.tick();
  parts_->news.exits.tick();
  parts_->rules.tick();
  parts_->offers.tick();
  parts_->sessions.tend_spares();
  if (has_pools)
    report();
  may_decide_ |= has_pools;
  had_lease_ = at.has_lease();
  for (const auto& [account, witness] : at.picture.witnesses)
    witness->set_alone(!had_lease_);
  at.needs_review = true;
  settle();
  tell_if_cut_off();
  if (at.out.backlog() > backlog_max)
    stop(process::make_reason(process::reason_code::peer_unavailable, "the log has been away for too long"));
  if (stopping_ &&
      (at.now() >= stopping_->second || (!parts_->sessions.can_hand_over() && !parts_->rules.is_ending_leases())))
    stop(stopping_->first);
}

/// True: another second is full.
bool pool_keeper::look() {
  auto& at = parts_->at;
  at.show_lease();
  const bool is_second =
      at.picture.seen.look(at.tables(), links_of(*inputs_->nodes->latest()), at.now(), at.lease_now());
  at.picture.seen.look_at_orders(at.picture.state);
  if (const auto& proxies = inputs_->depot.egress)
    at.picture.seen.look_at_proxies(at.tables(), [&proxies](std::string_view node, std::string_view pool) {
      return proxies->standing(node, pool);
    });
  return is_second;
}

/// The others may take this node for dead, and pass its quotas on before its lease is over.
void pool_keeper::watch_majority(const consensus::log_status& log) {
  constexpr std::chrono::milliseconds unheard_max{200}; // a stall of the failure detector must not cost the quotas
  auto& at = parts_->at;
  at.picture.seen.has_voters = !log.etcd;
  if (hears_majority(*inputs_->nodes->latest(), log))
    without_majority_since_.reset();
  else if (!without_majority_since_)
    without_majority_since_ = at.now();
  else if (at.now() - *without_majority_since_ >= unheard_max && at.out.committed() >= at.quotas_resume_at)
    at.quotas_resume_at = at.out.push(command::sign{});
}

/// No second report is made while the log has not taken the first.
void pool_keeper::report() {
  auto& at = parts_->at;
  if (reported_ == 0) {
    at.out.push(parts_->offers.enrol());
    reported_ = at.out.push(command::node_report{});
  }
  auto reaches = parts_->sessions.reaches();
  parts_->health.tick(reaches);
  auto demands = parts_->sessions.demands();
  const auto short_of =
      static_cast<std::size_t>(std::ranges::count(demands, rate_demand::at_hand, &rate_demand::permille) +
                               2 * std::ranges::count(demands, rate_demand::short_of, &rate_demand::permille));
  const bool is_time = at.now() >= report_due_ || reaches.size() != reached_ || short_of > short_of_;
  const bool is_due = is_time && at.out.committed() >= reported_;
  parts_->sessions.report(is_due);
  const auto log = inputs_->master->latest();
  at.knows_master = !log.master.empty();
  watch_majority(log);
  if (!is_time)
    return;
  if (log.owner.id != log_id_)
    return stop(process::make_reason(process::reason_code::peer_unavailable,
                                     "this node has let go of its log, and reads the pools anew"));
  if (at.picture.has_caught_up)
    at.picture.seen.look_at_master(at.has_lease() ? log.master : std::string{});
  if (!is_due)
    return;
  auto made = report_of(*inputs_->nodes->latest(), log, inputs_->cores);
  made.stamp_ms = at.stamp_ms();
  made.is_draining |= stopping_.has_value();
  made.is_stopping = inputs_->depot.risk && inputs_->depot.risk->is_stopping();
  made.commit_us = static_cast<std::uint32_t>(at.out.commit_time() / std::chrono::microseconds{1});
  reached_ = reaches.size();
  made.reaches = std::move(reaches);
  made.waits = parts_->sessions.waits();
  short_of_ = short_of;
  made.demands = std::move(demands);
  made.logins = parts_->sessions.spares().logins();
  for (const auto& [name, owned] : parts_->sessions.all())
    if (owned.record->is_live() && !at.tables().rules.lines().empty())
      made.exchange_times_ms[owned.pool().exchange] = made.stamp_ms + owned.tenure()->exchange_lead_ms;
  made.outlook = parts_->health.outlook();
  reported_ = at.out.push(std::move(made));
  report_due_ = at.now() + report_every;
}

void pool_keeper::on_applied(const batch& entry, pool_news news) {
  auto& at = parts_->at;
  const bool is_own = entry.node == inputs_->node;
  parts_->rules.on_applied(entry, news);
  parts_->overdue.on_applied(news);
  // What has waited for this node's lease can go on once it is back.
  const bool has_lease = at.has_lease();
  at.needs_review |= std::exchange(had_lease_, has_lease) != has_lease || !news.has_only_orders;
  may_decide_ |= entry.number == 0 && is_own;
  if (awaits_successor(at.tables().rules)) // any entry may be the last one that the key waits for
    at.needs_review = may_decide_ = true;
  if (entry.number == 0 || (news.is_taken && std::ranges::any_of(entry.commands, is_about_rotation)))
    for_controller_.push_back(entry);
  if (std::ranges::any_of(entry.commands, changes_pools)) {
    may_decide_ = true;
    parts_->sessions.review_soon();
  }
  if (is_own)
    for (const auto& each : news.kept)
      parts_->sessions.kept(each);
  else
    parts_->sessions.witnessed();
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
    const bool is_alert = alerts && (each.kind == happened::degraded || each.kind == happened::recovered ||
                                     each.kind == happened::forecast_raised || each.kind == happened::order_alarm ||
                                     happened::needs_person(each.kind) || stops_trading(each));
    each.at = now();
    if (!parts_->picture->has_caught_up) // it happened before this run, at a time that the log does not keep
      each.fields.push_back(observe::kv("replayed", true));
    if (happened::needs_person(each.kind))
      parts_->picture->call_for_help(each);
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
  const auto cause = !silent.empty() ? "the master " + silent + " does not run the pools, so no connection fails over"
                     : is_cut_off    ? inputs_->node + " does not reach a master, and places no orders"
                                     : inputs_->node + " reaches a master again";
  for (const auto& name : picture.offered)
    if (const auto* pool = row_of(picture.tables().pools, name);
        is_cut_off || pool == nullptr || pool->grade <= pool_grade::healthy)
      inputs_->tell({0, now(), std::string{is_cut_off ? happened::degraded : happened::recovered}, name, cause, {}, {}},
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
  picture->lease_until = {};
}

} // namespace cafnode::pool
