#pragma once

#include "runtime/net/http_ask.hpp"

#include <string_view>

namespace cafnode::net {

struct http_stream_calls {
  std::function<bool(std::string_view line)> on_line; // false: enough
  /// Once. An answer with a status of 300 or more is given whole, and not in lines.
  std::function<void(http_outcome)> on_end;
};

/// Asks over a connection of its own, and hands over each line of the answer as it comes. The deadline is for the dial
/// alone, and `answer_bytes_max` for one line. The calls are made as `done` is by `ask_http`.
[[nodiscard]] std::unique_ptr<http_ask> stream_http(boost::asio::io_context& io, const http_ask_options& options,
                                                    const http_question& question, http_stream_calls calls);

} // namespace cafnode::net
