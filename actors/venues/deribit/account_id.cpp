#include "actors/venues/deribit/account_id.hpp"

#include <simdjson.h>

#include <cstdint>

namespace cafnode::deribit {

std::string account_id_in(std::string_view result) {
  simdjson::dom::parser parser;
  std::int64_t id = 0;
  const auto fault = parser.parse(result.data(), result.size())["id"].get(id);
  return fault == simdjson::SUCCESS && id > 0 ? std::to_string(id) : std::string{};
}

} // namespace cafnode::deribit
