#include "gateway/shadow/order_response.hpp"

#include "actors/orders/instrument_table.hpp"

namespace cafnode::gateway::deribit_orders {

order_response response_to(const shadow_call& call, std::string pool, std::string keyed_id) {
  return {&call.context,       call.respond,           std::move(pool),        call.key->name,
          std::move(keyed_id), call.socket != nullptr, call.context.loop.now()};
}

bool has_caught_up(const order_view& view, const session::order_outcome& outcome) {
  const auto& report = outcome.order;
  const bool is_ended = orders::is_over(report.state) &&
                        venues::cancel_cause_of(report.cancel_reason) != venues::cancel_cause::connection_lost;
  return view.is_over() || (view.status == order_status::open &&
                            (outcome.outcome != session::outcome::done || (!is_ended && view.filled >= report.filled)));
}

void allow_only(params& in, std::string_view name, bool usual) {
  if (in.flag(name).value_or(usual) != usual)
    in.refuse(name, "caf-node does not carry out this parameter");
}

std::optional<numeric> read_amount(shadow_call& call, const std::string& instrument) {
  const auto amount = call.in.amount("amount");
  const auto contracts = call.in.amount("contracts");
  if (!contracts)
    return amount;
  const auto table = call.context.names.instruments(call.exchange());
  const auto* rules = table ? table->find(instrument) : nullptr;
  const auto contract = rules == nullptr ? numeric{} : rules->contract;
  const auto counted = product(*contracts, contract, base::rounding::toward_zero);
  if (contract.is_zero())
    call.in.fail("contracts", "cannot be counted, as this node does not know the instrument: give the amount");
  else if (counted != product(*contracts, contract, base::rounding::away_from_zero) || (amount && *amount != counted))
    call.in.fail("contracts", "does not fit the amount");
  return counted;
}

std::optional<venues::price_source> read_price_source(params& in) {
  using venues::price_source;
  if (const auto* given = in.take("trigger"); given != nullptr && given->text == "index_price")
    in.refuse("trigger", "caf-node triggers by mark_price or last_price");
  return in.word<price_source>("trigger", {{"mark_price", price_source::mark}, {"last_price", price_source::last}});
}

bool is_stale(const shadow_call& call) {
  const bool has_waited = call.socket && call.socket->is_request_stale();
  if (has_waited)
    call.respond(base::failure{deribit_error(session::refusal_of(refusal_reason::expired, stall_watch::refusal_text))});
  return has_waited;
}

} // namespace cafnode::gateway::deribit_orders
