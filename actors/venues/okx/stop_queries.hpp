#pragma once

#include "actors/venues/okx/paged_list.hpp"

namespace cafnode::okx {

using venues::rest::stop_row;

// Stops are OKX's algo orders of the type "conditional". What is read here is noted in `connection::stops`.

/// All of the market that have not fired.
void read_waiting_stops(rest_client& rest, list_handler<stop_row> done);

/// Those that have fired lately; of the whole market if `instrument` is empty.
void read_fired_stops(rest_client& rest, std::string_view instrument, list_handler<stop_row> done);

/// One stop, by its id, or by its label if it has none. Without a row, a failure or an unreadable row, there is none.
void read_stop(rest_client& rest, const venues::order_ref& stop, list_handler<stop_row> done);

} // namespace cafnode::okx
