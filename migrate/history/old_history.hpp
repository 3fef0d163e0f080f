#pragma once

#include "history/store.hpp"

namespace cafnode::migrate {

/// The history::store::converter for a file of format 1.
[[nodiscard]] history::store_result<history::stored> convert_history(control::sqlite_file& file);

/// As history::decode, for the rows in a backup of any release up to this one.
[[nodiscard]] std::optional<history::batch> decode_any_history(std::string_view bytes);

} // namespace cafnode::migrate
