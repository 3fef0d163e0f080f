#pragma once

#include "actors/venues/data_query.hpp"

namespace cafnode::deribit {

extern const venues::data_dialect dialect_of_data;

} // namespace cafnode::deribit
