#include "bench/scratch_folder.hpp"

#include <fmt/format.h>

#include <filesystem>
#include <fstream>
#include <random>
#include <stdexcept>
#include <sys/mman.h>
#include <sys/stat.h>
#include <system_error>
#include <unistd.h>

namespace cafnode::bench {

namespace {

int recorded_paths = -1; // a file in memory that forked processes share: paths, each ended by a zero byte

std::string fresh_path_in(const std::string& parent) {
  std::random_device chance;
  return fmt::format("{}/caf-bench-{:08x}{:04x}", parent.empty() ? "." : parent, chance(), chance() & 0xffffU);
}

} // namespace

scratch_folder::scratch_folder(const std::string& parent) : path_{fresh_path_in(parent)} {
  // Recorded before it exists: there is no moment at which a kill would leave it behind.
  const bool is_recorded = recorded_paths < 0 || ::write(recorded_paths, path_.c_str(), path_.size() + 1) > 0;
  if (!is_recorded || ::mkdir(path_.c_str(), 0700) != 0)
    throw std::runtime_error{"no folder can be made in " + (parent.empty() ? std::string{"this one"} : parent)};
}

scratch_folder::~scratch_folder() {
  std::error_code failed;
  std::filesystem::remove_all(path_, failed);
}

void scratch_folder::start_recording() {
  recorded_paths = ::memfd_create("scratch folders", MFD_CLOEXEC);
}

void scratch_folder::remove_recorded() {
  std::ifstream paths{fmt::format("/proc/self/fd/{}", recorded_paths)};
  std::error_code failed;
  for (std::string path; std::getline(paths, path, '\0') && !paths.eof();)
    std::filesystem::remove_all(path, failed);
}

} // namespace cafnode::bench
