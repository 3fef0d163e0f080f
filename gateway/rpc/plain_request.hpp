#pragma once

#include "gateway/rpc/json.hpp"

#include <array>
#include <span>
#include <string_view>

namespace cafnode::gateway {

/// A request as views of its frame, or of its parsed form.
struct request_view {
  std::string_view id; // JSON; empty: there is none
  std::string_view method;
  std::span<const param> params;
  std::string_view fault{}; // why it is no request; empty: it is one
};

/// Reads a request in place if it is plain, as orders are: well-formed, with no list or object among its parameters,
/// no escape and no exponent, and only ASCII. It then gives what `parse_json` and `read_request` would.
class plain_request_reader {
public:
  static constexpr std::size_t params_max = 16;

  /// None: it is not plain. Valid for as long as `text` is, until the next call.
  [[nodiscard]] std::optional<request_view> read(std::string_view text) noexcept;

private:
  std::array<param, params_max> params_;
};

} // namespace cafnode::gateway
