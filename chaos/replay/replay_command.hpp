#pragma once

#include <string>

namespace cafnode::chaos {

struct replay_options {
  std::string file;
  std::string venue; // that it has to be of; empty: any
  bool as_json = false;
};

/// `caf-chaos replay`. 0: all was read; 1: something was not; 2: the file cannot be replayed.
[[nodiscard]] int run_replay(const replay_options& options);

} // namespace cafnode::chaos
