#include "gateway/account_reads.hpp"

#include "actors/risk/account_board.hpp"
#include "control/generated/accounts.hpp"
#include "control/generated/requests.hpp"

namespace cafnode::gateway {

namespace {

constexpr const char* accounts_caller = "#accounts";

void read_report(gateway_context& context, const std::string& account, const trading_pool& pool) {
  const auto report = std::make_shared<risk::account_report>();
  const auto unanswered = std::make_shared<int>(2);
  for (const auto what : {exchange_read::kind::positions, exchange_read::kind::balances})
    context.market.read_private(
        pool, {what}, {{}, accounts_caller},
        [board = context.risk, clock = context.loop.clock, account, what, report, unanswered](const read_result& read) {
          if (read.reason != venues::refusal_reason::none) {
            report->trouble = read.text.empty() ? std::string{to_string(read.reason)} : read.text;
          } else if (what == exchange_read::kind::positions) {
            report->positions = read.positions;
            std::erase_if(report->positions, [](const auto& each) { return each.size.is_zero(); });
          } else {
            report->balances = read.balances;
            report->total = read.total;
          }
          report->at_ms = base::to_unix_ms(board->accounts().dated(clock->now()).wall);
          if (--*unanswered == 0)
            board->accounts().set_report(account, *report);
        });
}

void read_positions(gateway_context& context, const std::string& account, const trading_pool& pool) {
  context.market.read_private(pool, {.what = exchange_read::kind::positions, .is_urgent = true}, {{}, "#guard"},
                              [board = context.risk, account, asked_at = context.loop.now()](const read_result& read) {
                                if (read.reason == venues::refusal_reason::none) // else the guard asks again
                                  board->accounts().set_positions(account, read.positions, asked_at, read.of_all_modes);
                              });
}

control::api_fault leverage_fault(const read_result& said) {
  using reason = venues::refusal_reason;
  switch (said.reason) {
  case reason::no_answer:
    return {504, "timed_out", said.text, "it may have been set: asking again is safe"};
  case reason::not_live:
  case reason::over_budget:
  case reason::too_many_requests:
    return {503, "unavailable", said.text, {}};
  case reason::unknown_instrument:
    return {404, "not_found", said.text, "`cafctl instrument ls` shows the names"};
  default:
    return {409, "conflict", said.text, {}};
  }
}

} // namespace

void read_accounts(gateway_context& context) {
  auto& accounts = context.risk->accounts();
  for (const auto& each : accounts.take_due(context.loop.now())) {
    const auto pool = context.names.login_of(each.account);
    if (!pool)
      accounts.set_report(each.account, {.trouble = "this node's configuration has no login for it"});
    else if (each.is_hurried)
      read_positions(context, each.account, *pool);
    else if (!each.since_ms)
      read_report(context, each.account, *pool);
    else if (!each.delivered_in.empty())
      context.market.read_deliveries(accounts_caller, *pool, each.delivered_in, *each.since_ms,
                                     [board = context.risk, account = each.account](const auto& list) {
                                       if (list) // else it is asked for again
                                         for (const auto& delivered : list.value())
                                           board->accounts().add_delivery(account, delivered);
                                     });
    else
      context.market.read_funding(accounts_caller, *pool, *each.since_ms,
                                  [board = context.risk, account = each.account](const auto& page) {
                                    if (page) // else the next reading covers this time too
                                      board->accounts().add_funding(account, page.value());
                                  });
  }
}

void answer_leverage(gateway_context& context, const net::http_request& request,
                     const std::shared_ptr<net::http_reply>& reply) {
  control::api::leverage_request fields{request.body};
  const auto name = fields.pool.text(control::text_kind::connection);
  const auto instrument = fields.instrument.text(control::text_kind::instrument);
  const auto leverage = fields.leverage.amount();
  if (const auto fault = fields.finish())
    return reply->send(control::to_response(*fault));
  const auto pool = context.names.find_pool({}, name);
  if (!pool)
    return reply->send(control::to_response({404, "not_found", pool.fault(), {}}));
  context.market.set_leverage(
      "#operator", pool.value(), instrument, leverage,
      context.telling_of_leverage(risk::pool_scope(name), name, instrument, leverage,
                                  [reply, name, instrument, leverage](const read_result& said) {
                                    if (said.reason != venues::refusal_reason::none)
                                      return reply->send(control::to_response(leverage_fault(said)));
                                    const control::api::leverage result{
                                        .pool = name, .instrument = instrument, .leverage = leverage};
                                    reply->send({200, "application/json", to_json(result)});
                                  }));
}

} // namespace cafnode::gateway
