#pragma once

#include "actors/session/connection_place.hpp"
#include "actors/session/session_context.hpp"
#include "actors/venues/listing_state.hpp"

namespace cafnode::session {

struct machine_maker_inputs {
  std::shared_ptr<wanted_cell> cell;
  std::shared_ptr<venues::listing_state> listing;
  std::shared_ptr<orders::order_records> records;
  const base::clock_source* clock = nullptr;
  std::uint64_t seed = 0;
};

/// Sets `make_machine`, which uses `recorders`. Each dial reads the login anew, and is refused if the orders belong to
/// another key. `outside.record` has to be set.
void add_machine_maker(session_outside& outside, const wanted_connection& wanted, const machine_maker_inputs& inputs);

} // namespace cafnode::session
