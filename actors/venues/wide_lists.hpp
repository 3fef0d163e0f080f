#pragma once

#include <algorithm>
#include <cstddef>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace cafnode::venues {

/// Lists of trades and of closed orders that cover many instruments, such as Deribit's of a currency. A question names
/// such a list in place of an instrument.
struct wide_lists {
  /// Up to so many instruments are read one by one, which assumes less. A minute's markers suffice for them.
  static constexpr std::size_t singly_max = 10;

  std::string_view (*name_of)(std::string_view instrument) = nullptr; // null: the exchange has no such lists
  /// Whether it is a combination, whose fees are in the trades of its legs. Only its trades since a time include those,
  /// which come from its wide list. Null: the exchange has none.
  bool (*has_legs)(std::string_view instrument) = nullptr;

  /// Empty: there is none for this instrument.
  [[nodiscard]] std::string_view of(std::string_view instrument) const {
    return name_of != nullptr ? name_of(instrument) : std::string_view{};
  }

  /// The start that its name shares with other instruments of its wide list, as `BTC-`. Empty: there is none.
  [[nodiscard]] std::string_view family_of(std::string_view instrument) const {
    const auto dash = instrument.find('-');
    return dash == std::string_view::npos || of(instrument).empty() ? std::string_view{}
                                                                    : instrument.substr(0, dash + 1);
  }

  /// `list` is an instrument, or the name of a wide list.
  [[nodiscard]] bool includes(std::string_view list, std::string_view instrument) const {
    return list == instrument || list == of(instrument);
  }

  /// The lists to read for these instruments: a wide one where it serves more than `most` of them.
  [[nodiscard]] std::vector<std::string> covering(std::span<const std::string> instruments,
                                                  std::size_t most = singly_max) const {
    std::vector<std::string> lists;
    for (const auto& instrument : instruments) {
      const auto wide = of(instrument);
      const auto served = std::ranges::count_if(instruments, [&](const auto& other) { return of(other) == wide; });
      const auto list = !wide.empty() && static_cast<std::size_t>(served) > most ? wide : std::string_view{instrument};
      if (std::ranges::count(lists, list) == 0)
        lists.emplace_back(list);
    }
    return lists;
  }
};

} // namespace cafnode::venues
