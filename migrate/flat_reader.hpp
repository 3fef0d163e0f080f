#pragma once

#include "runtime/base/envelope.hpp"

/// Formats 1 to 6 of the order journal and of the cluster's log are flat: values one behind the other, without versions
/// or sizes. The bytes that these files read never change.
namespace cafnode::migrate {

using base::numeric;

/// Ask `is_good` or `at_end` before using it.
class reader {
public:
  explicit reader(std::string_view from) noexcept : from_{from} {}

  template<class... Values>
  void operator()(Values&... values) {
    (take(values), ...);
  }

  /// Whether optional fields follow at the end of the record.
  [[nodiscard]] bool has_tail() const noexcept { return !from_.rest().empty(); }

  template<std::size_t Count, class Variant>
  void one_of(Variant& value) {
    if (!take_kind(taken<std::size_t>(), value, std::make_index_sequence<Count>{}))
      refuse();
  }

  template<class Value>
  [[nodiscard]] Value taken() {
    Value value{};
    take(value);
    return value;
  }

  void refuse() noexcept { from_.refuse(); }

  [[nodiscard]] bool is_good() const noexcept { return from_.is_good(); }

  [[nodiscard]] bool at_end() const noexcept { return from_.at_end(); }

private:
  template<class Variant, std::size_t... Kinds>
  bool take_kind(std::size_t kind, Variant& value, std::index_sequence<Kinds...> /*all*/) {
    return ((kind == Kinds && (take(value.template emplace<Kinds>()), true)) || ...);
  }

  template<class Value>
  void take(Value& value) {
    namespace stored = base::stored;
    if constexpr (stored::scalar<Value>) {
      from_(value);
    } else if constexpr (std::is_enum_v<Value>) {
      stored::take_enum(from_, value);
    } else if constexpr (stored::is_a<Value, std::chrono::duration>) {
      value = Value{taken<typename Value::rep>()};
    } else if constexpr (stored::is_a<Value, std::optional>) {
      value.reset();
      if (taken<bool>())
        take(value.emplace());
    } else if constexpr (stored::is_a<Value, std::pair>) {
      (*this)(value.first, value.second);
    } else if constexpr (stored::map<Value> || stored::sequence<Value>) {
      value.clear();
      for (auto left = taken<std::uint64_t>(); left > 0 && is_good(); --left)
        if constexpr (stored::map<Value>)
          take(value[taken<typename Value::key_type>()]);
        else
          take(value.emplace_back());
    } else {
      old_fields(*this, value);
    }
  }

  base::record_reader from_;
};

template<class Value>
[[nodiscard]] bool read_whole(std::string_view bytes, Value& value) {
  reader from{bytes};
  from(value);
  return from.at_end();
}

} // namespace cafnode::migrate
