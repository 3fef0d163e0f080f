#pragma once

#include "actors/session/recording/call_words.hpp"

#include <charconv>
#include <span>
#include <stdexcept>

namespace cafnode::chaos {

/// Reads what session::recording::word_writer has written. Throws std::invalid_argument for a word that does not fit.
class word_reader {
public:
  /// Views point into `words`.
  explicit word_reader(std::span<const std::string> words) : words_{words} {}

  template<class... Values>
  void operator()(Values&... values) {
    (take(values), ...);
  }

private:
  const std::string& next() {
    const auto& word = words_.front();
    words_ = words_.subspan(1);
    return word;
  }

  std::int64_t next_number(std::int64_t least, std::int64_t most) {
    const auto& word = next();
    std::int64_t number = 0;
    if (std::from_chars(word.data(), word.data() + word.size(), number).ec != std::errc{} || number < least ||
        number > most)
      throw std::invalid_argument{"an argument is no number in its range"};
    return number;
  }

  template<class Value>
  void take(Value& value) {
    constexpr std::int64_t span_max = 1'000'000'000;
    constexpr std::int64_t time_max = 10'000'000'000'000;
    if (words_.empty())
      return;
    if constexpr (std::is_convertible_v<Value, std::string_view>) {
      value = next();
    } else if constexpr (std::is_enum_v<Value>) {
      value = static_cast<Value>(next_number(0, std::is_same_v<Value, venues::time_in_force> ? 3 : 2));
    } else if constexpr (std::is_integral_v<Value>) {
      value = static_cast<Value>(std::is_signed_v<Value> ? next_number(-time_max, time_max)
                                                         : next_number(INT64_MIN, INT64_MAX));
    } else if constexpr (std::is_same_v<Value, base::numeric>) {
      const auto number = base::numeric::parse(next());
      value = number ? number.value() : throw std::invalid_argument{"an argument is no number"};
    } else if constexpr (requires { value.count(); }) {
      value = Value{next_number(0, span_max)};
    } else if constexpr (std::is_same_v<Value, std::vector<std::string>>) {
      value.resize(static_cast<std::size_t>(next_number(0, std::ssize(words_) - 1)));
      for (auto& each : value)
        take(each);
    } else {
      session::recording::each_word(*this, value);
    }
  }

  std::span<const std::string> words_;
};

} // namespace cafnode::chaos
