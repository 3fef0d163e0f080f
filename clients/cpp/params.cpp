#include "clients/cpp/params.hpp"

namespace cafnode::strategy {

void add_param(json::object& params, std::string_view name, std::string_view text) {
  if (!text.empty())
    params[name] = text;
}

void add_param(json::object& params, std::string_view name, std::optional<number> value) {
  if (value)
    params[name] = value->to_string();
}

json::object params_of(std::initializer_list<std::pair<std::string_view, std::string_view>> texts) {
  json::object params(texts.size());
  for (const auto& [name, text] : texts)
    add_param(params, name, text);
  return params;
}

json::object params_of(const new_order& order) {
  constexpr std::array<std::string_view, 4> tifs{"gtc", "day", "fok", "ioc"};
  constexpr std::array<std::string_view, 3> policies{"restore", "leave", "cancel"};
  auto params =
      params_of({{"id", order.id},
                 {"instrument", order.instrument},
                 {"side", name_of(order.side)},
                 {"type", order.is_market ? "market" : ""},
                 {"tif", order.tif ? tifs.at(static_cast<std::size_t>(*order.tif)) : ""},
                 {"after_loss", order.after_loss ? policies.at(static_cast<std::size_t>(*order.after_loss)) : ""},
                 {"label", order.label},
                 {"pool", order.pool}});
  add_param(params, "amount", order.amount);
  add_param(params, "price", order.price);
  if (order.post_only)
    params["post_only"] = true;
  if (order.reduce_only)
    params["reduce_only"] = true;
  add_param(params, "trigger_price", order.trigger_price);
  add_param(params, "pair_with", order.pair_with);
  if (order.trigger == trigger_kind::take_profit)
    params["trigger"] = "take_profit";
  if (order.trigger_by == trigger_source::last)
    params["trigger_by"] = "last";
  if (order.protective)
    params["protective"] = true;
  return params;
}

json::object params_of(const subscription& wanted) {
  auto params = params_of(
      {{"channel", name_of(wanted.channel)}, {"instrument", wanted.instrument}, {"exchange", wanted.exchange}});
  add_param(params, "period", wanted.period);
  if (wanted.depth)
    params["depth"] = *wanted.depth;
  if (wanted.interval_ms)
    params["interval_ms"] = *wanted.interval_ms;
  return params;
}

} // namespace cafnode::strategy
