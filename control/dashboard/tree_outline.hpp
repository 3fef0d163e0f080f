#pragma once

#include "control/tree/tree_row.hpp"

#include <cstddef>
#include <string>
#include <vector>

namespace cafnode::control {

/// The parameters of GET /api/v1/dashboard/tree.
struct outline_request {
  std::string match{};
  bool only_troubled = false;
  std::string keep{};
  std::size_t siblings_max = 16;
  std::size_t rows_max = 200;
};

/// The children of the supervisor at `path` that are left out for lack of room.
struct tree_fold {
  std::string path;
  std::size_t children = 0;
  std::size_t troubled = 0;
};

struct tree_outline {
  std::vector<tree_row> rows;
  std::vector<tree_fold> folds;
  std::size_t troubled = 0; // in the whole tree
};

/// Chooses the rows that matter most, with their supervisors. `rows` and the result are depth first. Pure.
[[nodiscard]] tree_outline outline_tree(const std::vector<tree_row>& rows, const outline_request& request);

} // namespace cafnode::control
