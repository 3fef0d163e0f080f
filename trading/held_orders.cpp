#include "trading/held_orders.hpp"

#include "actors/orders/kept_ledger.hpp"
#include "actors/pool/pool_inputs.hpp"
#include "actors/session/cancel_while_down.hpp"
#include "runtime/base/stored_fields.hpp"
#include "runtime/consensus/log/bytes.hpp"
#include "runtime/process/ask.hpp"

#include <algorithm>
#include <atomic>

namespace cafnode::trading {

template<class Archive>
void fields(Archive& all, cancel_all_request& of) {
  auto& filter = of.filter;
  all(of.pool, of.connection, filter.instrument, filter.side, filter.key, filter.with_protective, of.only_waits,
      filter.holder);
}

CAFNODE_STORED(held_connection, of.name, of.is_pooled, of.is_durable, of.matched, of.left, of.named, of.is_unseen)
CAFNODE_STORED(held_orders, of.connections, of.has_named_connection)

namespace {

constexpr std::uint16_t cancel_request_kind = 1;
constexpr std::uint16_t held_orders_kind = 2;
/// A gate that is stuck, or whose disk is, must not hold up the answer for the others.
constexpr std::chrono::seconds gate_patience{2};
constexpr std::chrono::milliseconds disk_patience{500};

bool is_meant(const session::connection_record& connection, const cancel_all_request& wanted) {
  const auto& name = connection.name();
  const bool is_in_pool =
      wanted.pool.empty() || (name.substr(0, name.rfind('-')) == wanted.pool && is_of_pool(connection));
  return is_in_pool && (wanted.connection.empty() || name == wanted.connection);
}

/// The answers of all gates of a node to one request.
class gate_round {
public:
  gate_round(cancel_all_request wanted, std::function<void(const held_orders&)> done)
      : wanted_{std::move(wanted)}, done_{std::move(done)} {}

  void expect() { ++open_; }

  void take(const session::connection_record& connection, session::orders_marked marked) {
    held_connection row{connection.name(), is_of_pool(connection), marked.is_durable, marked.count};
    // Without a gate the ledger does not show the cancels that were written for it.
    const bool also_wanted = !marked.is_durable || !connection.gate();
    if (const auto ledger = connection.orders())
      ledger->read([&](const orders::ledger& book) {
        const auto live = book.live_of(wanted_.filter.key);
        count_left(row, live, wanted_.filter, also_wanted);
        held_.protective += row.is_pooled ? 0 : count_protective(live, wanted_.filter);
      });
    if (row.left == 0 && connection.is_waiting(session::mass_cancel_name)) { // it would hit orders that are placed now
      row.left = 1;
      row.named.emplace_back(session::mass_cancel_name);
    }
    row.is_unseen = !row.is_pooled && connection.counters.lives == 0;
    row.named.resize(std::min(row.named.size(), cancel_all_report::named_max - named_));
    named_ += row.named.size();
    held_.has_named_connection |= row.name == wanted_.connection;
    if (row.is_pooled || row.matched != 0 || row.left != 0 || row.is_unseen)
      add(std::move(row));
    answered();
  }

  void answered() {
    if (--open_ == 0)
      done_(held_);
  }

private:
  void add(held_connection row) {
    if (held_.connections.size() < held_orders::rows_max || row.is_pooled)
      return held_.connections.push_back(std::move(row));
    if (held_.connections.back().is_pooled)
      held_.connections.push_back({row.name});
    auto& rest = held_.connections.back();
    rest.matched += row.matched;
    rest.left += row.left;
    rest.is_durable = rest.is_durable && row.is_durable;
  }

