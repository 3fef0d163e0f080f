#include "actors/pool/tenancy.hpp"

#include "actors/orders/instrument_book.hpp"
#include "actors/pool/plan/node_selector.hpp"
#include "runtime/base/points.hpp"
#include "runtime/cluster/remote_name.hpp"
#include "runtime/process/ask.hpp"
#include "supervisors/management.hpp"

namespace cafnode::pool {

namespace {

constexpr std::chrono::seconds supervisor_patience{60};
constexpr std::chrono::seconds probe_every{2};
/// Nodes that are stopped together have all said so by then: none leaves its orders to another of them.
constexpr std::chrono::milliseconds leaving_heard{300};

/// Fills are told by the log, on every node.
class session_ear final : public session::notice_sink {
public:
  session_ear(std::shared_ptr<session::notice_sink> next, std::function<void()> changed)
      : next_{std::move(next)}, changed_{std::move(changed)} {}

  void publish(session::notice happened) override {
    const auto* phases = std::get_if<session::fact::phase_changed>(&happened.what);
    if (phases != nullptr && (phases->from == session::phase::live || phases->to == session::phase::live))
      changed_();
    if (!std::holds_alternative<session::fact::fill_seen>(happened.what))
      next_->publish(std::move(happened));
  }

private:
  std::shared_ptr<session::notice_sink> next_;
  std::function<void()> changed_;
};

/// Whether a node that stays could take it.
bool has_heir(const keeper_context& at, const connection_row& row) {
  node_selector nodes{at.tables(), at.picture.seen, at.tables().spec_of(row)};
  nodes.add(row.heir.empty() ? row.node : row.heir, -1);
  return at.has_lease() && nodes.best(at.inputs.node) != nullptr;
}

void close_records(session::board& board) {
  for (const auto& each : board.all())
    if (each->view().path.starts_with(sessions_path))
      board.close(each->name());
}

} // namespace

tenancy::tenancy(keeper_context& context, std::function<void()> changed)
    : at_{context}, sessions_{cluster::find_here(context.self.system(), sessions_path)} {
  auto inputs = at_.inputs.depot;
  close_records(*inputs.board);
  inputs.notices =
      std::make_shared<session_ear>(inputs.notices, [post = at_.post, changed = std::move(changed)] { post(changed); });
  inputs.seed = at_.run;
  depot_ = std::make_shared<session::depot>(std::move(inputs));
  for (const auto& [spec, each, client_id] : at_.inputs.offers) {
    budgets_.try_emplace(spec.account, std::make_shared<session::rate_budget>(spec.limits, at_.now()));
    if (wanted_.find(spec.exchange) != nullptr)
      continue;
    wanted_.exchanges.push_back({spec.exchange, std::string{sessions_path}, each.exchange, {}});
    const auto entry = std::make_shared<conf::connection_config>();
    entry->auth.method = conf::auth_method::none;
    probes_.push_back({start(spec.name + "-probe", {{}, {}, each.node, each.exchange, entry}), {spec.exchange}});
  }
  hold_shares();
  for (auto& [exchange, book] : depot_->instruments()) // before the picture is shown
    at_.picture.instruments.emplace(exchange, std::move(book));
  at_.picture.budgets = budgets_;
}

/// After a crash of the keeper, or a stop that was too short for all, the orders stay for whoever gets their
/// connections.
tenancy::~tenancy() {
  for (auto& [name, one] : berths_)
    if (!is_leaving() || has_heir(at_, at_.tables().connections.at(name)))
      one.tenure()->leaves_orders = true;
  if (!at_.self.is_fenced()) // else they may be those of its successor by now
    close_records(*at_.inputs.depot.board);
}

void tenancy::follow() {
  if (!at_.picture.has_caught_up)
    return;
  hold_shares();
  const bool may_hand_over = !leaves_since_ || at_.now() - *leaves_since_ >= leaving_heard;
  for (const auto& [name, row] : at_.tables().connections)
    if (row.node == at_.inputs.node && !berths_.contains(name) &&
        std::exchange(last_epochs_[name], row.epoch) != row.epoch) {
      const auto& pool = at_.tables().spec_of(row);
      const auto offer = std::ranges::find_if(
          at_.inputs.offers, [&pool](const pool_offer& each) { return each.spec.version == pool.version; });
      if (offer != at_.inputs.offers.end() && !is_leaving())
        take_up(name, *offer);
      else
        at_.out.push(command::release{name, row.epoch});
    }
  for (auto& [name, one] : berths_) {
    one.exchange_records();
    if (!one.is_stopping && (!one.is_current() || (may_hand_over && !at_.tables().connections.at(name).heir.empty())))
      give_up(name, one);
  }
}

void tenancy::hold_shares() {
  const auto* own = row_of(at_.tables().nodes, at_.inputs.node);
  // Budgets go by the steady clock, which may be slewed by a tenth. Each tick corrects this.
  const auto until = at_.now() + (at_.has_lease() ? (at_.lease_end - at_.lease_now()) * 9 / 10 : base::duration{});
  for (const auto& [account, budget] : budgets_) {
    const auto share = CAFNODE_MUTANT(share_ignored) ? 1000 : own != nullptr ? own->share_of(account) : 0;
    budget->hold_share(share, until, session::floor_of(share), at_.now());
  }
}

void tenancy::take_up(const std::string& name, const pool_offer& offer) {
  auto& made = berths_.try_emplace(name, at_, name, offer, budgets_.at(offer.spec.account)).first->second;
  auto wanted = offer.each;
  wanted.identity = made.epoch();
  wanted.tenure = made.tenure();
  made.record = start(name, std::move(wanted));
}

std::shared_ptr<session::connection_record> tenancy::start(const std::string& name, session::wanted_connection wanted) {
  wanted.name = name;
  wanted.path = std::string{sessions_path} + "/" + name;
  auto& exchange = *std::ranges::find(wanted_.exchanges, wanted.exchange->name, &session::wanted_exchange::name);
  exchange.connections.push_back(std::move(wanted));
  depot_->want(wanted_, 1);
  process::ask(
      at_.self, sessions_, supervisor_patience,
      supervision::start_child{depot_->exchange_plan(exchange.name)->children.back()},
      [this](const supervision::management_report& done) {
        if (done.code != supervision::answer_code::started)
          at_.self.stop(
              process::make_reason(process::reason_code::start_failed, "a session did not start: " + done.text));
      },
      [this](const caf::error& why) { at_.self.stop(why); });
  return at_.inputs.depot.board->find(name);
}

/// Its gate waits for the answers that are under way, and its client logs out, which keeps the orders.
void tenancy::give_up(const std::string& name, berth& one) {
  const auto& row = at_.tables().connections.at(name);
  one.is_stopping = true;
  one.tenure()->leaves_orders =
      (!is_leaving() || !one.is_current() || has_heir(at_, row)) && !CAFNODE_MUTANT(moved_without_logout);
  process::ask(
      at_.self, sessions_, supervisor_patience, supervision::terminate_child{name},
      [this, name](const supervision::management_report&) { stopped(name); },
      [this](const caf::error& why) { at_.self.stop(why); });
}

void tenancy::stopped(const std::string& name) {
  process::ask(
      at_.self, sessions_, supervisor_patience, supervision::delete_child{name},
      [](const supervision::management_report&) {}, [this](const caf::error& why) { at_.self.stop(why); });
  auto& one = berths_.at(name);
  one.exchange_records();
  at_.out.push(command::release{name, one.epoch()});
  berths_.erase(name);
  for (auto& each : wanted_.exchanges)
    std::erase_if(each.connections, [&name](const auto& wanted) { return wanted.name == name; });
  depot_->want(wanted_, 1);
  depot_->forget_unwanted();
  at_.post({});
}

void tenancy::report(bool is_due) {
  for (auto& [name, one] : berths_)
    one.report(is_due);
}

bool tenancy::can_hand_over() const {
  return at_.has_lease() && std::ranges::any_of(at_.tables().connections, [this](const auto& each) {
           const auto& row = each.second;
           return row.node == at_.inputs.node && (!row.heir.empty() || has_heir(at_, row));
         });
}

berth* tenancy::find(std::string_view connection, std::uint64_t epoch) {
  auto* found = row_of(berths_, connection);
  return found != nullptr && found->epoch() == epoch ? found : nullptr;
}

/// Smoothed as TCP does it (RFC 6298).
std::vector<reach> tenancy::reaches() {
  std::vector<reach> all;
  for (auto& [record, way, trips] : probes_) {
    if (record->view().phase != session::phase::live)
      continue;
    if (const auto trip = trips.take(*record)) {
      const std::int64_t us = std::clamp<std::int64_t>(trip->count(), 1, 1'000'000),
                         mean = way.round_trip_us == 0 ? us : way.round_trip_us;
      way.jitter_us = static_cast<std::uint32_t>((3 * way.jitter_us + std::abs(us - mean)) / 4);
      way.round_trip_us = static_cast<std::uint32_t>((7 * mean + us) / 8);
    }
    trips.probe(at_.self, *record, probe_every);
    if (way.round_trip_us != 0)
      all.push_back(way);
  }
  return all;
}

std::vector<queue_wait> tenancy::waits() {
  std::vector<queue_wait> all;
  for (auto& [name, one] : berths_)
    if (const auto us = one.take_wait_us(); us != 0)
      all.push_back({name, us});
  return all;
}

std::shared_ptr<const orders::instrument_table> tenancy::instruments(const std::string& exchange) const {
  const auto books = depot_->instruments();
  const auto* book = row_of(books, exchange);
  return book != nullptr ? (*book)->table() : nullptr;
}

} // namespace cafnode::pool
