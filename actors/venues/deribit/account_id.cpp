#include "actors/venues/deribit/account_id.hpp"

#include "actors/venues/wire/json_tree.hpp"

namespace cafnode::deribit {

std::string account_id_in(std::string_view result) {
  const auto answer = exact_json::parse_or_null(result);
  const auto& id = answer["id"];
  return !id.is_string() && venues::whole_in(id) > 0 ? std::to_string(venues::whole_in(id)) : std::string{};
}

} // namespace cafnode::deribit
