#pragma once

#include "control/record_shelf.hpp"
#include "control/tree/tree_row.hpp"

/// The supervisor tree as the API writes it.
namespace cafnode::control {

namespace api {
struct restart_record;
struct tree_row;
} // namespace api

/// One row of /api/v1/tree.
[[nodiscard]] api::tree_row describe_tree_row(const tree_row& row, base::moment now);

/// A restart record, as text and in fields.
[[nodiscard]] api::restart_record describe_record(const kept_record& kept);

} // namespace cafnode::control
