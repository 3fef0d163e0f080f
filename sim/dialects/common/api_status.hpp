#pragma once

#include <string>

namespace cafnode::sim {

/// An exchange's error code with its message; 0 is success.
struct api_status {
  int code = 0;
  std::string message = "OK";

  [[nodiscard]] bool failed() const { return code != 0; }
};

} // namespace cafnode::sim
