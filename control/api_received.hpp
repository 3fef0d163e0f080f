#pragma once

#include "control/api_value.hpp"
#include "runtime/exact_json/value.hpp"

#include <cstddef>
#include <vector>

/// What the views in control/generated/received.hpp are made of. They read a response that another release may have
/// written, so any member may be missing: it then reads as null, empty, 0 or false.
namespace cafnode::control::api {

/// Refers to a parsed response, which has to outlive it.
class received_json {
public:
  received_json() = default;

  received_json(const exact_json::value& json) : json_{&json} {}

  [[nodiscard]] const exact_json::value& json() const {
    static const exact_json::value none;
    return json_ != nullptr ? *json_ : none;
  }

  [[nodiscard]] bool is_null() const { return json().is_null(); }

  [[nodiscard]] bool is_object() const { return json().is_object(); }

private:
  const exact_json::value* json_ = nullptr;
};

/// A value that is neither an object nor a list.
struct received_scalar : received_json {
  using received_json::received_json;
};

template<class Type>
struct received;

template<>
struct received<text> : received_scalar {
  using received_scalar::received_scalar;

  [[nodiscard]] std::string_view get() const { return json().string(); }

  [[nodiscard]] bool operator==(std::string_view word) const { return get() == word; }
};

template<>
struct received<decimal> : received<text> {
  using received<text>::received;
};

template<>
struct received<time> : received<text> {
  using received<text>::received;
};

template<>
struct received<integer> : received_scalar {
  using received_scalar::received_scalar;

  [[nodiscard]] std::int64_t get() const { return json().integer(); }
};

template<>
struct received<number> : received_scalar {
  using received_scalar::received_scalar;
};

template<>
struct received<boolean> : received_scalar {
  using received_scalar::received_scalar;

  [[nodiscard]] bool get() const { return json().is_true(); }

  /// Unlike `!get()`, this does not hold for a missing value.
  [[nodiscard]] bool is_false() const { return json().is_false(); }
};

template<>
struct received<any> : received_json {
  using received_json::received_json;
};

/// Reads as its first choice. The view of another choice is made from `json()`.
template<class First, class... Others>
struct received<either<First, Others...>> : received<First> {
  using received<First>::received;
};

template<class Item>
struct received_iterator {
  using value_type = received<Item>;
  using difference_type = std::ptrdiff_t;

  const exact_json::value* item = nullptr;

  value_type operator*() const { return value_type{*item}; }

  received_iterator& operator++() {
    ++item;
    return *this;
  }

  received_iterator operator++(int) { return {item++}; }

  bool operator==(const received_iterator&) const = default;
};

/// An item beyond the end reads as null.
template<class Item>
struct received<list<Item>> : received_json {
  using received_json::received_json;

  [[nodiscard]] received_iterator<Item> begin() const { return {json().list().data()}; }

  [[nodiscard]] received_iterator<Item> end() const { return {json().list().data() + size()}; }

  [[nodiscard]] std::size_t size() const { return json().list().size(); }

  [[nodiscard]] bool empty() const { return size() == 0; }

  [[nodiscard]] received<Item> operator[](std::size_t index) const { return received<Item>{json().at(index)}; }

  [[nodiscard]] received<Item> front() const { return (*this)[0]; }

  [[nodiscard]] received<Item> back() const { return (*this)[size() - 1]; }

  [[nodiscard]] std::vector<received<Item>> get() const {
    std::vector<received<Item>> items;
    for (const auto each : *this)
      items.push_back(each);
    return items;
  }
};

/// An item's name is its `json().name`.
template<class Item>
struct received<map<Item>> : received_json {
  using received_json::received_json;

  [[nodiscard]] received_iterator<Item> begin() const { return {json().items.data()}; }

  [[nodiscard]] received_iterator<Item> end() const { return {begin().item + (is_object() ? json().items.size() : 0)}; }
};

/// Copies it into a member of the same type. What is missing becomes null.
template<class Type>
void append(std::string& out, as<Type>, const received<Type>& source) {
  out += source.json().written();
}

} // namespace cafnode::control::api
