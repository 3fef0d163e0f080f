#include "chaos/strategies/client_events.hpp"

#include "clients/cpp/decode.hpp"

#include <boost/json/value.hpp>

namespace cafnode::chaos {

namespace {

std::string text_at(const boost::json::value& in, std::string_view name) {
  const auto& found = in.at(name);
  return found.is_null() ? std::string{} : std::string{found.as_string()};
}

base::numeric numeric_at(const boost::json::value& in, std::string_view name) {
  return in.at(name).is_null() ? base::numeric{} : base::numeric::parse(text_at(in, name)).value();
}

orders::order_status status_named(std::string_view word) {
  using enum orders::order_status;
  for (const auto each : {open, filled, cancelled, rejected})
    if (to_string(each) == word)
      return each;
  return pending;
}

orders::order_view view_in(const boost::json::value& order) {
  orders::order_view view;
  view.order_id = text_at(order, "order_id");
  view.id = text_at(order, "id");
  view.key = text_at(order, "key");
  view.label = text_at(order, "label");
  view.terms.side = order.at("side") == "buy" ? venues::side::buy : venues::side::sell;
  view.terms.amount = numeric_at(order, "amount");
  view.terms.price = numeric_at(order, "price");
  view.filled = numeric_at(order, "filled");
  view.average_price = numeric_at(order, "average_price");
  view.status = status_named(text_at(order, "status"));
  view.is_in_doubt = order.at("in_doubt").as_bool();
  view.is_cancelling = order.at("cancelling").as_bool();
  view.reason = text_at(order, "reason");
  view.text = text_at(order, "text");
  view.created_ms = order.at("created_ms").as_int64();
  view.updated_ms = order.at("updated_ms").as_int64();
  return view;
}

orders::shared_event completed(orders::order_event told, const orders::order_event& whole) {
  told.number_of_all = whole.number_of_all;
  told.order.connection = whole.order.connection;
  told.order.is_edited = whole.order.is_edited;
  if (told.fill && whole.fill) {
    told.fill->trade_seq = whole.fill->trade_seq;
    told.fill->market = whole.fill->market;
  }
  return std::make_shared<const orders::order_event>(std::move(told));
}

} // namespace

orders::shared_event event_in(const boost::json::object& params) {
  orders::order_event event;
  event.number = params.at("seq").to_number<std::uint64_t>();
  event.order = view_in(params.at("order"));
  if (const auto* fill = params.if_contains("fill")) {
    event.fill = orders::streamed_fill{};
    event.fill->what.trade_id = text_at(*fill, "trade_id");
    event.fill->what.amount = numeric_at(*fill, "amount");
    event.fill->position = fill->as_object().contains("position") ? numeric_at(*fill, "position") : base::numeric{};
  }
  return std::make_shared<const orders::order_event>(std::move(event));
}

told_order order_in(const boost::json::object& params) {
  told_order told{view_in(params.at("order"))};
  if (const auto* fill = params.if_contains("fill"))
    told.trade_id = text_at(*fill, "trade_id");
  if (params.contains("epoch"))
    told.view.version = {params.at("epoch").to_number<std::uint64_t>(), params.at("record").to_number<std::uint64_t>()};
  return told;
}

std::optional<told_order> show_to_strategy(strategy::order_table& table, const boost::json::object& params,
                                           told_order told, bool is_early) {
  std::optional<strategy::fill> fill;
  if (const auto* fields = params.if_contains("fill"); fields != nullptr)
    fill = strategy::read_as<strategy::fill>(*fields);
  if (fill && !table.is_new_fill(*fill))
    fill.reset();
  std::optional<strategy::order_version> version;
  if (params.contains("epoch"))
    version = {told.view.version.epoch, told.view.version.record};
  told.trade_id = fill ? fill->trade_id : "";
  std::vector<strategy::event> events;
  table.take(strategy::read_as<strategy::order>(params.at("order")), version, is_early, std::move(fill), events);
  if (events.empty())
    return std::nullopt;
  const auto& shown = std::get<strategy::order>(events.back());
  told.view.status = status_named(name_of(shown.status));
  told.view.terms.amount = shown.amount;
  told.view.terms.price = shown.price.value_or(base::numeric{});
  told.view.filled = shown.filled;
  return told;
}

void complete_client_events(strategy_history& history) {
  std::map<std::pair<std::string, std::uint64_t>, orders::shared_event> of_nodes;
  for (const auto& reading : history.readings)
    if (reading.key.empty())
      for (const auto& each : reading.events)
        of_nodes.try_emplace({each.what->order.key, each.what->number}, each.what);
  for (auto& reading : history.readings)
    if (!reading.key.empty())
      for (auto& each : reading.events)
        if (const auto whole = of_nodes.find({reading.key, each.what->number}); whole != of_nodes.end())
          each.what = completed(*each.what, *whole->second);
}

} // namespace cafnode::chaos
