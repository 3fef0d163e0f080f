#include "sim/dialects/venues.hpp"

#include "runtime/base/invariant.hpp"
#include "sim/dialects/binance/venue.hpp"
#include "sim/dialects/bybit/venue.hpp"
#include "sim/dialects/deribit/venue.hpp"
#include "sim/dialects/okx/venue.hpp"

#include <vector>

namespace cafnode::sim {

namespace {

std::vector<const venue*> all_venues() {
  return {&describe_deribit(), &bybit::describe(), &okx::describe(), &binance::describe()};
}

} // namespace

std::string venue_names() {
  std::string names;
  for (const venue* each : all_venues())
    names.append(names.empty() ? "" : ", ").append(each->name);
  return names;
}

base::result<const venue*, std::string> find_venue(std::string_view name) {
  for (const venue* each : all_venues())
    if (each->name == lower_case(name))
      return each;
  return base::failure{"unknown venue '" + std::string{name.substr(0, 64)} + "'; there are: " + venue_names()};
}

const venue& venue_named(std::string_view name) {
  const auto found = find_venue(name);
  CAFNODE_INVARIANT(found.has_value(), "the simulator was started for a venue that it does not have");
  return *found.value();
}

std::optional<std::string> check_settings(const venue& which, const boost::json::object& given) {
  return change_settings(*which.make_settings(), given);
}

} // namespace cafnode::sim
