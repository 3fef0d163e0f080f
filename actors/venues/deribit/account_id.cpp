#include "actors/venues/deribit/account_id.hpp"

#include "actors/venues/wire/json_tree.hpp"

namespace cafnode::deribit {

std::string account_id_in(std::string_view result) {
  const auto answer = venues::json::tree_of(result);
  const auto& id = answer["id"];
  return !id.is_string && id.whole() > 0 ? std::to_string(id.whole()) : std::string{};
}

} // namespace cafnode::deribit
