#pragma once

#include "runtime/base/points.hpp"

namespace cafnode::chaos {

/// While it stands, this wrong behaviour is on in its thread, and no other. `name` outlives it.
class one_mutant final : base::point_desk {
public:
  explicit one_mutant(std::string_view name) : name_{name} {}

  [[nodiscard]] bool was_reached() const noexcept { return was_reached_; }

private:
  bool fires(std::string_view) override { return false; }

  bool is_on(std::string_view mutant) override {
    was_reached_ = was_reached_ || mutant == name_;
    return mutant == name_;
  }

  std::string_view name_;
  bool was_reached_ = false;
  base::point_scope scope_{*this};
};

} // namespace cafnode::chaos
