#pragma once

#include <string>

namespace cafnode::bench {

/// A new folder on a disk, gone with this object: files in memory would be synced for free.
class scratch_folder {
public:
  /// In `parent`; empty: where this program was started. Throws std::runtime_error when it cannot be made.
  explicit scratch_folder(const std::string& parent);
  ~scratch_folder();
  scratch_folder(const scratch_folder&) = delete;
  scratch_folder& operator=(const scratch_folder&) = delete;

  [[nodiscard]] const std::string& path() const noexcept { return path_; }

  /// From here on, notes every scratch folder that this process or a forked child makes.
  static void start_recording();

  /// Removes those that are still there, because their process was killed.
  static void remove_recorded();

private:
  std::string path_;
};

} // namespace cafnode::bench
