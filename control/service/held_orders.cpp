#include "control/service/held_orders.hpp"

#include "actors/orders/kept_ledger.hpp"
#include "actors/pool/pool_inputs.hpp"
#include "actors/session/cancel_while_down.hpp"
#include "runtime/consensus/log/bytes.hpp"
#include "runtime/process/ask.hpp"

#include <algorithm>

namespace cafnode::control {

template<class Archive>
void fields(Archive& all, cancel_all_request& of) {
  all(of.pool, of.connection, of.filter, of.only_waits);
}

template<class Archive>
void fields(Archive& all, held_connection& of) {
  all(of.name, of.is_pooled, of.is_durable, of.matched, of.left, of.named);
}

template<class Archive>
void fields(Archive& all, held_orders& of) {
  all(of.connections, of.has_named_connection);
}

namespace {

constexpr std::uint16_t cancel_request_kind = 1;
constexpr std::uint16_t held_orders_kind = 2;
/// A gate that is stuck, or whose disk is, must not hold up the answer for the others.
constexpr std::chrono::seconds gate_patience{2};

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
    if (const auto ledger = connection.orders())
      ledger->read([&](const orders::ledger& book) { count_left(row, book, wanted_.filter, !marked.is_durable); });
    row.named.resize(std::min(row.named.size(), cancel_all_report::named_max - named_));
    named_ += row.named.size();
    held_.has_named_connection |= row.name == wanted_.connection;
    if (row.is_pooled || row.matched != 0 || row.left != 0)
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

/// Writes the cancels for the next gate. They are not known to be durable: whoever asks again finds that gate.
session::orders_marked mark_while_down(const session::connection_record& connection,
                                       const orders::order_filter& filter) {
  std::vector<std::string> labels;
  if (const auto ledger = connection.orders())
    ledger->read([&](const orders::ledger& book) {
      for (const auto& [number, one] : book.live())
        if (filter.matches(one) && (one.is_wanted || orders::may_live(one)))
          labels.push_back(one.latest().report.label);
    });
  for (const auto& each : labels)
    session::cancel_while_down(connection, each, [] {});
  return {labels.size(), labels.empty()};
}

} // namespace

bool is_of_pool(const session::connection_record& connection) {
  return connection.view().path.starts_with(pool::sessions_path);
}

void count_left(held_connection& row, const orders::ledger& book, const orders::order_filter& filter,
                bool also_wanted) {
  for (const auto& [number, one] : book.live()) {
    if (!filter.matches(one) || (one.is_wanted ? !also_wanted : !orders::may_live(one)))
      continue;
    if (++row.left <= cancel_all_report::named_max)
      row.named.push_back(one.id.empty() ? one.latest().report.label : one.id);
  }
}

void cancel_held_orders(process::process_base& self, const session::board& board, const cancel_all_request& wanted,
                        std::function<void(const held_orders&)> done) {
  const auto round = std::make_shared<gate_round>(wanted, std::move(done));
  const bool is_account_wide = wanted.pool.empty() && wanted.connection.empty() && !wanted.filter.side;
  for (const auto& connection : board.all()) {
    if (!is_meant(*connection, wanted))
      continue;
    round->expect();
    const auto gate = connection->gate();
    if (wanted.only_waits || !gate) {
      round->take(*connection,
                  wanted.only_waits ? session::orders_marked{0, true} : mark_while_down(*connection, wanted.filter));
      continue;
    }
    process::ask(
        self, gate, gate_patience, session::cancel_orders{wanted.filter, is_account_wide},
        [round, connection](const session::orders_marked& marked) { round->take(*connection, marked); },
        [round, connection, filter = wanted.filter](const caf::error&) {
          round->take(*connection, mark_while_down(*connection, filter));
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

} // namespace cafnode::control
