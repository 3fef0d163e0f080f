#pragma once

#include "chaos/stage/line_finder.hpp"

namespace cafnode::chaos {

/// Like `find_line`, for a connection that may be far from the exchange while others are busy: finds the one link that
/// carries a request in every window in which the connection is made to `ask`, and falls quiet when it is not. The
/// window grows until it spans a round trip, up to 640 ms. None: it cannot ask, or no link behaves so within 15 s.
[[nodiscard]] std::optional<std::int64_t> probe_link(const std::function<request_counts()>& counts,
                                                     const std::function<bool()>& ask);

/// Whether the server that `counts` its requests is the one that a connection asks. For requests that are dear, and
/// belong to no link: it asks six times at most, and four times a request must follow at once, and then none for
/// longer.
[[nodiscard]] bool probe_server(const std::function<request_counts()>& counts, const std::function<bool()>& ask);

} // namespace cafnode::chaos
