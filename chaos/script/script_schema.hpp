#pragma once

#include <string>

namespace cafnode::chaos {

/// A JSON Schema (draft 7) of chaos scripts, for editors. It knows the keys, and each fault with its parameters; names,
/// ranges and contradictions are left to `caf-chaos validate`.
[[nodiscard]] std::string script_schema();

} // namespace cafnode::chaos
