#pragma once

#include "tests/support/source_tree.hpp"

#include <fstream>
#include <string>
#include <vector>

namespace cafnode::pool {

/// The records of a file below this folder: a line of hexadecimal digits each.
inline std::vector<std::string> stored_records(const std::string& name) {
  std::ifstream file{test::source_tree() + "/tests/actors/pool/" + name};
  std::vector<std::string> all;
  for (std::string line; std::getline(file, line);) {
    auto& bytes = all.emplace_back();
    for (std::size_t at = 0; at < line.size(); at += 2)
      bytes += static_cast<char>(std::stoi(line.substr(at, 2), nullptr, 16));
  }
  return all;
}

} // namespace cafnode::pool
