#include "sim/dialects/deribit/local_exchange.hpp"

#include "sim/dialects/deribit/faults.hpp"
#include "sim/dialects/deribit/instruments.hpp"
#include "sim/dialects/deribit/make_exchange.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::sim {

namespace {

/// ccapi's users send `/public/test`; the exchange takes it.
std::string_view without_slash(std::string_view method) {
  return method.starts_with('/') ? method.substr(1) : method;
}

refusal_words words_of(const refusal& why) {
  auto said = error_of(why);
  return {said.code, std::move(said.message)};
}

} // namespace

local_exchange::local_exchange(exchange_options options, audit_sink& audit, base::moment start)
    : audit_{audit, words_of},
      engine_{options, deribit_rules(start, options), *this, audit_},
      writer_{options, engine_.instruments()},
      market_feeds_{options, engine_.instruments(), writer_},
      user_feeds_{options, engine_.instruments(), engine_.accounts(), writer_},
      rooms_{engine_.options(), engine_.instruments(), engine_.orders(), engine_.accounts(),
             engine_.matcher(), engine_.entry(),       writer_},
      now_{start} {
  for (const auto& group : {instrument_methods(), trade_methods(), order_methods(), cancel_methods(), query_methods(),
                            account_methods(), history_methods()})
    for (const auto& each : group)
      methods_.emplace(std::string{each.name}, &each);
  step(start);
}

bool local_exchange::knows(std::string_view method) const {
  return methods_.contains(without_slash(method));
}

rpc_answer local_exchange::call(const caller& who, std::string_view method, const boost::json::object& given,
                                base::moment now) {
  now_ = now;
  const auto found = methods_.find(without_slash(method));
  if (found == methods_.end())
    return failed(fault(-32601, "Method not found"));
  const auto& what = *found->second;
  const auto late = late_methods_.find(what.name);
  if (late != late_methods_.end() && late_.size() < late_max) {
    late_.push_back({now.steady + late->second, who, &what, given});
    return failed(fault(answer_withheld, "executed later"));
  }
  return run(who, what, given, now);
}

rpc_answer local_exchange::run(const caller& who, const method_entry& what, const boost::json::object& given,
                               base::moment now) {
  if (auto why = barrier(who, what); why.code != 0)
    return failed(std::move(why));
  params in{given};
  request asked{who, in, now};
  engine_.matcher().serve(who.connection);
  auto answer = what.run(rooms_, asked);
  engine_.matcher().serve(std::nullopt);
  user_feeds_.end_step(out_);
  return answer;
}

rpc_error local_exchange::barrier(const caller& who, const method_entry& what) {
  if (maintenance_)
    return fault(11051, "system_maintenance");
  if (!what.name.starts_with("private/"))
    return {};
  if (who.account.empty())
    return {13009, "unauthorized", boost::json::object{{"reason", "invalid_token"}}};
  if (engine_.accounts().of(who.account) == nullptr)
    return fault(13028, "temporarily_unavailable");
  return settling_ && what.matches ? fault(10041, "settlement_in_progress") : rpc_error{};
}

void local_exchange::step(base::moment now) {
  now_ = now;
  run_late(now);
  if (maintenance_ || settling_)
    return;
  engine_.step(now);
  user_feeds_.end_step(out_);
}

void local_exchange::run_late(base::moment now) {
  std::deque<late_call> due;
  for (auto& each : std::exchange(late_, {}))
    (each.due <= now.steady ? due : late_).push_back(std::move(each));
  for (const auto& each : due)
    static_cast<void>(run(each.who, *each.what, each.given, now));
}

std::vector<notification> local_exchange::take_notifications() {
  user_feeds_.end_step(out_);
  user_feeds_.take(now_, out_);
  market_feeds_.take(now_, out_);
  return std::exchange(out_, {});
}

bool local_exchange::channel_exists(std::string_view name, bool& needs_account) const {
  const auto parsed = parse_channel(name, rooms_.floor);
  needs_account = parsed.has_value() && parsed->needs_account();
  return parsed.has_value();
}

void local_exchange::subscribed(std::string_view name) {
  const auto parsed = parse_channel(name, rooms_.floor);
  if (!parsed)
    return;
  if (parsed->is_user())
    user_feeds_.subscribed(std::string{name}, *parsed);
  else
    market_feeds_.subscribed(std::string{name}, *parsed);
}

void local_exchange::unsubscribed(std::string_view name) {
  user_feeds_.unsubscribed(std::string{name});
  market_feeds_.unsubscribed(std::string{name});
}

std::string local_exchange::snapshot(std::string_view name, base::moment now) {
  const auto parsed = parse_channel(name, rooms_.floor);
  return parsed ? market_feeds_.snapshot(std::string{name}, *parsed, now) : std::string{};
}

std::size_t local_exchange::cancel_owned_by(std::uint64_t connection, cancel_reason reason, base::moment now) {
  now_ = now;
  const auto owned = engine_.orders().live_of_connection(connection);
  for (order* each : owned)
    engine_.cancel_for(*each, reason, now);
  user_feeds_.end_step(out_);
  return owned.size();
}

std::vector<order_report> local_exchange::open_orders() {
  return engine_.open_orders();
}

