#pragma once

#include "runtime/base/result.hpp"

#include <chrono>
#include <filesystem>
#include <memory>
#include <string>
#include <thread>

namespace cafnode::chaos {

/// A file system in memory, mounted on a folder where only this thread and what it starts from now on can see it.
class small_disk {
public:
  /// Without root it takes a user namespace, which a process can enter only while it has one thread.
  [[nodiscard]] static base::result<std::unique_ptr<small_disk>, std::string> mount_on(std::filesystem::path folder);

  explicit small_disk(std::filesystem::path mounted) : folder_{std::move(mounted)} {}

  ~small_disk();
  small_disk(const small_disk&) = delete;
  small_disk& operator=(const small_disk&) = delete;

  /// Grows a file until no room is left, and keeps it so.
  void fill(std::chrono::milliseconds full_after);

  /// Removes that file.
  void free();

private:
  std::filesystem::path folder_;
  std::jthread filler_;
};

} // namespace cafnode::chaos
