#pragma once

#include "runtime/base/secret.hpp"

#include <array>
#include <optional>
#include <string_view>

namespace cafnode::ctl {

/// While this lives, the terminal on standard input shows nothing that is typed. It shows it again afterwards, also if
/// a signal ends the program. Unread input is then dropped, so that the rest of a pasted key never reaches the shell.
/// Only one may exist at a time.
class hidden_input {
public:
  hidden_input();
  ~hidden_input();
  hidden_input(const hidden_input&) = delete;
  hidden_input& operator=(const hidden_input&) = delete;

  /// False: standard input is no terminal.
  [[nodiscard]] bool is_open() const noexcept { return is_open_; }

  /// Asks on standard error, and reads a line, without the blanks around it. None: the input has ended.
  [[nodiscard]] std::optional<base::secret> ask(std::string_view question) const;

private:
  bool is_open_ = false;
  bool has_handlers_ = false;
  std::array<void (*)(int), 5> earlier_handlers_{};
};

} // namespace cafnode::ctl
