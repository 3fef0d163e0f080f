#pragma once

#include "clients/cpp/error.hpp"

#include <chrono>
#include <functional>
#include <optional>
#include <string_view>
#include <vector>

namespace cafnode::strategy {

struct client_options {
  /// HOST, HOST:PORT or a URL. Without a scheme, TLS is used off loopback. One must answer, and tells of the others.
  std::vector<std::string> nodes{};
  std::string key{};
  std::string secret{};
  /// How long the strategy may be silent before its orders are cancelled; none: the node's default.
  std::optional<std::chrono::milliseconds> lease{};
  /// Bounds each request with its repetitions. At most a minute.
  std::chrono::milliseconds timeout{8'000};
  /// For nodes whose certificate is not from an authority that the system trusts.
  std::string ca_file{};
  /// Empty: a random name.
  std::string session{};
  bool cancel_on_disconnect = false;
  /// Go to the home of the key's first pool, and take what the exchange says before the cluster's log has it.
  bool early = true;
  /// Is told why a node is left, and the like. Empty: standard error.
  std::function<void(std::string_view)> warn{};
  /// With an exclusive key, `connect` waits until this copy holds it. False: call `wait_for_key` before trading.
  bool waits_for_key = true;
  /// Names the process to its runner. Empty: a random name.
  std::string copy{};
};

/// From CAF_GATEWAY (addresses), CAF_KEY, CAF_SECRET_FILE or CAF_SECRET, and CAF_GATEWAY_CA and CAF_COPY if they are
/// set.
[[nodiscard]] outcome<client_options> options_from_environment();

} // namespace cafnode::strategy
