#include "runtime/store/disk_file.hpp"

#include "runtime/base/descriptor.hpp"
#include "runtime/base/disk_pace.hpp"

#include <algorithm>
#include <atomic>
#include <cerrno>
#include <fcntl.h>
#include <linux/fs.h>
#include <linux/magic.h>
#include <sys/ioctl.h>
#include <sys/stat.h>
#include <sys/vfs.h>
#include <unistd.h>

namespace cafnode::store {

namespace {

constexpr std::size_t zeros_at_once = std::size_t{1} << 20U;

outcome<std::uint64_t> length_of(int descriptor) {
  struct stat about {};

  if (::fstat(descriptor, &about) != 0)
    return base::failure{errno};
  return static_cast<std::uint64_t>(about.st_size);
}

/// On btrfs a write takes new room even where the file has some, unless the file was marked while it was empty.
void overwrite_in_place(int descriptor) {
  struct statfs about {};

  int flags = 0;
  if (::fstatfs(descriptor, &about) != 0 || static_cast<std::uint32_t>(about.f_type) != BTRFS_SUPER_MAGIC ||
      ::ioctl(descriptor, FS_IOC_GETFLAGS, &flags) != 0)
    return;
  flags = (flags | FS_NOCOW_FL) & ~FS_COMPR_FL;
  ::ioctl(descriptor, FS_IOC_SETFLAGS, &flags);
}

class disk_file final : public file {
public:
  explicit disk_file(int number) : file_{number} {
    if (const auto found = length_of(number))
      end_ = found.value();
  }

  [[nodiscard]] outcome<std::size_t> read(std::uint64_t at, std::span<char> into) const override;
  [[nodiscard]] outcome<done> write(std::uint64_t at, std::string_view bytes) override;
  [[nodiscard]] outcome<done> reserve(std::uint64_t size) override;

  [[nodiscard]] outcome<done> sync() override {
    return ::fdatasync(file_.get()) == 0 ? outcome<done>{done{}} : base::failure{errno};
  }

  [[nodiscard]] outcome<std::uint64_t> size() const override { return length_of(file_.get()); }

  [[nodiscard]] bool is_at(const std::string& path) const override {
    const auto now = size();
    return leads_to(path, file_.get()) && now && now.value() >= end_; // or somebody has cut it short
  }

private:
  base::descriptor file_;
  std::atomic<std::uint64_t> end_{0}; // it is at least so long
};

outcome<std::size_t> disk_file::read(std::uint64_t at, std::span<char> into) const {
  std::size_t had = 0;
  while (had < into.size()) {
    const auto more = ::pread(file_.get(), into.data() + had, into.size() - had, static_cast<off_t>(at + had));
    if (more < 0 && errno == EINTR)
      continue;
    if (more < 0)
      return base::failure{errno};
    if (more == 0)
      break;
    had += static_cast<std::size_t>(more);
  }
  return had;
}

outcome<done> disk_file::write(std::uint64_t at, std::string_view bytes) {
  base::wait_for_disk();
  while (!bytes.empty()) {
    const auto taken = ::pwrite(file_.get(), bytes.data(), bytes.size(), static_cast<off_t>(at));
    if (taken < 0 && errno == EINTR)
      continue;
    if (taken < 0)
      return base::failure{errno};
    at += static_cast<std::uint64_t>(taken);
    bytes.remove_prefix(static_cast<std::size_t>(taken));
  }
  end_ = std::max<std::uint64_t>(end_, at); // one thread writes
  return done{};
}

/// By zeros that are really written: where room is only promised, the file system has to note at each sync which part
/// of it is in use now.
outcome<done> disk_file::reserve(std::uint64_t size) {
  overwrite_in_place(file_.get());
  const std::string zeros(static_cast<std::size_t>(std::min<std::uint64_t>(size, zeros_at_once)), '\0');
  for (std::uint64_t at = 0; at < size; at += zeros.size())
    if (auto written = write(at, std::string_view{zeros}.substr(0, static_cast<std::size_t>(size - at))); !written)
      return written;
  return done{};
}

} // namespace

std::string_view copy_on_write_name(std::uint32_t file_system_type) noexcept {
  switch (file_system_type) {
  case BTRFS_SUPER_MAGIC:
    return "btrfs";
  case 0x2fc12fc1:
    return "ZFS";
  case 0xca451a4e:
    return "bcachefs";
  default:
    return {};
  }
}

std::string copy_on_write_warning(const std::string& folder) {
  struct statfs about {};

  const auto name = ::statfs(folder.c_str(), &about) == 0 ? copy_on_write_name(static_cast<std::uint32_t>(about.f_type))
                                                          : std::string_view{};
  if (name.empty())
    return {};
  return folder + " is on " + std::string{name} +
         ", which copies on write: " + (name == "btrfs" ? "after a snapshot, or without room for metadata, " : "") +
         "the room that the journal reserves does not hold, and on a full disk cancels are kept in memory only; keep "
         "room free there";
}

bool leads_to(const std::string& path, int descriptor) {
  struct stat there {};

  struct stat here {};

  return ::stat(path.c_str(), &there) == 0 && ::fstat(descriptor, &here) == 0 && there.st_dev == here.st_dev &&
         there.st_ino == here.st_ino;
}

outcome<std::unique_ptr<file>> open_disk_file(int folder, const std::string& name, bool makes) {
  const int flags = O_RDWR | O_NOFOLLOW | O_CLOEXEC | (makes ? O_CREAT : 0);
  const int number = ::openat(folder, name.c_str(), flags, 0600);
  if (number < 0)
    return base::failure{errno};
  return std::unique_ptr<file>{std::make_unique<disk_file>(number)};
}

} // namespace cafnode::store
