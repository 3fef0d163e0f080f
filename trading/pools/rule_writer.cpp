#include "trading/pools/rule_writer.hpp"

#include "actors/orders/kept_ledger.hpp"
#include "actors/pool/self_report.hpp"
#include "actors/risk/risk_board.hpp"
#include "actors/risk/rule_codec.hpp"
#include "runtime/base/points.hpp"
#include "runtime/cluster/master/master_board.hpp"
#include "trading/pools/cancel_relay.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace cafnode::pool {

namespace {

using session::refusal_reason;

constexpr std::chrono::seconds marks_every{1};
/// A resume or a new key waits so long for the other nodes, so that the next command at any of them finds it read.
constexpr std::chrono::seconds spread_max{1};
/// With a master the log cancels a halt's orders sooner than this. Later the node does so itself.
constexpr std::chrono::milliseconds unwritten_max{500};
/// A chain expires at once, and each of its reports costs as much as ten orders.
constexpr std::size_t reports_per_batch = outbox::batch_commands / 10;
constexpr const char* lacks_master = "this node does not reach a master (see `cafctl master show`)";

bool is_halt(const risk::command::any& what) {
  return std::holds_alternative<risk::command::halt>(what);
}

/// That must not happen long after it was asked for.
bool may_close_positions(const risk::command::any& what) {
  return std::holds_alternative<risk::command::flatten>(what) ||
         std::holds_alternative<risk::command::loss_reached>(what);
}

bool only_widens(const risk::command::any& what) {
  return std::holds_alternative<risk::command::resume>(what) || std::holds_alternative<risk::command::create_key>(what);
}

} // namespace

rule_writer::~rule_writer() {
  for (auto& [ticket, one] : jobs_)
    one.done(answer_of(one.sent_at != 0 ? request_end::unknown : request_end::unavailable, refusal_reason::not_live,
                       "this node's part of the log has stopped"));
}

bool rule_writer::has_work() const {
  return !jobs_.empty() || !local_halts_.empty();
}

void rule_writer::ask(const rule_request& wanted, on_answer done) {
  if (jobs_.size() >= jobs_max && std::holds_alternative<risk::command::hold_lease>(wanted.what))
    return done(
        answer_of(request_end::unavailable, refusal_reason::too_many_requests, "too many logins wait at this node"));
  job one{wanted, std::move(done), risk::scope_of(wanted.what)};
  one.asked = at_.now();
  if (const auto& board = at_.inputs.depot.risk; board && std::holds_alternative<risk::command::resume>(wanted.what)) {
    if (board->local_halts().contains(one.scope))
      return one.done(answer_of(request_end::answered,
                                "this node has a halt of that scope which the cluster's log does "
                                "not have yet: nothing was changed; resume once it has"));
    const auto rules = board->rules();
    if (const auto* halt = row_of(rules->halts(), one.scope); halt != nullptr && !at_.picture.has_caught_up)
      one.stored_halt_ms = halt->at_ms;
  }
  jobs_.emplace(++last_ticket_, std::move(one));
  ready_.insert(last_ticket_);
}

void rule_writer::review() {
  if (at_.inputs.depot.risk)
    write_position_reports();
  publish();
  for (const auto& [ticket, one] : jobs_)
    ready_.insert(ticket);
}

void rule_writer::settle() {
  for (const auto ticket : std::exchange(ready_, {})) {
    auto* one = row_of(jobs_, ticket);
    if (one == nullptr)
      continue;
    if (auto answer = advance(ticket, *one))
      jobs_.extract(ticket).mapped().done(std::move(*answer));
  }
}

std::optional<order_outcome> rule_writer::advance(std::uint64_t ticket, job& one) {
  if (one.entry != 0)
    return confirm(one);
  // A node that has long been cut off says so soon, so that the halt goes on to the other nodes.
  const bool is_in_vain = is_halt(one.wanted.what) && one.wanted.until != base::time_point::max() &&
                          at_.picture.has_caught_up && !at_.has_lease() && at_.now() - heard_at_ >= node_lease &&
                          at_.now() - one.asked >= 2 * unwritten_max;
  if (at_.now() >= one.wanted.until || is_in_vain)
    return give_up(one);
  // Only a halt is worth writing whenever a master is back: all else might come when nobody wants it any more.
  const auto& what = one.wanted.what;
  if (one.sent_at != 0 || !at_.picture.has_caught_up || (!at_.has_lease() && !is_halt(what)))
    return std::nullopt;
  return send(ticket, one);
}

