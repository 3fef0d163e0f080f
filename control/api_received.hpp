#pragma once

#include "control/api_value.hpp"
#include "runtime/exact_json/value.hpp"

#include <vector>

/// What the views in control/generated/received.hpp are made of. They read a response that another release may have
/// written, so any member may be missing: it then reads as null, empty, 0 or false.
namespace cafnode::control::api {

/// Refers to a parsed response, which has to outlive it.
class received_json {
public:
  received_json() = default;

  explicit received_json(const exact_json::value& json) : json_{&json} {}

  [[nodiscard]] const exact_json::value& json() const {
    static const exact_json::value none;
    return json_ != nullptr ? *json_ : none;
  }

  [[nodiscard]] bool is_null() const { return json().is_null(); }

  [[nodiscard]] bool is_object() const { return json().is_object(); }

private:
  const exact_json::value* json_ = nullptr;
};

template<class Type>
struct received : received_json {
  using received_json::received_json;
};

template<>
struct received<text> : received_json {
  using received_json::received_json;

  [[nodiscard]] std::string_view get() const { return json().string(); }
};

template<>
struct received<integer> : received_json {
  using received_json::received_json;

  [[nodiscard]] std::int64_t get() const { return json().integer(); }
};

template<>
struct received<boolean> : received_json {
  using received_json::received_json;

  [[nodiscard]] bool get() const { return json().is_true(); }
};

template<class Item>
struct received<list<Item>> : received_json {
  using received_json::received_json;

  [[nodiscard]] std::vector<received<Item>> get() const {
    std::vector<received<Item>> items;
    for (const auto& each : json().list())
      items.emplace_back(each);
    return items;
  }
};

/// Copies it into a member of the same type. What is missing becomes null.
template<class Type>
void append(std::string& out, as<Type>, const received<Type>& source) {
  out += source.json().written();
}

} // namespace cafnode::control::api
