#include "apps/ctl/setup/hidden_input.hpp"

#include "apps/ctl/last_words.hpp"
#include "runtime/base/spelling.hpp"
#include "runtime/base/standard_output.hpp"
#include "runtime/base/wiped_text.hpp"

#include <csignal>
#include <termios.h>
#include <unistd.h>

namespace cafnode::ctl {

namespace {

constexpr std::array handled_signals{SIGINT, SIGTERM, SIGHUP, SIGQUIT, SIGTSTP};

termios earlier_mode{}; // a signal handler reads it

void restore_terminal() noexcept {
  ::tcsetattr(STDIN_FILENO, TCSAFLUSH, &earlier_mode);
}

void restore_and_end(int number) noexcept {
  restore_terminal();
  end_interrupted(number);
}

} // namespace

hidden_input::hidden_input() {
  if (::tcgetattr(STDIN_FILENO, &earlier_mode) != 0)
    return;
  // Ctrl-Z is ignored: the shell would turn the echo on, and leave it on when the program continues.
  for (std::size_t place = 0; place < handled_signals.size(); ++place) {
    const int number = handled_signals[place];
    earlier_handlers_.at(place) =
        number == SIGTSTP ? std::signal(number, SIG_IGN) : std::signal(number, restore_and_end);
  }
  termios silent = earlier_mode;
  silent.c_lflag = (silent.c_lflag | ICANON) & ~static_cast<tcflag_t>(ECHO | ECHONL);
  has_handlers_ = true;
  is_open_ = ::tcsetattr(STDIN_FILENO, TCSAFLUSH, &silent) == 0;
}

hidden_input::~hidden_input() {
  if (!has_handlers_)
    return;
  restore_terminal();
  for (std::size_t place = 0; place < handled_signals.size(); ++place)
    std::signal(handled_signals[place], earlier_handlers_.at(place));
}

std::optional<base::secret> hidden_input::ask(std::string_view question) const {
  constexpr std::size_t line_bytes_max = 4096; // a terminal holds no longer line
  base::write_error(question);
  base::wiped_text typed(line_bytes_max, '\0');
  const auto count = ::read(STDIN_FILENO, typed.data(), typed.size());
  base::write_error("\n");
  if (count <= 0)
    return std::nullopt;
  typed.resize(static_cast<std::size_t>(count));
  return base::secret{std::string{base::trim_blanks(typed)}};
}

} // namespace cafnode::ctl
