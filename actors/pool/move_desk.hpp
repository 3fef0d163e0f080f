#pragma once

#include "actors/pool/controller_context.hpp"
#include "actors/pool/pool_messages.hpp"

namespace cafnode::pool {

/// Moves that a person asks for: says before what speaks against one, and afterwards what came of it.
class move_desk {
public:
  explicit move_desk(const controller_context& context) : keeper_{context.keeper}, at_{keeper_.at} {}

  void ask(move_request wanted, on_answer done);
  void settle();

private:
  struct open_move {
    move_request wanted;
    on_answer done;
    std::uint64_t epoch = 0;
    base::time_point asked;
  };

  [[nodiscard]] std::optional<order_outcome> why_not(move_request& wanted) const;

  const keeper_view& keeper_;
  const keeper_context& at_;
  by_name<open_move> open_; // by connection
};

} // namespace cafnode::pool
