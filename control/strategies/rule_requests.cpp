#include "control/strategies/rule_requests.hpp"

#include "control/generated/requests.hpp"

#include <fmt/format.h>

namespace cafnode::control {

namespace {

constexpr std::size_t key_name_max = 24;
constexpr std::size_t key_pools_max = 32;
constexpr std::size_t halt_reason_max = 200;
constexpr std::int64_t position_max = 1'000'000'000'000'000'000;
constexpr std::uint64_t rate_max = 1'000'000;
constexpr std::string_view zero_limit = "is 0: to allow nothing, halt; to lift the limit, write off";

template<class Value>
reading<Value> checked_value(api::request_body& fields, Value value) {
  if (auto fault = fields.finish())
    return base::failure{std::move(*fault)};
  return value;
}

template<class Body>
std::string read_scope(Body& fields) {
  std::vector<std::string> scopes;
  if (fields.key.is_given())
    scopes.push_back(risk::key_scope(fields.key.text(text_kind::connection)));
  if (fields.pool.is_given())
    scopes.push_back(risk::pool_scope(fields.pool.text(text_kind::connection)));
  if constexpr (!std::same_as<Body, api::set_limits_request>)
    if (fields.all.flag())
      scopes.emplace_back(risk::all_scope);
  return scopes.size() == 1 ? scopes.front() : std::string{};
}

std::string shortened(const std::string& reason) {
  if (reason.size() <= halt_reason_max)
    return reason;
  auto end = halt_reason_max;
  while (end > 0 && (static_cast<unsigned char>(reason[end]) & 0xc0U) == 0x80U) // inside a character
    --end;
  return reason.substr(0, end) + "...";
}

std::optional<base::numeric> read_limit(api::or_off<api::decimal_field>& field) {
  if (!field.is_given())
    return std::nullopt;
  if (field.is_off())
    return base::numeric{};
  const auto limit = field.price();
  if (limit <= base::numeric{})
    field.forbid(limit.is_zero() ? zero_limit : "is below zero: a limit holds for both sides");
  return limit;
}

risk::limit_unit read_unit(api::optional_text_field& field, const std::optional<base::numeric>& limit) {
  if (field.is_given() && limit.value_or(base::numeric{}).is_zero())
    field.forbid("needs a number in its limit");
  return {field.text_or_empty(text_kind::instrument)};
}

constexpr std::int64_t option_percent_max = 100; // a cheap option's bid can be a fraction of its mark price

template<class Field>
std::optional<base::numeric> read_slippage(Field& field, std::int64_t percent_max = 50) {
  if (!field.is_given())
    return std::nullopt;
  const auto percent = field.amount();
  if (percent > base::numeric::whole(percent_max))
    field.forbid(fmt::format("is more than {} percent", percent_max));
  return percent;
}

template<class Body>
std::optional<risk::loss_limit> read_loss_limit(Body& fields) {
  const auto amount = read_limit(fields.max_loss);
  if (amount && !amount->is_zero()) {
    if (!fields.loss_currency.is_present())
      fields.max_loss.forbid("needs loss_currency, such as USDT or BTC");
    return risk::loss_limit{*amount, fields.loss_currency.text(text_kind::instrument),
                            read_slippage(fields.flatten_on_loss_percent)};
  }
  for (auto* each : std::initializer_list<api::field*>{&fields.loss_currency, &fields.flatten_on_loss_percent})
    if (each->is_given())
      each->forbid("needs an amount in max_loss");
  return amount ? std::optional{risk::loss_limit{}} : std::nullopt;
}

/// Gives whether any limit is there.
template<class Body>
bool read_limit_fields(Body& fields, risk::command::set_limits& to) {
  to.instrument = fields.instrument.text_or_empty(text_kind::instrument);
  to.limits = {read_limit(fields.max_amount), read_limit(fields.max_value), read_limit(fields.collar_percent),
               read_limit(fields.max_position)};
  to.limits.amount_unit = read_unit(fields.amount_unit, to.limits.amount);
  to.limits.value_unit = read_unit(fields.value_unit, to.limits.value);
  to.limits.position_unit = read_unit(fields.position_unit, to.limits.position);
  if (fields.max_rate.is_off()) {
    to.rate = 0;
  } else if (fields.max_rate.is_given()) {
    to.rate = static_cast<std::uint32_t>(fields.max_rate.count(0, rate_max));
    if (to.rate == 0U)
      fields.max_rate.forbid(zero_limit);
  }
  to.loss = read_loss_limit(fields);
  to.option_slippage = fields.option_slippage_percent.is_off()
                           ? base::numeric{}
                           : read_slippage(fields.option_slippage_percent, option_percent_max);
  return to.option_slippage || to.loss || to.limits.amount || to.limits.value || to.limits.collar ||
         to.limits.position || to.rate;
}

template<class Command>
reading<Command> with_scope(api::request_body& fields, Command command, std::string_view choices) {
  auto read = checked_value(fields, std::move(command));
  if (read && read.value().scope.empty())
    return base::failure{bad_request(fmt::format("give exactly one of {}", choices))};
  return read;
}

/// Every bad name gets the whole rule. `text_kind::connection` alone would state its own, longer bound.
std::string read_key_name(api::text_field& field) {
  auto name = normalized(text_kind::connection, field.any_text());
  if (name.empty() || name.size() > key_name_max || why_not(text_kind::connection, name) || name.front() < 'a')
    field.forbid(fmt::format("must begin with a letter, and be at most {} letters, digits and '-'", key_name_max));
  return name;
}

} // namespace

reading<risk::command::create_key> read_new_key(std::string_view body) {
  api::create_key_request fields{body};
  risk::command::create_key wanted;
  auto& key = wanted.key;
  key.name = read_key_name(fields.name);
  key.pools = fields.pools.texts(text_kind::connection, key_pools_max);
  key.may_trade = !fields.read_only.flag();
  key.label_is_id = fields.label_is_id.flag();
  key.lease_ms =
      static_cast<std::int64_t>(fields.lease_ms.count(static_cast<std::uint64_t>(key.lease_ms), lease_max_ms));
  if (key.lease_ms != 0 && key.lease_ms < lease_min_ms)
    fields.lease_ms.forbid(fmt::format("is less than {}; 0 turns the lease off", lease_min_ms));
  key.restore_within_ms = static_cast<std::int64_t>(
      fields.restore_within_ms.count(static_cast<std::uint64_t>(key.restore_within_ms), lease_max_ms));
  if (fields.max_leverage.is_given())
    key.leverage_max = fields.max_leverage.amount();
  key.may_set_leverage = fields.may_set_leverage.flag() || key.leverage_max;
  if (key.may_set_leverage && !key.may_trade)
    fields.may_set_leverage.forbid("is not for a read-only key");
  key.flatten_slippage = read_slippage(fields.flatten_on_lease_end_percent);
  if (key.flatten_slippage && (key.lease_ms == 0 || !key.may_trade))
    fields.flatten_on_lease_end_percent.forbid("needs a key that trades with a lease");
  key.is_exclusive = fields.exclusive.flag();
  if (key.is_exclusive && (key.lease_ms == 0 || !key.may_trade))
    fields.exclusive.forbid("needs a key that trades with a lease");
  if (fields.successor_within_ms.is_given() && !(key.is_exclusive && key.flatten_slippage))
    fields.successor_within_ms.forbid("is for an exclusive key that is flattened at the end of its lease");
  key.successor_within_ms = static_cast<std::int64_t>(
      fields.successor_within_ms.count(static_cast<std::uint64_t>(key.successor_within_ms), lease_max_ms));
  read_limit_fields(fields, wanted.limits);
  return checked_value(fields, std::move(wanted));
}

reading<risk::command::set_limits> read_limits(std::string_view body) {
  api::set_limits_request fields{body};
  risk::command::set_limits wanted{read_scope(fields)};
  wanted.clears = fields.clear.flag();
  const bool changes = read_limit_fields(fields, wanted) || wanted.clears;
  auto read = with_scope(fields, std::move(wanted), "key and pool");
  if (read && !changes)
    return base::failure{bad_request(
        "no limit is given", "there are max_amount, max_value, collar_percent, max_position, max_rate and max_loss")};
  return read;
}

reading<risk::command::halt> read_halt(std::string_view body) {
  api::halt_request fields{body};
  risk::command::halt wanted{read_scope(fields)};
  wanted.rule.mode = fields.reduce_only.flag() ? risk::halt_mode::reduce_only : risk::halt_mode::halted;
  wanted.rule.keeps_orders = fields.keep_orders.flag();
  wanted.rule.reason = fields.reason.text_or_empty(text_kind::path);
  wanted.rule.reason = shortened(wanted.rule.reason); // a long reason must not stand in the way of a halt
  return with_scope(fields, std::move(wanted), "key, pool and all");
}

reading<risk::command::flatten> read_flatten(std::string_view body) {
  api::flatten_request fields{body};
  risk::command::flatten wanted{read_scope(fields)};
  wanted.slippage = read_slippage(fields.slippage_percent).value_or(base::numeric::whole(1));
  wanted.option_slippage = read_slippage(fields.option_slippage_percent, option_percent_max);
  wanted.reason =
      fields.reason.is_given() ? shortened(fields.reason.text(text_kind::path)) : "an operator has asked to flatten it";
  wanted.closes_account = fields.account.flag();
  if (wanted.closes_account && !risk::key_in(wanted.scope).empty())
    fields.account.forbid("is for a pool or for all, since an account is more than a key");
  return with_scope(fields, std::move(wanted), "key, pool and all");
}

reading<risk::command::resume> read_resume(std::string_view body) {
  api::resume_request fields{body};
  return with_scope(fields, risk::command::resume{read_scope(fields)}, "key, pool and all");
}

reading<position_request> read_position(std::string_view body) {
  api::set_position_request fields{body};
  position_request wanted;
  auto& what = wanted.what;
  what.pool = fields.pool.text_or_empty(text_kind::connection);
  if (fields.key.is_given())
    what.scope = risk::key_scope(fields.key.text(text_kind::connection));
  else if (!what.pool.empty())
    what.scope = risk::pool_scope(what.pool);
  what.instrument = fields.instrument.text(text_kind::instrument);
  what.size = fields.size.price();
  if (what.size.magnitude() > base::numeric::whole(position_max))
    fields.size.forbid("is larger than any position");
  wanted.has_was = fields.was.is_given();
  if (wanted.has_was)
    what.was = fields.was.price();
  if (fields.price.is_given())
    what.price = fields.price.price();
  if (what.price && (*what.price <= base::numeric{} || *what.price > base::numeric::whole(position_max)))
    fields.price.forbid("must be above zero, and no larger than any price");
  what.reason = shortened(fields.reason.text(text_kind::path));
  what.by = shortened(fields.by.text(text_kind::path));
  auto read = checked_value(fields, std::move(wanted));
  if (read && read.value().what.scope.empty())
    return base::failure{bad_request("give key, pool or both")};
  return read;
}

} // namespace cafnode::control
