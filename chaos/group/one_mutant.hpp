#pragma once

#include "runtime/base/points.hpp"

namespace cafnode::chaos {

/// While it stands, this wrong behaviour is on in its thread, and no other. `name` outlives it.
class one_mutant final : base::point_desk {
public:
  explicit one_mutant(std::string_view name) : name_{name} {}

private:
  bool fires(std::string_view) override { return false; }

  bool is_on(std::string_view mutant) override { return mutant == name_; }

  std::string_view name_;
  base::point_scope scope_{*this};
};

} // namespace cafnode::chaos
