#pragma once

#include "chaos/stage/hosted_maker.hpp"

namespace cafnode::chaos {

/// The stage's program: a runner with the shipped maker beside each node. Of one thread.
class own_makers {
public:
  struct host {
    std::string node; // the path of its unix socket
    std::filesystem::path log;
    program runner{};
  };

  own_makers(std::filesystem::path programs, const std::filesystem::path& folder, std::vector<host> hosts)
      : programs_{std::move(programs)}, secret_file_{folder / "maker.secret"}, hosts_{std::move(hosts)} {}

  /// Makes the key, and waits until one copy holds it and all others wait. Empty: done.
  [[nodiscard]] std::string start();

  /// Starts that host's runner if it has ended and the node answers, as a service manager would. Empty: no fault.
  [[nodiscard]] std::string keep_running(std::size_t place);

  [[nodiscard]] program& runner(std::size_t place) noexcept { return hosts_[place].runner; }

private:
  std::filesystem::path programs_;
  std::filesystem::path secret_file_;
  std::vector<host> hosts_;
};

} // namespace cafnode::chaos
