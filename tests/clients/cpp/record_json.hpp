#pragma once

#include "clients/cpp/decode.hpp"

#include <boost/json.hpp>

/// The client's records as JSON, under the names of the Python client's fields.
namespace cafnode::strategy::testing {

struct any_field {
  void operator()(std::string_view, auto&) const {}
};

template<class Record>
concept has_fields = requires(Record& one) {
  each_field(one, any_field{});
};

template<class Value>
json::value as_json(const Value& value);
template<class Value>
json::value as_json(const std::vector<Value>& values);
template<class Value>
json::value as_json(const by_name<Value>& values);
inline json::value as_json(const event& one);

template<class Value>
json::value as_json(const std::optional<Value>& value) {
  return value ? as_json(*value) : json::value(nullptr);
}

template<class Value>
json::value as_json(const std::vector<Value>& values) {
  json::array all;
  for (const auto& each : values)
    all.push_back(as_json(each));
  return all;
}

template<class Value>
json::value as_json(const by_name<Value>& values) {
  json::object all;
  for (const auto& [name, each] : values)
    all[name] = as_json(each);
  return all;
}

inline json::value as_json(const snapshot& whole) {
  return json::object{{"orders", as_json(whole.orders)}, {"positions", as_json(whole.positions)}};
}

inline json::value as_json(const event& one) {
  constexpr std::array<const char*, std::variant_size_v<event>> kinds{
      "Order",  "Fill", "Snapshot", "LeaseEnded", "Halt",  "PoolState", "Budget", "PositionChanged",
      "Ticker", "Book", "Trades",   "Stale",      "Stats", "Candles",   "Account"};
  return json::object{{"kind", kinds[one.index()]},
                      {"fields", std::visit([](const auto& each) { return as_json(each); }, one)}};
}

template<class Value>
json::value as_json(const Value& value) {
  if constexpr (std::is_same_v<Value, number>) {
    return json::string{value.to_string()};
  } else if constexpr (std::is_enum_v<Value>) {
    return json::string{name_of(value)};
  } else if constexpr (std::is_same_v<Value, level>) {
    return json::array{as_json(value.price), as_json(value.amount)};
  } else if constexpr (std::is_empty_v<Value>) {
    return json::object{};
  } else if constexpr (has_fields<Value>) {
    json::object fields;
    auto copy = value;
    each_field(copy, [&fields](std::string_view name, const auto& member) { fields[name] = as_json(member); });
    if constexpr (std::is_same_v<Value, fill>)
      fields["position"] = as_json(value.position);
    return fields;
  } else {
    return json::value(value);
  }
}

template<class Value>
json::object reply_of(const outcome<Value>& result) {
  if (result)
    return {{"result", as_json(result.value())}};
  const auto& why = result.fault();
  return {{"error", json::array{static_cast<int>(why.kind), why.reason, why.text, why.sent, why.id}}};
}

} // namespace cafnode::strategy::testing