std::optional<order_outcome> rule_writer::send(std::uint64_t ticket, job& one) {
  const auto& rules = at_.tables().rules;
  auto& what = one.wanted.what;
  const auto* in_force = row_of(rules.halts(), one.scope);
  if (one.stored_halt_ms && in_force != nullptr) { // the node's journal has the halts, but not their version
    one.is_crossed = one.is_crossed || in_force->at_ms != *one.stored_halt_ms;
    risk::set_read_version(what, rules.version());
  }
  if (one.is_crossed && rules.is_widened_by(what)) {
    auto* halt = std::get_if<risk::command::halt>(&what);
    if (halt == nullptr)
      return answer_of(request_end::answered, risk::crossed_text(one.scope));
    halt->rule = risk::stricter_of(*in_force, halt->rule);
  }
  one.sent_at = at_.out.push(command::rule{ticket, risk::written(what)});
  if (is_halt(what))
    local_halts_.try_emplace(one.scope, local_halt{at_.now()}).first->second.sent_at = one.sent_at;
  return std::nullopt;
}

std::optional<order_outcome> rule_writer::confirm(const job& one) const {
  const auto& what = one.wanted.what;
  if (is_halt(what) && !at_.tables().rules.halts().contains(one.scope))
    return answer_of(request_end::answered, "the halt was written, and a resume has lifted it since: halt again");
  if (one.unread.empty() || CAFNODE_MUTANT(halt_acknowledged_early))
    return as_done();
  if (at_.now() < one.wanted.until)
    return std::nullopt;
  if (only_widens(what))
    return as_done();
  return answer_of(request_end::unknown, refusal_reason::no_answer,
                   fmt::format("the cluster's log has the {}, but {} has not confirmed it and may still send orders by "
                               "the old rules: ask again",
                               is_halt(what) ? "halt" : "change", fmt::join(one.unread, " and ")));
}

order_outcome rule_writer::give_up(const job& one) {
  if (may_close_positions(one.wanted.what))
    at_.out.withdraw(one.sent_at);
  const std::string why{lacks_master};
  if (is_halt(one.wanted.what))
    return answer_of(request_end::unknown, refusal_reason::not_master,
                     fmt::format("{} has halted and cancels what it can reach, but other nodes may still trade: {}. It "
                                 "writes the halt when it can; halt at the other nodes too",
                                 at_.inputs.node, why));
  if (one.sent_at == 0)
    return answer_of(request_end::unavailable, refusal_reason::not_master, why + "; nothing was changed");
  return answer_of(request_end::unknown, refusal_reason::not_master,
                   why + ": the change may take effect when the log takes it later");
}

void rule_writer::on_applied(const batch& entry, const pool_news& news) {
  publish();
  heard_at_ = at_.now();
  // The next holder of a key waits to hear that this node has read the end of the last, and what it has cancelled.
  if (const auto ended = at_.tables().rules.holders_ended();
      at_.picture.has_caught_up && std::exchange(holders_signed_, ended) != ended) {
    relay_.log_withdrawn();
    at_.out.push(command::sign{ended});
  }
  auto ruled = news.ruled.begin(); // one for each such command, if the entry was taken
  for (const auto& each : entry.commands) {
    const auto* rule = std::get_if<command::rule>(&each);
    if (rule == nullptr || ruled == news.ruled.end())
      continue;
    if (const auto what = risk::read_command(rule->bytes))
      on_change(entry, *what, rule->ticket, ruled->second);
    ++ruled;
  }
  // A node that has lapsed gets a lease again only by reading an entry of its own, which comes after this one.
  std::erase_if(unconfirmed_, [this](std::uint64_t ticket) {
    auto* one = row_of(jobs_, ticket);
    if (one == nullptr)
      return true;
    std::erase_if(one->unread, [this, number = one->entry](const std::string& name) {
      const auto* node = row_of(at_.tables().nodes, name);
      return node == nullptr || node->has_lapsed || node->seen >= number;
    });
    if (one->unread.empty())
      ready_.insert(ticket);
    return one->unread.empty();
  });
}

