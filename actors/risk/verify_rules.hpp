#pragma once

#include <string>
#include <vector>

namespace cafnode::risk {

class rule_book;

/// Names each row of the rules that contradicts another row. Pure.
[[nodiscard]] std::vector<std::string> verify(const rule_book& rules);

} // namespace cafnode::risk
