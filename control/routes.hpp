#pragma once

#include "control/access.hpp"

#include <span>
#include <string_view>

namespace cafnode::control {

struct api_call;

struct route {
  std::string_view method;
  std::string_view head; // of the path, up to {name} or all of it
  std::string_view tail; // behind {name}
  bool has_name;
  scope needed;
  std::string_view parameters; // of the query, between spaces
  std::string_view flags;      // those of them that are true or false
  bool reads_body;
  void (*answer)(api_call&);
};

// The build writes both from control/api_tables.
[[nodiscard]] std::span<const route> all_routes() noexcept;
[[nodiscard]] std::string_view openapi_document() noexcept;

} // namespace cafnode::control
