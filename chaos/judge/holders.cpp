#include "chaos/judge/holders.hpp"

#include "chaos/judge/labels.hpp"
#include "runtime/base/rng.hpp"

#include <fmt/format.h>

#include <ranges>
#include <vector>

namespace cafnode::chaos {

namespace {

constexpr std::string_view label_digits = "0123456789abcdefghjkmnpqrstvwxyz";
constexpr std::uint64_t first_keyed_attempt = 256;

std::uint64_t fnv_of(std::string_view text, std::uint64_t hash = 0xcbf29ce484222325ULL) {
  for (const char letter : text)
    hash = (hash ^ static_cast<unsigned char>(letter)) * 0x100000001b3ULL;
  return hash;
}

std::uint64_t value_of_digits(std::string_view digits) {
  std::uint64_t value = 0;
  for (const char digit : digits)
    value = value * label_digits.size() + label_digits.find(digit);
  return value;
}

std::string mark_name(char shape, std::uint64_t mark) {
  return fmt::format("#{}{}", shape, mark);
}

std::string mark_in(std::string_view label) {
  if (is_closing_label(label)) {
    const auto mark = value_of_digits(label.substr(13, 3));
    return mark == 0 ? std::string{} : mark_name('c', mark);
  }
  if (is_direct_label(label))
    return mark_name('d', value_of_digits(label.substr(18, 2)));
  const auto parts = label | std::views::split('.') |
                     std::views::transform([](const auto& part) { return std::string_view{part}; }) |
                     std::ranges::to<std::vector>();
  const bool is_packed = parts.size() == 1;
  const auto epoch = is_packed ? label.substr(24, 3) : parts[parts.size() - 3];
  const auto attempt = is_packed ? label.substr(27, 2) : parts[parts.size() - 2];
  return value_of_digits(attempt) < first_keyed_attempt ? std::string{}
                                                        : mark_name(is_packed ? 'p' : 's', value_of_digits(epoch));
}

} // namespace

holder_names::holder_names(const std::set<std::string>& keys) {
  for (const auto& key : keys) {
    const auto in_pool = fnv_of(key, fnv_of("pool"));
    const auto mixed = base::rng{fnv_of(key)}.next();
    for (const auto& mark : {mark_name('p', 1 + in_pool % 0x7fff), mark_name('s', 1 + in_pool % 0x1ff'ffff),
                             mark_name('d', mixed % 1'024), mark_name('c', 1 + mixed % 0x7fff)})
      if (!keys_.try_emplace(mark, key).second) // one of the two gets a spare code, and no label says which
        keys_[mark] = mark;
  }
}

std::string holder_names::of(std::string_view label) const {
  auto mark = mark_in(label);
  const auto known = keys_.find(mark);
  return known != keys_.end() ? known->second : mark;
}

bool holder_names::is_unsure(std::string_view holder) noexcept {
  return holder.starts_with("#d") || holder.starts_with("#c");
}

} // namespace cafnode::chaos
