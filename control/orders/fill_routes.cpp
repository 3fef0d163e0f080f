#include "actors/orders/order_records.hpp"
#include "control/api_call.hpp"
#include "control/generated/orders.hpp"
#include "control/generated/queries.hpp"
#include "control/orders/order_json.hpp"
#include "control/pools/pool_orders.hpp"
#include "control/pools/pool_summary.hpp"
#include "control/request_reader.hpp"

#include <fmt/format.h>

#include <limits>
#include <optional>
#include <string_view>

namespace cafnode::control {

namespace {

/// The ledger "deribit/alpha#1f" is that of the connection alpha.
std::string_view connection_of(std::string_view ledger) {
  ledger = ledger.substr(0, ledger.find('#'));
  const auto slash = ledger.rfind('/');
  return slash == std::string_view::npos ? ledger : ledger.substr(slash + 1);
}

api::numbered_fill describe_numbered_fill(const orders::told_fill& one) {
  return {.base = describe_fill(one.what),
          .number = one.number,
          .connection = connection_of(one.ledger),
          .id = one.id,
          .label = one.label,
          .instrument = one.instrument,
          .side = one.side == venues::side::buy ? "buy" : "sell"};
}

} // namespace

/// Each fill once, by its number. A reader that was away goes on where it was, or learns that it was away for too long.
void get_fills(api_call& call) {
  constexpr std::uint64_t number_max = std::numeric_limits<std::int64_t>::max();
  constexpr std::uint64_t nowhere = number_max + 1;
  const auto after = read_count(call.request, api::get_fills::after, nowhere, 0, number_max);
  const auto limit = read_count(call.request, api::get_fills::limit, page_rows_default, 1, page_rows_max);
  if (!after || !limit)
    return call.fail(after ? limit.fault() : after.fault());
  if (!call.views.records)
    return call.fail(
        {503, "unavailable", "this node keeps no record of fills", "cafctl order show has those of an order"});
  const auto pooled = has_flag(call.request, api::get_fills::own) ? nullptr : pool_records(call.views);
  if (auto behind = pooled ? why_behind(*call.views.pools) : ""; !behind.empty())
    return call.fail({503, "unavailable", std::move(behind), "ask another node: the numbers are the same there"});
  const auto& records = pooled ? *pooled : *call.views.records;
  const bool goes_on = after.value() != nowhere;
  const auto fills = goes_on ? records.fills_after(after.value(), limit.value()) : records.latest_fills(limit.value());
  const auto [first, last] = records.fill_numbers();
  std::optional<std::uint64_t> own_last;
  if (pooled) // those of its own connections have numbers of their own
    own_last = call.views.records->latest_fills(1).empty() ? 0 : call.views.records->fill_numbers().second;
  // Where no record outlives the node, each of its lives begins to count anew.
  const bool counts_anew = !pooled && !records.is_durable();
  // A number that was never given comes from a life of which this node has no record.
  const bool missed = goes_on && after.value() > 0 && (after.value() + 1 < first || (after.value() > last && !pooled));
  const bool has_more = goes_on && fills.size() == limit.value() && fills.back().number < last;
  call.answer(api::to_json(
      api::fill_page{.fills = api::list_of(fills, describe_numbered_fill),
                     .first = first,
                     .last = last,
                     .own_last = own_last,
                     .numbered_since_ms = api::only_if(counts_anew, base::to_unix_ms(call.views.facts.started.wall)),
                     .missed = missed,
                     .next = has_more ? std::optional{std::to_string(fills.back().number)} : std::nullopt}));
}

} // namespace cafnode::control
