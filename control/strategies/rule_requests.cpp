#include "control/strategies/rule_requests.hpp"

#include "control/body_fields.hpp"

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
reading<Value> checked_value(body_fields& fields, Value value) {
  if (auto fault = fields.finish())
    return base::failure{std::move(*fault)};
  return value;
}

std::string read_scope(body_fields& fields, bool allows_all) {
  std::vector<std::string> scopes;
  if (fields.may_have("key"))
    scopes.push_back(risk::key_scope(fields.text("key", text_kind::connection)));
  if (fields.may_have("pool"))
    scopes.push_back(risk::pool_scope(fields.text("pool", text_kind::connection)));
  if (allows_all && fields.flag("all"))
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

std::optional<base::numeric> read_limit(body_fields& fields, std::string_view name) {
  if (!fields.may_have(name))
    return std::nullopt;
  if (fields.is_word(name, "off"))
    return base::numeric{};
  const auto limit = fields.price(name);
  if (limit <= base::numeric{})
    fields.forbid(name, limit.is_zero() ? zero_limit : "is below zero: a limit holds for both sides");
  return limit;
}

std::optional<base::numeric> read_slippage(body_fields& fields, std::string_view name) {
  constexpr std::int64_t percent_max = 50;
  if (!fields.may_have(name))
    return std::nullopt;
  const auto percent = fields.amount(name);
  if (percent > base::numeric::whole(percent_max))
    fields.forbid(name, fmt::format("is more than {} percent", percent_max));
  return percent;
}

std::optional<risk::loss_limit> read_loss_limit(body_fields& fields) {
  const auto amount = read_limit(fields, "max_loss");
  if (amount && !amount->is_zero()) {
    if (!fields.has("loss_currency"))
      fields.forbid("max_loss", "needs loss_currency, such as USDT or BTC");
    return risk::loss_limit{*amount, fields.text("loss_currency", text_kind::instrument),
                            read_slippage(fields, "flatten_on_loss_percent")};
  }
  for (const auto* name : {"loss_currency", "flatten_on_loss_percent"})
    if (fields.may_have(name))
      fields.forbid(name, "needs an amount in max_loss");
  return amount ? std::optional{risk::loss_limit{}} : std::nullopt;
}

/// Gives whether any limit is there.
bool read_limit_fields(body_fields& fields, risk::command::set_limits& to) {
  if (fields.may_have("instrument"))
    to.instrument = fields.text("instrument", text_kind::instrument);
  to.limits = {read_limit(fields, "max_amount"), read_limit(fields, "max_value"), read_limit(fields, "collar_percent"),
               read_limit(fields, "max_position")};
  if (fields.is_word("max_rate", "off")) {
    to.rate = 0;
  } else if (fields.may_have("max_rate")) {
    to.rate = static_cast<std::uint32_t>(fields.count("max_rate", 0, rate_max));
    if (to.rate == 0U)
      fields.forbid("max_rate", zero_limit);
  }
  to.loss = read_loss_limit(fields);
  return to.loss || to.limits.amount || to.limits.value || to.limits.collar || to.limits.position || to.rate;
}

template<class Command>
reading<Command> with_scope(body_fields& fields, Command command, std::string_view choices) {
  auto read = checked_value(fields, std::move(command));
  if (read && read.value().scope.empty())
    return base::failure{bad_request(fmt::format("give exactly one of {}", choices))};
  return read;
}

} // namespace

