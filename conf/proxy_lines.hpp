#pragma once

#include "conf/decoder.hpp"
#include "conf/document.hpp"
#include "conf/egress_source.hpp"

namespace cafnode::conf {

/// Whether the text has a proxy on each line, as opposed to JSON or YAML.
[[nodiscard]] bool is_line_list(const source& text);

/// Reads such a text for `rules.listed_for`. A bad or repeated line is left out with a warning; no usable line at all,
/// or a password where the rules allow none, is an error. No fault has an excerpt.
[[nodiscard]] proxy_list read_proxy_lines(const source& text, const proxy_rules& rules);

} // namespace cafnode::conf
