#pragma once

#include "conf/decoder.hpp"
#include "conf/document.hpp"
#include "conf/egress_source.hpp"

namespace cafnode::conf {

/// Whether the text has a proxy on each line, as opposed to JSON or YAML.
[[nodiscard]] bool is_line_list(const source& text);

/// Reads the `entries` of a document, or else the lines of the text. A bad or repeated row is left out with a warning.
/// No usable row at all is an error, and so is a password or a reference that the rules forbid. No fault has an
/// excerpt.
[[nodiscard]] proxy_list read_proxy_rows(const source& text, const document_node* entries, const proxy_rules& rules);

} // namespace cafnode::conf