reading<risk::command::create_key> read_new_key(std::string_view body) {
  body_fields fields{body};
  risk::command::create_key wanted;
  auto& key = wanted.key;
  key.name = fields.text("name", text_kind::connection);
  if (key.name.size() > key_name_max || (!key.name.empty() && key.name.front() < 'a'))
    fields.forbid("name", fmt::format("has to begin with a letter, and has at most {} characters", key_name_max));
  key.pools = fields.texts("pools", text_kind::connection, key_pools_max);
  key.may_trade = !fields.flag("read_only");
  key.label_is_id = fields.flag("label_is_id");
  key.lease_ms =
      static_cast<std::int64_t>(fields.count("lease_ms", static_cast<std::uint64_t>(key.lease_ms), lease_max_ms));
  if (key.lease_ms != 0 && key.lease_ms < lease_min_ms)
    fields.forbid("lease_ms", fmt::format("is less than {}; 0 turns the lease off", lease_min_ms));
  key.restore_within_ms = static_cast<std::int64_t>(
      fields.count("restore_within_ms", static_cast<std::uint64_t>(key.restore_within_ms), lease_max_ms));
  key.may_set_leverage = fields.flag("may_set_leverage");
  if (key.may_set_leverage && !key.may_trade)
    fields.forbid("may_set_leverage", "is not for a read-only key");
  key.flatten_slippage = read_slippage(fields, "flatten_on_lease_end_percent");
  if (key.flatten_slippage && (key.lease_ms == 0 || !key.may_trade))
    fields.forbid("flatten_on_lease_end_percent", "needs a key that trades with a lease");
  read_limit_fields(fields, wanted.limits);
  return checked_value(fields, std::move(wanted));
}

reading<risk::command::set_limits> read_limits(std::string_view body) {
  body_fields fields{body};
  risk::command::set_limits wanted{read_scope(fields, false)};
  wanted.clears = fields.flag("clear");
  const bool changes = read_limit_fields(fields, wanted) || wanted.clears;
  auto read = with_scope(fields, std::move(wanted), "key and pool");
  if (read && !changes)
    return base::failure{bad_request(
        "no limit is given", "there are max_amount, max_value, collar_percent, max_position, max_rate and max_loss")};
  return read;
}

reading<risk::command::halt> read_halt(std::string_view body) {
  body_fields fields{body};
  risk::command::halt wanted{read_scope(fields, true)};
  wanted.rule.mode = fields.flag("reduce_only") ? risk::halt_mode::reduce_only : risk::halt_mode::halted;
  wanted.rule.keeps_orders = fields.flag("keep_orders");
  if (fields.may_have("reason"))
    wanted.rule.reason = fields.text("reason", text_kind::path);
  wanted.rule.reason = shortened(wanted.rule.reason); // a long reason must not stand in the way of a halt
  return with_scope(fields, std::move(wanted), "key, pool and all");
}

reading<risk::command::flatten> read_flatten(std::string_view body) {
  body_fields fields{body};
  risk::command::flatten wanted{read_scope(fields, true)};
  wanted.slippage = read_slippage(fields, "slippage_percent").value_or(base::numeric::whole(1));
  wanted.reason = fields.may_have("reason") ? shortened(fields.text("reason", text_kind::path))
                                            : "an operator has asked to flatten it";
  return with_scope(fields, std::move(wanted), "key, pool and all");
}

reading<risk::command::resume> read_resume(std::string_view body) {
  body_fields fields{body};
  return with_scope(fields, risk::command::resume{read_scope(fields, true)}, "key, pool and all");
}

reading<position_request> read_position(std::string_view body) {
  body_fields fields{body};
  position_request wanted;
  auto& what = wanted.what;
  if (fields.may_have("pool"))
    what.pool = fields.text("pool", text_kind::connection);
  if (fields.may_have("key"))
    what.scope = risk::key_scope(fields.text("key", text_kind::connection));
  else if (!what.pool.empty())
    what.scope = risk::pool_scope(what.pool);
  what.instrument = fields.text("instrument", text_kind::instrument);
  what.size = fields.price("size");
  if (what.size.magnitude() > base::numeric::whole(position_max))
    fields.forbid("size", "is larger than any position");
  wanted.has_was = fields.may_have("was");
  if (wanted.has_was)
    what.was = fields.price("was");
  what.reason = shortened(fields.text("reason", text_kind::path));
  what.by = shortened(fields.text("by", text_kind::path));
  auto read = checked_value(fields, std::move(wanted));
  if (read && read.value().what.scope.empty())
    return base::failure{bad_request("give key, pool or both")};
  return read;
}

} // namespace cafnode::control
