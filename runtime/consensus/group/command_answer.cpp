#include "runtime/consensus/group/command_answer.hpp"

#include <fmt/format.h>

#include <array>

namespace cafnode::consensus {

namespace {

constexpr std::size_t name_bytes_max = 256;

} // namespace

wish_answer answer_to(effect had, position at) {
  constexpr std::array texts{"", "it is not of the present epoch", "the value has another revision now",
                             "the log holds as many values as it may: remove some"};
  const bool is_done = had == effect::done;
  return {is_done ? fate::done : fate::refused, texts[static_cast<std::size_t>(had)], at.term, is_done ? at.index : 0};
}

bool is_too_large(const wish& wanted) {
  return wanted.node.size() > name_bytes_max || wanted.what.key.size() > value_table::key_bytes_max ||
         (wanted.what.bytes && wanted.what.bytes->size() > value_table::value_bytes_max);
}

wish_answer too_large_answer() {
  return {fate::refused,
          fmt::format("a name has {} bytes at most, and a value {}", name_bytes_max, value_table::value_bytes_max)};
}

wish_answer read_answer(const value_table& values, std::string_view key, term_number epoch) {
  const auto* found = values.find(key);
  return found != nullptr ? wish_answer{fate::done, {}, epoch, found->revision, found->bytes}
                          : wish_answer{fate::done, {}, epoch};
}

} // namespace cafnode::consensus