std::vector<order_report> local_exchange::open_orders_by_label(const std::string& label) {
  auto all = open_orders();
  std::erase_if(all, [&](const order_report& each) { return each.label != label; });
  return all;
}

std::vector<label_report> local_exchange::labels_used_twice() {
  return engine_.labels_used_twice();
}

std::map<std::uint64_t, std::size_t> local_exchange::open_orders_by_connection() {
  std::map<std::uint64_t, std::size_t> counts;
  for (const auto& each : open_orders())
    ++counts[each.connection];
  return counts;
}

bool local_exchange::fill_order(const std::string& order_id, numeric amount, base::moment now) {
  now_ = now;
  if (!engine_.fill_order(order_id, amount, now))
    return false;
  user_feeds_.end_step(out_);
  return true;
}

bool local_exchange::cancel_order(const std::string& order_id, std::string_view reason, base::moment now) {
  now_ = now;
  if (!engine_.cancel_order(order_id, reason, now))
    return false;
  user_feeds_.end_step(out_);
  return true;
}

std::vector<std::string> local_exchange::fill_partly(std::size_t count, numeric amount, base::moment now) {
  now_ = now;
  is_each_trade_a_step_ = true; // they stand for as many takers, so each has its own messages
  auto trade_ids = engine_.fill_partly(count, amount, now);
  is_each_trade_a_step_ = false;
  return trade_ids;
}

void local_exchange::on_user_trade(const user_trade& made) {
  user_feeds_.on_user_trade(made);
  if (is_each_trade_a_step_)
    user_feeds_.end_step(out_);
}

void local_exchange::on_listed(listing& added, base::moment now) {
  user_feeds_.on_listed(added);
  market_feeds_.on_listed(added);
  market_feeds_.announce_state(added, now, out_);
}

void local_exchange::on_delivered(const listing& expired, base::moment now) {
  market_feeds_.announce_state(expired, now, out_);
}

bool local_exchange::move_price(const price_move& move, base::moment now) {
  now_ = now;
  const bool is_known = engine_.move_price(move, now);
  user_feeds_.end_step(out_);
  return is_known;
}

void local_exchange::pay_funding(std::string_view account, base::moment now) {
  ledger& money = engine_.accounts();
  for (const auto& [name, owner] : money.all())
    for (const auto& [on, held] : owner.positions) {
      const listing& at = engine_.instruments().at(on);
      if (held.size.is_zero() || at.what.period != "perpetual" || (!account.empty() && account != name))
        continue;
      const auto paid = money.pay_funding(*money.of(name), on, held.size, at.mark, now);
      audit_.on_funding(name, held.size, paid.amount, at.what);
    }
}

void local_exchange::set_maintenance(bool on, base::moment now) {
  now_ = now;
  if (std::exchange(maintenance_, on) != on)
    market_feeds_.announce("platform_state", boost::json::object{{"maintenance", on}}, out_);
}

void local_exchange::liquidate(std::string_view account, base::moment now, std::int64_t percent,
                               std::string_view state) {
  now_ = now;
  ledger& money = engine_.accounts();
  for (const auto& [name, owner] : money.all())
    for (const auto& [on, held] : owner.positions) {
      if (held.size.is_zero() || (!account.empty() && account != name))
        continue;
      const listing& at = engine_.instruments().at(on);
      if (state.empty()) {
        audit_.on_liquidation(engine_.matcher().liquidate(name, on, now, percent), at.what);
        continue;
      }
      const bool is_buy = held.size < numeric{};
      const auto amount = part_of(held.size, percent, at.what);
      const auto price = floor_to(at.mark, at.what.tick);
      const auto booked = money.book(*money.of(name), on, is_buy ? side::buy : side::sell, amount, price, false);
      out_.push_back(
          {"user.liquidation", name,
           fmt::format(R"({{"state":"{}","user_id":{},"instrument_name":"{}","direction":"{}","amount":{},)"
                       R"("price":{},"currency":"{}","commission":{},"timestamp":{}}})",
                       state, owner.user_id, at.what.name, is_buy ? "buy" : "sell", amount.to_string(),
                       price.to_string(), at.what.settlement, booked.fee.to_string(), base::to_unix_ms(now.wall))});
    }
  user_feeds_.end_step(out_);
}

void local_exchange::book_for_positions(std::string_view account, const std::string& word, numeric amount,
                                        base::moment now) {
  engine_.accounts().book_for_positions(account, word, amount, now);
}

void local_exchange::execute_late(const std::string& method, std::chrono::milliseconds by) {
  const auto name = without_slash(method);
  if (by.count() <= 0)
    late_methods_.erase(std::string{name});
  else if (methods_.contains(name))
    late_methods_[std::string{name}] = by;
}

std::unique_ptr<exchange> make_exchange(exchange_options options, audit_sink& audit, base::moment start) {
  return std::make_unique<local_exchange>(std::move(options), audit, start);
}

inspection& inspect(exchange& made) {
  auto* const inside = dynamic_cast<inspection*>(&made);
  CAFNODE_INVARIANT(inside != nullptr, "an exchange of another make was to be inspected");
  return *inside;
}

} // namespace cafnode::sim