void rule_writer::on_change(const batch& entry, const risk::command::any& what, std::uint64_t ticket,
                            const std::string& refusal) {
  const bool is_own = entry.node == at_.inputs.node && entry.run == at_.run;
  const auto scope = risk::scope_of(what);
  if (!scope.empty() && refusal.empty()) {
    for (auto& [number, one] : jobs_)
      one.is_crossed = one.is_crossed || one.scope == scope;
    if (!is_own) // its writer waits to hear that this node has read it
      at_.out.push(command::sign{});
  }
  if (scope.empty() && std::holds_alternative<risk::command::flatten_progress>(what))
    at_.out.push(command::sign{}); // a flatten waits to hear that homes have read its halt
  if (!is_own)
    return;
  if (const auto& board = at_.inputs.depot.risk; board && is_halt(what)) {
    const auto halts = board->local_halts();
    const auto* local = row_of(halts, scope);
    const auto* logged = row_of(at_.tables().rules.halts(), scope);
    if (local != nullptr && (!refusal.empty() || logged == nullptr || risk::covers(*logged, *local)))
      board->drop_local_halt(scope);
  }
  auto* one = row_of(jobs_, ticket);
  if (one == nullptr)
    return;
  if (!refusal.empty() || scope.empty())
    return jobs_.extract(ticket).mapped().done(refusal.empty() ? as_done() : answer_of(request_end::answered, refusal));
  one->entry = at_.tables().applied;
  unconfirmed_.insert(ticket);
  for (const auto& [name, node] : at_.tables().nodes)
    if (name != at_.inputs.node)
      one->unread.insert(name);
  if (only_widens(what))
    one->wanted.until = std::min(one->wanted.until, at_.now() + spread_max);
}

void rule_writer::publish() {
  const auto& board = at_.inputs.depot.risk;
  const auto& rules = at_.tables().rules;
  if (!board || !at_.picture.has_caught_up || published_ == rules.version())
    return;
  board->publish(rules);
  if (!std::exchange(published_, rules.version()))
    board->publish(at_.picture.state.stream());
}

void rule_writer::tick() {
  const auto& board = at_.inputs.depot.risk;
  if (!board)
    return;
  // A process that was frozen has heard nothing either. Its strategies may have moved, which the log is about to tell.
  if (at_.now() - std::exchange(ticked_at_, at_.now()) >= node_lease / 2)
    awake_since_ = at_.now();
  cancel_unwritten(write_local_halts());
  if (!at_.picture.has_caught_up || at_.tables().rules.version() == 0)
    return;
  if (board->is_stopping() &&
      leaves_no_majority(at_.tables(), *at_.inputs.nodes->latest(), at_.inputs.master->latest()))
    end_leases_with_node();
  if (at_.out.committed() >= timers_sent_)
    for (const auto& each : board->leases().due(at_.tables().rules, at_.inputs.node, at_.now()))
      timers_sent_ = at_.out.push(command::rule{0, risk::written(each)});
  if (at_.now() >= marks_due_) {
    marks_due_ = at_.now() + marks_every;
    keep_marks_wanted();
  }
}

/// A report stays on the board until the log has it, so that it outlives this keeper. The rules ignore a repeated one.
void rule_writer::write_position_reports() {
  auto& board = *at_.inputs.depot.risk;
  if (at_.out.committed() < reports_sent_)
    return;
  board.drop_position_reports(std::exchange(reports_out_, 0));
  if (!at_.picture.has_caught_up)
    return;
  for (const auto& each : board.position_reports()) {
    reports_sent_ = at_.out.push(command::rule{0, risk::written(each)});
    if (++reports_out_ % reports_per_batch == 0)
      at_.out.end_batch();
  }
  for (const auto& report : board.take_outside_reports(at_.now()))
    reports_sent_ = at_.out.push(command::rule{0, risk::written(report)});
}

