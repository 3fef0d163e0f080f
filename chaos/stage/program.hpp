#pragma once

#include "runtime/base/result.hpp"

#include <chrono>
#include <filesystem>
#include <string>
#include <sys/types.h>
#include <utility>
#include <vector>

namespace cafnode::chaos {

/// A program that runs beside this one, and ends with it, however it ends. Only the thread that started it may go on to
/// use it, and has to live as long.
class program {
public:
  struct start {
    std::filesystem::path file;
    std::vector<std::string> arguments; // the environment is ours
    std::filesystem::path log;          // gets all that it writes; appended to
  };

  program() = default;

  explicit program(pid_t id) : id_{id} {}

  program(program&& other) noexcept : id_{std::exchange(other.id_, 0)} {}

  program& operator=(program&& other) noexcept;

  ~program() { stop(std::chrono::seconds{15}); }

  /// The fault says why it could not be started.
  [[nodiscard]] static base::result<program, std::string> run(const start& what);

  [[nodiscard]] bool is_running();

  void signal(int number) const;

  /// It, and all that it has started: parents before their children.
  [[nodiscard]] std::vector<pid_t> family() const;

  void signal_family(int number) const;

  /// Asks it to end, and kills it when it has not by then.
  void stop(std::chrono::milliseconds grace);

  void kill();

  [[nodiscard]] pid_t id() const noexcept { return id_; }

private:
  pid_t id_ = 0; // 0: there is none, or it has ended and was waited for
};

} // namespace cafnode::chaos
