#include "gateway/native/native_call.hpp"

#include "actors/risk/order_check.hpp"

namespace cafnode::gateway {

bool native_call::passes_halts() const {
  const auto changed = pool(in.text("pool", text_kind::connection));
  const auto halted = changed ? risk::check_unhalted(*context().rules(), changed->name, key().name) : std::nullopt;
  if (halted)
    refuse(halted->reason, halted->text + ": only an operator can change the account now");
  return changed && !halted;
}

bool native_call::is_faulty() const {
  const auto fault = in.finish();
  if (fault)
    respond(base::failure{native_error(rpc_code::invalid_params, "bad_request", fault->param + " " + fault->reason)});
  return fault.has_value();
}

std::optional<trading_pool> native_call::pool(const std::optional<std::string>& name) const {
  auto found = context().names.find_pool(key(), name.value_or(""));
  if (found)
    return std::move(found).value();
  const bool is_others = name && !key().pools.empty() && std::ranges::count(key().pools, *name) == 0;
  if (is_others)
    refuse(refusal_reason::not_permitted, found.fault());
  else if (context().names.may_get_pool(name.value_or(key().pools.empty() ? "" : key().pools.front())))
    refuse(refusal_reason::config_changing, found.fault() + " yet");
  else
    refuse(refusal_reason::not_found, found.fault());
  return std::nullopt;
}

} // namespace cafnode::gateway