/// A halt outlives its request, this keeper and the process. Where its request is gone, it is asked for again here, as
/// one that has read nothing, so that it weakens no other halt.
bool rule_writer::write_local_halts() {
  const auto halts = at_.inputs.depot.risk->local_halts();
  std::erase_if(local_halts_, [&halts](const auto& each) { return !halts.contains(each.first); });
  bool is_overdue = false;
  for (const auto& [scope, halt] : halts) {
    const auto& known = local_halts_.try_emplace(scope, local_halt{at_.now()}).first->second;
    if (at_.has_lease() && at_.now() - known.since < unwritten_max)
      continue;
    is_overdue = true;
    const bool is_asked = std::ranges::any_of(jobs_, [&name = scope](const auto& each) {
      return each.second.scope == name && each.second.entry == 0 && is_halt(each.second.wanted.what);
    });
    if (!is_asked && at_.out.committed() >= known.sent_at && at_.now() - known.since >= unwritten_max)
      jobs_.emplace(++last_ticket_, job{.wanted = {risk::command::halt{scope, halt, 0}, base::time_point::max()},
                                        .done = [](const order_outcome&) {},
                                        .scope = scope,
                                        .is_crossed = true});
  }
  return is_overdue;
}

/// A lease that has run out here may go on at another node, so its orders are not told as those of an ended lease.
void rule_writer::cancel_unwritten(bool has_halts) {
  auto& board = *at_.inputs.depot.risk;
  // A node that reads the log again is about to learn who holds the lease now.
  const bool is_cut_off = at_.picture.has_caught_up && !at_.has_lease() && at_.now() - heard_at_ >= unwritten_max &&
                          at_.now() - awake_since_ >= 2 * unwritten_max && !CAFNODE_MUTANT(lease_waits_for_master);
  auto leases =
      is_cut_off ? board.leases().run_out(at_.tables().rules, at_.inputs.node, at_.now()) : std::set<std::uint64_t>{};
  std::erase_if(leases, [&](std::uint64_t number) {
    const auto& lease = at_.tables().rules.leases().at(number);
    return board.leases().has_moved(lease.key, lease.session) && !CAFNODE_MUTANT(moved_lease_counted);
  });
  if (leases.empty() && (!has_halts || CAFNODE_MUTANT(halt_waits_for_master)))
    return;
  const auto rules = at_.tables().rules.with_local(board.local_halts());
  relay_.withdraw_where([&](const std::string& pool, const orders::intent& one) -> std::optional<std::string> {
    if (leases.contains(one.origin.lease) && !one.asked.is_protective)
      return risk::risk_refusal{refusal_reason::not_master,
                                "its lease ran out at " + at_.inputs.node + ", which reached no master"}
          .note();
    const auto why = has_halts ? risk::check_resting(rules, pool, one) : std::nullopt;
    return why && why->reason == refusal_reason::halted ? std::optional{why->note()} : std::nullopt;
  });
}

/// Nobody will time a lease any more. A node that is cut off cannot tell that of the leases which others hold.
void rule_writer::end_leases_with_node() {
  const auto why = [this](const std::string&, const orders::intent& order) -> std::optional<std::string> {
    const auto* lease = row_of(at_.tables().rules.leases(), order.origin.lease);
    if (lease == nullptr || !(at_.has_lease() || std::ranges::contains(lease->holders, at_.inputs.node)))
      return std::nullopt;
    return risk::risk_refusal{refusal_reason::not_master, at_.inputs.node + " has stopped, and left no majority"}
        .note();
  };
  if (relay_.withdraw_where(why) != 0)
    leases_ended_at_ = at_.now();
}

/// Any node may have to restore any order or close any position, and should have its mark price by then.
void rule_writer::keep_marks_wanted() const {
  const auto& tables = at_.tables();
  if (tables.rules.limits().empty())
    return;
  const auto want = [&](const std::string& pool, const std::string& key, const std::string& instrument) {
    const auto* limits = row_of(tables.rules.limits(), key.empty() ? risk::pool_scope(pool) : risk::key_scope(key));
    if (const auto own = limits != nullptr ? limits->of(instrument) : risk::instrument_limits{};
        own.collar || own.value)
      static_cast<void>(
          at_.inputs.depot.risk->marks().ask({tables.pools.at(pool).spec.exchange, instrument}, at_.now()));
  };
  for (const auto& [name, row] : tables.connections)
    for (const auto& [key, instruments] : at_.picture.state.ledger(name)->book().exposures().by_key())
      for (const auto& [instrument, open] : instruments)
        if (!open.is_empty())
          want(row.pool, key, instrument);
  for (const auto& [pool, unused] : tables.pools)
    for (const auto& [instrument, rows] : at_.picture.state.records()->positions().rows_of(pool))
      for (const auto& [key, held] : rows)
        if (!key.empty() && !held.size().is_zero())
          want(pool, key, instrument);
}

} // namespace cafnode::pool
