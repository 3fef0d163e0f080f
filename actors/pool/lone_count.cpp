#include "actors/pool/lone_count.hpp"

#include "actors/risk/trading_state.hpp"
#include "actors/session/witness_book.hpp"
#include "runtime/base/points.hpp"

namespace cafnode::pool {

namespace {

using heard_order = session::witness_book::heard_order;

/// The log's last entry can be a lease older than the end of that lease, and lacks the fills of a commit before it.
constexpr std::int64_t unlogged_before_cut_ms = node_lease.count() + 1'000;
/// Each node has one such turn after the other, and sends only in its first half.
constexpr std::int64_t turn_ms = 1'000;

bool has_turn(const pool_tables& tables, const std::string& node, std::int64_t now_ms) {
  const auto place = std::distance(tables.nodes.begin(), tables.nodes.find(node));
  return now_ms % turn_ms < turn_ms / 2 &&
         now_ms / turn_ms % std::max<std::int64_t>(1, std::ssize(tables.nodes)) == place;
}

/// Empty: the label has the mark of no key, or of several.
std::string key_of(const orders::label_shape& labels, const risk::rule_book& rules, const std::string& label) {
  const auto has_marked = [&](const auto& key) { return labels.is_of_key(label, key.first); };
  return std::ranges::count_if(rules.keys(), has_marked) == 1 ? std::ranges::find_if(rules.keys(), has_marked)->first
                                                              : std::string{};
}

/// When a node that has a master has placed or edited this order; 0: none has since the cut.
std::int64_t traded_by_others_ms(const orders::ledger& book, const std::string& label, const heard_order& heard,
                                 std::int64_t cut_ms) {
  if (orders::is_closing_label(label) || CAFNODE_MUTANT(lone_node_ignores_others))
    return 0;
  const auto order = book.peek(book.number_of(label));
  const auto has_label = [&label](const orders::attempt& attempt) { return attempt.report.label == label; };
  if (!order || std::ranges::none_of(order->attempts, has_label))
    return heard.first_ms > cut_ms && !book.has_forgotten(label) ? heard.first_ms : 0;
  const auto& report = heard.report;
  const bool is_edited = report && report->state == venues::order_state::open && !order->asked.trigger &&
                         order->asked.kind == venues::order_kind::limit && report->price != order->price;
  return is_edited && report->updated_ms > cut_ms ? report->updated_ms : 0;
}

void add_fills(lone_count& count, const pool_state& state, const std::string& connection, const std::string& label,
               const heard_order& heard) {
  const auto& book = state.ledger(connection)->book();
  const auto order = book.peek(book.number_of(label));
  if (heard.fills.empty() || (!order && book.has_forgotten(label)))
    return;
  const auto& pool = state.tables().connections.at(connection).pool;
  const auto key = order ? order->origin.key : key_of(book.labels(), state.tables().rules, label);
  for (const auto& trade : heard.fills) {
    if (order && std::ranges::contains(order->fills, trade.trade_id, &orders::fill::trade_id))
      continue;
    orders::told_fill fill;
    fill.instrument = trade.instrument;
    fill.side = trade.side;
    fill.what = {trade.trade_id, trade.order_id,     1,           trade.price, trade.amount,
                 trade.fee,      trade.fee_currency, trade.at_ms, trade.maker, trade.is_fee_in_base};
    count.positions.add_fill(connection, key, fill.instrument, fill.what.position_change(fill.side));
    risk::book_fill(count.profits[pool], count.positions, pool, key, fill);
  }
}

} // namespace

lone_count count_alone(const pool_picture& picture, const std::string& node, std::int64_t cut_ms, std::int64_t now_ms) {
  const auto& tables = picture.tables();
  lone_count count{picture.state.records()->positions()};
  for (const auto& [name, row] : tables.pools)
    count.profits[name] = row.profits;
  for (const auto& [account, witness] : picture.witnesses)
    count.accounts[account] = {.has_heard_all = witness->has_heard_all_since(cut_ms - unlogged_before_cut_ms),
                               .has_turn = has_turn(tables, node, now_ms),
                               .turn_age = std::chrono::milliseconds{now_ms % turn_ms}};
  for (const auto& [connection, row] : tables.connections) {
    const auto& account = tables.spec_of(row).account;
    const auto* witness = row_of(picture.witnesses, account);
    if (witness == nullptr)
      continue;
    const auto& book = picture.state.ledger(connection)->book();
    auto& view = count.accounts.at(account);
    (*witness)->for_each([&](const std::string& label, const heard_order& heard) {
      if (!book.labels().read(label))
        return;
      const auto others_ms = traded_by_others_ms(book, label, heard, cut_ms);
      view.others_traded_ms = std::max(view.others_traded_ms, others_ms);
      add_fills(count, picture.state, connection, label, heard);
      if (others_ms != 0 && !heard.fills.empty())
        view.traded_by_others.insert(heard.fills.front().instrument);
    });
  }
  return count;
}

} // namespace cafnode::pool
