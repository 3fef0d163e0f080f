#pragma once

#include "actors/pool/pool_messages.hpp"
#include "actors/pool/state/pool_command.hpp"

namespace cafnode::pool {

/// Makes one answer of those of all parts of an order. It is `done` only where that holds for the whole, and `refused`
/// only where nothing has happened; anything between is `unknown`, names the parts, and can be asked again. Pure.
class part_answers {
public:
  part_answers(std::string id, const order_wish& wish, std::size_t parts, on_answer done);

  void take(std::size_t part, order_outcome answer);
  /// For a part that has long been over.
  void take_ended(std::size_t part, const order_part& was, base::numeric filled);

private:
  [[nodiscard]] order_outcome whole() const;

  std::string id_;
  bool is_place_;
  bool is_cancel_;
  std::vector<order_outcome> answers_;
  std::size_t left_;
  on_answer done_;
};

} // namespace cafnode::pool
