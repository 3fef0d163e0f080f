#pragma once

#include "chaos/life/world.hpp"
#include "chaos/plan/user_operation.hpp"

#include <cstddef>
#include <string>
#include <vector>

namespace cafnode::chaos {

/// Those who place, edit and cancel orders over the nodes of a world, as over the control API: they ask the order
/// service, wait 5 s for an answer, and know of their orders what they were told. What they are answered is in the
/// told_log of the node.
class users {
public:
  /// `where` outlives it.
  explicit users(world& where);

  /// Somebody asks for it now. False: there is nobody to ask, or no order yet that it could aim at.
  bool ask(std::size_t index, const user_operation& wanted);

  /// They know of no order any more.
  void forget();

private:
  /// An order as its user last wanted it.
  struct own_order {
    std::string label;
    user_operation wanted;
  };

  [[nodiscard]] own_order* aim(const user_operation& wanted);
  bool edit(std::size_t index, const user_operation& wanted, own_order& which);
  template<class Question>
  bool ask_gate(std::size_t index, const user_operation& wanted, Question question, std::string label);

  world& world_;
  std::vector<connection_plan> connections_;
  std::vector<std::vector<own_order>> orders_; // by connection, as the node told them
};

} // namespace cafnode::chaos