  cancel_all_request wanted_;
  std::function<void(const held_orders&)> done_;
  held_orders held_;
  std::size_t named_ = 0;
  std::size_t open_ = 1; // until all gates are asked
};

/// Calls `then` once the disk has taken all, or has had its time. The journal's thread only counts down.
void await_disk(process::process_base& self, const std::shared_ptr<std::atomic<std::size_t>>& unwritten,
                base::time_point until, std::function<void(bool)> then) {
  constexpr std::chrono::milliseconds look_every{2};
  if (*unwritten == 0 || self.now().steady >= until)
    return then(*unwritten == 0);
  const auto timer = std::make_shared<process::timer>();
  *timer = self.after(look_every, [&self, unwritten, until, then = std::move(then), timer] {
    await_disk(self, unwritten, until, then);
  });
}

/// Writes the cancels for the next gate.
void mark_while_down(process::process_base& self, const std::shared_ptr<gate_round>& round,
                     const std::shared_ptr<session::connection_record>& record, const orders::order_filter& filter) {
  const auto& connection = *record;
  const bool is_pooled = is_of_pool(connection);
  std::vector<std::string> labels;
  if (const auto ledger = connection.orders())
    ledger->read([&](const orders::ledger& book) {
      for (const auto* order : book.live_of(filter.key))
        if (filter.matches(*order) && (order->is_wanted || orders::may_live(*order)) &&
            !(is_pooled && orders::may_be_successors(*order, filter.holder)))
          labels.push_back(order->latest().report.label);
    });
  const auto unwritten = std::make_shared<std::atomic<std::size_t>>(labels.size());
  for (const auto& each : labels)
    session::cancel_while_down(connection, each, [unwritten] { --*unwritten; });
  await_disk(self, unwritten, self.now().steady + disk_patience,
             [round, record, count = labels.size()](bool is_durable) {
               round->take(*record, {count, is_durable});
             });
}

} // namespace

bool is_of_pool(const session::connection_record& connection) {
  return connection.view().path.starts_with(pool::sessions_path);
}

void count_left(held_connection& row, live_orders live, const orders::order_filter& filter, bool also_wanted) {
  for (const auto* order : live) {
    if (!filter.matches(*order) || !orders::may_live(*order) || (order->is_wanted && !also_wanted))
      continue;
    if (++row.left <= cancel_all_report::named_max)
      row.named.push_back(order->id.empty() ? order->latest().report.label : order->id);
  }
}

std::size_t count_protective(live_orders live, orders::order_filter filter) {
  if (std::exchange(filter.with_protective, true))
    return 0;
  return static_cast<std::size_t>(std::ranges::count_if(live, [&filter](const auto* order) {
    return order->asked.is_protective && order->is_wanted && filter.matches(*order);
  }));
}

void cancel_held_orders(process::process_base& self, const session::board& board, const cancel_all_request& wanted,
                        std::function<void(const held_orders&)> done) {
  const auto round = std::make_shared<gate_round>(wanted, std::move(done));
  const bool is_account_wide =
      wanted.pool.empty() && wanted.connection.empty() && !wanted.filter.side && wanted.filter.key.empty();
  for (const auto& connection : board.all()) {
    if (!is_meant(*connection, wanted))
      continue;
    round->expect();
    const auto gate = connection->gate();
    if (wanted.only_waits)
      round->take(*connection, {0, true});
    else if (!gate)
      mark_while_down(self, round, connection, wanted.filter);
    else
      process::ask(
          self, gate, gate_patience, session::cancel_orders{wanted.filter, is_account_wide},
          [round, connection](const session::orders_marked& marked) { round->take(*connection, marked); },
          [&self, round, connection, filter = wanted.filter](const caf::error&) {
            mark_while_down(self, round, connection, filter);
          });
  }
  round->answered();
}

cluster::parcel parcel_of(const cancel_all_request& what) {
  return {cluster::parcel_schema::orders, cancel_request_kind, 1, consensus::bytes_of(what)};
}

cluster::parcel parcel_of(const held_orders& what) {
  return {cluster::parcel_schema::orders, held_orders_kind, 1, consensus::bytes_of(what)};
}

std::optional<cancel_all_request> cancel_request_in(const cluster::parcel& what) {
  const bool is_one =
      what.schema == cluster::parcel_schema::orders && what.kind == cancel_request_kind && what.version == 1;
  return is_one ? consensus::read_as<cancel_all_request>(what.bytes) : std::nullopt;
}

std::optional<held_orders> held_orders_in(const cluster::parcel& what) {
  const bool is_one =
      what.schema == cluster::parcel_schema::orders && what.kind == held_orders_kind && what.version == 1;
  return is_one ? consensus::read_as<held_orders>(what.bytes) : std::nullopt;
}

} // namespace cafnode::trading
