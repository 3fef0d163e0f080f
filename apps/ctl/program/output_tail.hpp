#pragma once

#include <memory>
#include <string>
#include <string_view>

namespace cafnode::ctl {

/// Copies what a process writes to standard output, and keeps the end. It has a thread of its own, so that neither a
/// flood nor a slow reader holds up the runner.
class output_tail {
public:
  static constexpr std::size_t bytes_max = 4'096;

  /// Reads `descriptor` to its end, and closes it.
  explicit output_tail(int descriptor);

  /// Whole lines, without control characters and without `secret`. It waits a moment for the end of the output.
  [[nodiscard]] std::string last_lines(std::string_view secret) const;

private:
  struct state;

  std::shared_ptr<state> state_; // shared with the thread, which may outlive this
};

} // namespace cafnode::ctl
