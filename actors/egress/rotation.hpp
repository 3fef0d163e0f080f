#pragma once

#include "actors/egress/route_set.hpp"

#include <optional>
#include <string>

namespace cafnode::egress {

/// A connection on its proxy.
struct rotation_input {
  const route* on = nullptr;
  const way_request* request = nullptr;
  base::duration age{};    // since it took that proxy
  bool is_asked = false;   // by an operator
  bool is_starved = false; // it cannot do without queries, and its address will have no weight for them for long
};

struct rotation {
  route_ptr to;
  std::string why;
};

/// Whether a connection is to change its proxy now. None also where no other one would be better, and always while its
/// address is banned. Pure.
[[nodiscard]] std::optional<rotation> plan_rotation(const rotation_input& connection, const route_set& set,
                                                    const conf::egress_config& settings, base::time_point now);

} // namespace cafnode::egress
