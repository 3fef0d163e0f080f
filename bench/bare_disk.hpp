#pragma once

#include <string>
#include <string_view>
#include <sys/types.h>

namespace cafnode::bench {

/// What the disk takes for a record alone, in a file whose blocks are there as those of the journal are.
class bare_disk {
public:
  /// Throws std::runtime_error when the folder takes no files.
  explicit bare_disk(const std::string& folder);
  ~bare_disk();
  bare_disk(const bare_disk&) = delete;
  bare_disk& operator=(const bare_disk&) = delete;

  void sync(std::string_view record);

  void sync_one() { sync(record_); }

private:
  int file_;
  std::string record_;
  off_t at_ = 0;
};

} // namespace cafnode::bench
