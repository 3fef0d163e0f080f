#include "chaos/plan/venues/simulated_venue.hpp"

#include "conf/scalar.hpp"

#include <fmt/format.h>

#include <array>

namespace cafnode::chaos {

const simulated_venue& simulated(conf::venue venue) noexcept {
  static constexpr std::array all{&simulated_deribit, &simulated_bybit, &simulated_okx,
                                  &simulated_binance}; // in the order of conf::venue
  return *all[static_cast<std::size_t>(venue)];
}

std::optional<conf::venue> venue_named(std::string_view name) {
  const auto place = conf::find_word(name, conf::words_of(conf::venue{}));
  return place ? std::optional{static_cast<conf::venue>(*place)} : std::nullopt;
}

std::string why_no_venue(const std::string& name) {
  if (venue_named(name))
    return {};
  return fmt::format("there is no venue '{}'; there are: {}", name, fmt::join(conf::words_of(conf::venue{}), ", "));
}

std::string renamed(std::string path, conf::venue from, conf::venue to) {
  if (const auto at = path.find(conf::word_of(from)); at != std::string::npos)
    path.replace(at, conf::word_of(from).size(), conf::word_of(to));
  return path;
}

} // namespace cafnode::chaos
