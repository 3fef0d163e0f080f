#pragma once

#include "conf/document.hpp"

#include <string>

namespace cafnode::conf {

/// The text of `file` with only those places changed in which `after` differs from `before`, which is the file's tree.
/// Comments, order and layout stay.
[[nodiscard]] std::string edited_text(const source& file, const document_node& before, const document_node& after);

} // namespace cafnode::conf
