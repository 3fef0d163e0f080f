#pragma once

namespace cafnode::bench {

/// Times calls of the C++ client for `caf-bench breadth`, until standard input ends. The environment names the node and
/// the key. Each line of input is a JSON object with `call` and its arguments. Each line of output has the call's
/// microseconds, or its error. Throws std::runtime_error if the login fails.
void serve_client_calls();

} // namespace cafnode::bench
