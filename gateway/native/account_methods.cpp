#include "actors/risk/order_check.hpp"
#include "gateway/native/native_call.hpp"
#include "trading/strategy_service.hpp"

#include <fmt/format.h>

#include <array>

namespace cafnode::gateway {

// Balances, profit, margin and leverage.

namespace {

constexpr std::chrono::seconds summary_patience{4}; // for prices and margin that nobody has wanted before

std::optional<std::string> digits_of(const std::optional<numeric>& figure) {
  return figure ? std::optional{figure->to_string()} : std::nullopt;
}

void read_account(native_call& call, exchange_read::kind what) {
  const auto named = call.in.text("pool", text_kind::connection);
  const auto pool = call.is_faulty() ? std::nullopt : call.pool(named);
  if (!pool)
    return;
  call.context().market.read_private(
      *pool, {what}, {{}, call.key().name}, [respond = call.respond, what](const read_result& read) {
        if (read.reason != refusal_reason::none)
          return respond(base::failure{native_refusal(read.reason, read.text)});
        json_writer out;
        out.open_object().key(what == exchange_read::kind::positions ? "positions" : "balances").open_array();
        for (const auto& each : read.of_all_modes.empty() ? read.positions : read.of_all_modes)
          if (!each.size.is_zero())
            out.open_object()
                .field("instrument", each.instrument)
                .field("size", each.size.to_string())
                .field("average_price", each.average_price.to_string())
                .close_object();
        for (const auto& each : read.balances) {
          out.open_object().field("currency", each.currency).field("balance", each.balance.to_string());
          out.field("equity", each.equity.to_string()).field("available", each.available.to_string());
          out.field("initial_margin", digits_of(each.initial_margin));
          out.field("maintenance_margin", digits_of(each.maintenance_margin)).close_object();
        }
        respond(finished(out.close_array()));
      });
}

std::string read_currency(params& in) {
  return control::normalized(text_kind::instrument, in.text("currency", text_kind::word).value_or(""));
}

void get_summary(native_call& call) {
  const auto currency = read_currency(call.in);
  if (call.is_faulty())
    return;
  auto& context = call.context();
  if (!context.inputs.strategies->is_current())
    return call.refuse(refusal_reason::not_master, "this node is not in touch with the cluster's log: go to another");
  const auto latest = std::make_shared<std::shared_ptr<const account_views::written>>();
  const auto is_complete = [&context, latest, key = call.key(), currency, asked = context.loop.now()] {
    if (auto view = context.accounts.of(key, currency, *latest ? (*latest)->at : asked, context.loop.now()))
      *latest = std::move(view);
    return *latest && !(*latest)->is_loading;
  };
  context.waits.add(wait_table::next_tick, is_complete, context.loop.now() + summary_patience,
                    [latest, respond = call.respond](bool) {
                      if (*latest)
                        return respond((*latest)->text);
                      respond(base::failure{native_refusal(refusal_reason::too_many_requests,
                                                           "this key asks for too many currencies at once")});
                    });
}

void subscribe_account(native_call& call) {
  auto currency = read_currency(call.in);
  if (call.is_faulty())
    return;
  call.respond(std::string{"{}"});
  call.state->account = account_subscription{std::move(currency), call.context().loop.now()};
}

void set_account_leverage(native_call& call) {
  call.in.require({"instrument", "leverage"});
  const auto instrument = call.in.text("instrument", text_kind::instrument).value_or("");
  const auto leverage = call.in.amount("leverage").value_or(numeric{});
  const auto named = call.in.text("pool", text_kind::connection);
  const auto pool = call.is_faulty() ? std::nullopt : call.pool(named);
  if (!pool)
    return;
  if (!call.key().may_set_leverage)
    return call.refuse(refusal_reason::not_permitted,
                       fmt::format("the key {} was made without --may-set-leverage", call.key().name));
  if (const auto most = call.key().leverage_max; most && leverage > *most)
    return call.refuse(refusal_reason::not_permitted,
                       fmt::format("the key {} may set a leverage of {} at most", call.key().name, most->to_string()));
  if (call.key().is_exclusive && !call.context().inputs.strategies->is_current())
    return call.refuse(refusal_reason::not_master, "this node cannot tell whether this copy still holds the key");
  if (call.socket->is_request_stale()) // its client may have set another leverage elsewhere by now
    return call.refuse(refusal_reason::expired, stall_watch::refusal_text);
  const auto answer = [respond = call.respond, name = pool->name, instrument, leverage](const read_result& said) {
    if (said.reason == refusal_reason::none) {
      json_writer out;
      out.open_object().field("pool", name).field("instrument", instrument);
      return respond(finished(out.field("leverage", leverage.to_string())));
    }
    auto failed = session::refusal_of(said.reason, said.text);
    if (said.reason == refusal_reason::no_answer)
      failed.outcome = session::outcome::in_doubt;
    else if (said.reason == refusal_reason::exchange_refused)
      failed.sent = session::was_sent::yes;
    respond(base::failure{native_error(failed)});
  };
  call.context().market.set_leverage(
      call.key().name, *pool, instrument, leverage,
      call.context().telling_of_leverage(risk::key_scope(call.key().name), pool->name, instrument, leverage, answer));
}

constexpr std::array methods_of_accounts{
    native_method{"account.positions", method_access::key,
                  [](native_call& call) { read_account(call, exchange_read::kind::positions); }},
    native_method{"account.balances", method_access::key,
                  [](native_call& call) { read_account(call, exchange_read::kind::balances); }},
    native_method{"account.summary", method_access::key, get_summary, 20},
    native_method{"account.subscribe", method_access::key, subscribe_account, 20},
    native_method{"account.set_leverage", method_access::account_change, set_account_leverage, 20},
};

} // namespace

void push_account(client_socket& socket, account_subscription& wanted) {
  auto& context = socket.context();
  const auto now = context.loop.now();
  const auto& key = socket.key();
  if (now < wanted.due || !key || !socket.has_room() || !context.inputs.strategies->is_current())
    return;
  const auto view =
      context.accounts.of(*key, wanted.currency, std::max(wanted.after, now - account_views::pushed_every), now);
  if (!view)
    return;
  wanted.after = view->at;
  wanted.due = now + account_views::pushed_every;
  if (std::exchange(wanted.sent, view->text) == view->text)
    return;
  auto out = begin_notification("account");
  socket.send(std::move(out.raw(view->text).close_object()).take());
}

std::span<const native_method> account_methods() {
  return methods_of_accounts;
}

} // namespace cafnode::gateway
