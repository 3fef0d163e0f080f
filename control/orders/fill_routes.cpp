#include "actors/orders/order_records.hpp"
#include "actors/pool/state/pool_state.hpp"
#include "control/api_call.hpp"
#include "control/generated/orders.hpp"
#include "control/generated/queries.hpp"
#include "control/history/history_routes.hpp"
#include "control/orders/order_json.hpp"
#include "control/pools/pool_orders.hpp"
#include "control/pools/pool_summary.hpp"
#include "control/request_reader.hpp"
#include "history/service.hpp"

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

api::numbered_fill describe_stored_fill(const history::fill_row& fill) {
  const auto number_of = [](const std::string& digits) {
    const auto read = base::numeric::parse(digits);
    return read ? read.value() : base::numeric{};
  };
  return describe_numbered_fill(
      {.number = static_cast<std::uint64_t>(fill.number),
       .ledger = fill.connection,
       .id = fill.key.empty() || fill.id.empty() ? fill.id : orders::keyed_id(fill.id, fill.key),
       .label = fill.exchange_label,
       .instrument = fill.instrument,
       .side = fill.side == "buy" ? venues::side::buy : venues::side::sell,
       .what = {.trade_id = fill.trade_id,
                .order_id = fill.exchange_order_id,
                .price = number_of(fill.price),
                .amount = number_of(fill.amount),
                .fee = number_of(fill.fee),
                .fee_currency = fill.fee_currency,
                .at_ms = fill.at_ms,
                .maker = fill.maker}});
}

/// A page of the fills in memory, with what an older page of the history shares with it.
struct fill_listing {
  std::vector<orders::told_fill> fills;
  std::uint64_t first = 0;
  std::uint64_t last = 0;
  std::optional<std::uint64_t> own_last{};
  bool is_missed = false;
  std::uint64_t next = 0;
};

std::string fill_page_json(const fill_listing& listing, api::list<api::numbered_fill> fills) {
  return api::to_json(api::fill_page{.fills = std::move(fills),
                                     .first = listing.first,
                                     .last = listing.last,
                                     .own_last = listing.own_last,
                                     .numbered_since_ms = std::nullopt,
                                     .missed = listing.is_missed,
                                     .next = api::only_if(listing.next != 0, std::to_string(listing.next))});
}

/// `page` has the fills that the memory has forgotten. If the history has none of them, those in memory are next.
std::string older_fills_json(fill_listing listing, const history::page_result& page) {
  if (!page || page.value().fills.empty()) {
    listing.is_missed = !page || !page.value().gaps.empty();
    return fill_page_json(listing, api::list_of(listing.fills, describe_numbered_fill));
  }
  const auto& fills = page.value().fills;
  listing.is_missed = !page.value().gaps.empty();
  listing.next = static_cast<std::uint64_t>(fills.back().number);
  return fill_page_json(listing, api::list_of(fills, describe_stored_fill));
}

void answer_with_older_fills(const api_call& call, fill_listing listing, const history::query& wanted) {
  const auto answer = [reply = call.reply, listing = std::move(listing)](const history::page_result& page) {
    reply->send({200, "application/json", older_fills_json(listing, page)});
  };
  if (!call.views.history->read(wanted, answer))
    call.fail(history_busy());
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
  fill_listing listing{goes_on ? records.fills_after(after.value(), limit.value())
                               : records.latest_fills(limit.value())};
  const auto [first, last] = records.fill_numbers();
  const auto summary = call.views.history ? call.views.history->summarized() : nullptr;
  const auto first_stored = !summary ? 0 : pooled ? summary->first_pool_fill : summary->first_own_fill;
  listing.first = first_stored != 0 ? std::min(first, static_cast<std::uint64_t>(first_stored)) : first;
  listing.last = last;
  if (pooled) // those of its own connections have numbers of their own
    listing.own_last = call.views.records->latest_fills(1).empty() ? 0 : call.views.records->fill_numbers().second;
  // A number that was never given comes from a life of which this node has no record.
  listing.is_missed = goes_on && after.value() > 0 && (after.value() + 1 < first || (after.value() > last && !pooled));
  if (goes_on && listing.fills.size() == limit.value() && listing.fills.back().number < last)
    listing.next = listing.fills.back().number;
  // Numbers also jump at a restart. Only a memory that is as full as a checkpoint can have forgotten a fill.
  if (goes_on && summary && after.value() + 1 < first && records.fill_count() >= pool::pool_state::fills_kept)
    return answer_with_older_fills(call, std::move(listing),
                                   {.source = std::string{pooled ? history::pools_source : history::own_source},
                                    .first_number = static_cast<std::int64_t>(after.value() + 1),
                                    .last_number = static_cast<std::int64_t>(first - 1),
                                    .limit = limit.value()});
  call.answer(fill_page_json(listing, api::list_of(listing.fills, describe_numbered_fill)));
}

} // namespace cafnode::control
