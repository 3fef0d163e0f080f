#include "sim/dialects/deribit/faults.hpp"
#include "sim/dialects/deribit/instruments.hpp"
#include "sim/dialects/deribit/methods.hpp"

#include <array>
#include <limits>

namespace cafnode::sim {

namespace json = boost::json;

namespace {

/// One page of a history, whose rows are offered newest first. The continuation is the key of the last row given.
class history_page {
public:
  history_page(trading_rooms& rooms, request& asked, bool needs_instrument)
      : rooms_{rooms},
        currency_{currency_of(asked.in, needs_instrument ? "any" : "")},
        only_{needs_instrument || asked.in.has("instrument_name") ? instrument_of(rooms, asked.in) : nullptr},
        count_{static_cast<std::size_t>(asked.in.whole("count", 20, 1, 1'000))},
        behind_{asked.in.text_or("continuation", "")},
        seen_until_{asked.now.steady - rooms.orders.query_lag()} {}

  /// Call `add` if so.
  [[nodiscard]] bool wants(std::uint64_t key, std::size_t on, base::time_point at) {
    if (!behind_.empty()) {
      if (behind_ == std::to_string(key))
        behind_.clear();
      return false;
    }
    if (at > seen_until_ || !listed_under(rooms_.floor.at(on).what, currency_) ||
        (only_ != nullptr && only_->number != on))
      return false;
    has_more_ = rows_.size() == count_;
    if (!has_more_)
      last_ = key;
    return !has_more_;
  }

  void add(json::object row) { rows_.push_back(std::move(row)); }

  /// `end` is the continuation of the last page.
  [[nodiscard]] rpc_answer finish(std::string_view name, const json::value& end) {
    json::object made;
    made[name] = std::move(rows_);
    made["continuation"] = has_more_ ? json::value(std::to_string(last_)) : end;
    return answered(std::move(made));
  }

private:
  trading_rooms& rooms_;
  std::string currency_;
  const listing* only_;
  std::size_t count_;
  std::string behind_;
  base::time_point seen_until_;
  json::array rows_;
  std::uint64_t last_ = 0;
  bool has_more_ = false;
};

json::object trigger_entry(encoder& writer, const order& stop) {
  const auto shown = writer.order_object(stop, 0);
  json::object entry{{"trigger_order_id", stop.id},
                     {"order_type", has_limit(stop.type) ? "limit" : "market"},
                     {"request", stop.state == order_state::cancelled ? "cancel" : "trigger:order"},
                     {"timestamp", stop.updated_ms}};
  entry["order_id"] = stop.fired_id.empty() ? json::value(nullptr) : json::value(stop.fired_id);
  for (const auto* name : {"amount", "direction", "instrument_name", "last_update_timestamp", "order_state",
                           "post_only", "price", "reduce_only", "trigger", "trigger_price"})
    entry[name] = shown.at(name);
  if (!stop.label.empty())
    entry["label"] = stop.label;
  return entry;
}

rpc_answer trigger_history(trading_rooms& rooms, request& asked) {
  history_page rows{rooms, asked, false};
  if (asked.in.failed())
    return failed(asked.in.why());
  const auto& closed = rooms.orders.closed(asked.who.account);
  for (auto each = closed.rbegin(); each != closed.rend(); ++each)
    if (const order& one = **each; is_trigger(one.type) && rows.wants(one.key, one.on, one.closed_at))
      rows.add(trigger_entry(rooms.writer, one));
  return rows.finish("entries", nullptr);
}

/// A settlement here books funding alone: profit is booked with the fill that realises it.
template<bool ByInstrument>
rpc_answer settlement_history(trading_rooms& rooms, request& asked) {
  history_page rows{rooms, asked, ByInstrument};
  const auto type = asked.in.choice("type", {"settlement", "delivery", "bankruptcy"}, "settlement");
  const auto until_ms =
      asked.in.maybe_whole("search_start_timestamp").value_or(std::numeric_limits<std::int64_t>::max());
  if (asked.in.failed())
    return failed(asked.in.why());
  const auto& paid = rooms.money.funding_of(asked.who.account);
  for (auto each = paid.rbegin(); each != paid.rend() && type == "settlement"; ++each)
    if (each->word.empty() && each->at_ms() <= until_ms && rows.wants(each->id, each->on, each->at.steady))
      rows.add({{"type", type},
                {"timestamp", each->at_ms()},
                {"instrument_name", rooms.floor.at(each->on).what.name},
                {"position", rooms.writer.number(each->size)},
                {"mark_price", rooms.writer.number(each->mark)},
                {"index_price", rooms.writer.number(each->mark)},
                {"funding", rooms.writer.number(each->amount)},
                {"profit_loss", rooms.writer.number(each->amount)},
                {"session_profit_loss", rooms.writer.number(each->amount)}});
  const auto& delivered = rooms.money.deliveries();
  for (auto each = delivered.rbegin(); each != delivered.rend() && type == "delivery"; ++each)
    if (const auto at_ms = base::to_unix_ms(each->at.wall);
        each->account == asked.who.account && at_ms <= until_ms && rows.wants(each->id, each->on, each->at.steady))
      rows.add({{"type", type},
                {"timestamp", at_ms},
                {"instrument_name", rooms.floor.at(each->on).what.name},
                {"position", rooms.writer.number(each->size)},
                {"mark_price", rooms.writer.number(each->price)},
                {"index_price", rooms.writer.number(rooms.floor.at(each->on).index)},
                {"profit_loss", rooms.writer.number(each->profit)},
                {"session_profit_loss", rooms.writer.number(each->profit)}});
  return rows.finish("settlements", "none");
}

/// It has funding and what the fault `book` has added, but no trades.
rpc_answer transaction_log(trading_rooms& rooms, request& asked) {
  history_page rows{rooms, asked, false};
  const auto from_ms = asked.in.maybe_whole("start_timestamp").value_or(0);
  const auto until_ms = asked.in.maybe_whole("end_timestamp").value_or(std::numeric_limits<std::int64_t>::max());
  if (asked.in.failed())
    return failed(asked.in.why());
  const auto& paid = rooms.money.funding_of(asked.who.account);
  for (auto each = paid.rbegin(); each != paid.rend(); ++each)
    if (each->at_ms() >= from_ms && each->at_ms() <= until_ms && rows.wants(each->id, each->on, each->at.steady))
      rows.add({{"id", each->id},
                {"type", each->word.empty() ? "settlement" : each->word.c_str()},
                {"timestamp", each->at_ms()},
                {"instrument_name", rooms.floor.at(each->on).what.name},
                {"currency", rooms.floor.at(each->on).what.settlement},
                {"position", rooms.writer.number(each->size)},
                {"change", rooms.writer.number(each->amount)},
                {"balance", rooms.writer.number(each->balance)}});
  return rows.finish("logs", nullptr);
}

constexpr auto history_entries = std::to_array<method_entry>({
    {"private/get_trigger_order_history", trigger_history},
    {"private/get_transaction_log", transaction_log},
    {"private/get_settlement_history_by_currency", settlement_history<false>},
    {"private/get_settlement_history_by_instrument", settlement_history<true>},
});

} // namespace

std::span<const method_entry> history_methods() {
  return history_entries;
}

} // namespace cafnode::sim
