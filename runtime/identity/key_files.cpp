#include "runtime/identity/key_files.hpp"

#include "runtime/base/descriptor.hpp"
#include "runtime/base/volumes.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cerrno>
#include <cstdlib>
#include <fcntl.h>
#include <filesystem>
#include <optional>
#include <sys/stat.h>
#include <system_error>
#include <unistd.h>

namespace cafnode::identity {

namespace {

constexpr std::size_t file_max = std::size_t{64} << 10U;
constexpr mode_t others_write = 0022;

fault system_fault(std::string_view what, const std::string& path, int error) {
  return {fmt::format("cannot {} {}: {}", what, path, std::generic_category().message(error)),
          "check the path, and that this user may do it"};
}

std::string folder_of(const std::string& path) {
  const auto folder = std::filesystem::path{path}.parent_path().string();
  return folder.empty() ? "." : folder;
}

bool is_trusted(uid_t owner) {
  return owner == 0 || owner == ::geteuid();
}

/// Whether others could put another file in the place of one in this folder, or of the folder itself. Where only owners
/// may rename (/tmp), they could not; but no key is written where others may write at all.
std::optional<fault> open_to_others(const std::string& path, bool is_written) {
  std::error_code failed;
  auto folder = std::filesystem::canonical(folder_of(path), failed);
  if (failed)
    return system_fault("open the folder of", path, failed.value());
  for (bool is_nearest = true;; is_nearest = false, folder = folder.parent_path()) {
    struct stat about {};

    if (::stat(folder.c_str(), &about) != 0)
      return system_fault("look at", folder.string(), errno);
    const bool is_safe = (about.st_mode & others_write) == 0 ||
                         ((about.st_mode & S_ISVTX) != 0 && !(is_nearest && is_written)) ||
                         base::is_volume(folder.string(), about);
    if (!is_trusted(about.st_uid))
      return fault{
          fmt::format("the folder {} belongs to another user, who could replace what is in it", folder.string()),
          "take a folder of your own"};
    if (!is_safe)
      return fault{fmt::format("others can write into the folder {}", folder.string()),
                   folder == "/tmp" || folder == "/var/tmp" // everybody's, and have to stay so
                       ? "take a folder of your own"
                       : fmt::format("run 'chmod go-w {}', or take a folder of your own", folder.string())};
    if (folder == folder.root_path())
      return std::nullopt;
  }
}

/// `closed`: the bits of the mode that a file must not have.
result<base::wiped_text> read_file(const std::string& path, mode_t closed) {
  std::error_code failed;
  const auto target = std::filesystem::canonical(path, failed).string(); // a link may lead into another folder
  if (failed)
    return base::failure{system_fault("read", path, failed.value())};
  for (const auto& each : {path, target})
    if (auto wrong = open_to_others(each, false))
      return base::failure{std::move(*wrong)};
  const base::descriptor file{::open(path.c_str(), O_RDONLY | O_CLOEXEC | O_NONBLOCK | O_NOCTTY)};

  struct stat about {};

  if (file.get() < 0 || ::fstat(file.get(), &about) != 0)
    return base::failure{system_fault("read", path, errno)};
  if (!S_ISREG(about.st_mode))
    return base::failure{fault{path + " is not a plain file", "take one that 'cafctl tls' made"}};
  if (!is_trusted(about.st_uid))
    return base::failure{fault{path + " belongs to another user", "make it your own with chown"}};
  if ((base::mode_without_volume_group(path, about) & closed) != 0)
    return base::failure{fault{fmt::format("{} has mode {:04o}: others can get at it", path, about.st_mode & 07777U),
                               fmt::format("run 'chmod {} {}'", closed == others_write ? "go-w" : "600", path)}};
  base::wiped_text text(file_max + 1, '\0');
  std::size_t had = 0;
  for (ssize_t more = 1; more > 0 && had < text.size(); had += static_cast<std::size_t>(std::max<ssize_t>(more, 0)))
    if (more = ::read(file.get(), text.data() + had, text.size() - had); more < 0)
      return base::failure{system_fault("read", path, errno)};
  if (had > file_max)
    return base::failure{fault{path + " is larger than 64 KiB", "take a file that 'cafctl tls' made"}};
  text.resize(had);
  return text;
}

/// A file under a name of its own, which goes with this.
class draft {
public:
  explicit draft(const std::string& path)
      : name_{folder_of(path) + "/.draft-XXXXXX"}, file_{::mkostemp(name_.data(), O_CLOEXEC)} {}

  draft(const draft&) = delete;
  draft& operator=(const draft&) = delete;

  ~draft() {
    if (file_.get() >= 0)
      ::unlink(name_.c_str());
  }

  [[nodiscard]] const std::string& name() const noexcept { return name_; }

  [[nodiscard]] bool give_to(uid_t owner, gid_t group) { return ::fchown(file_.get(), owner, group) == 0; }

  /// All of it, on the disk. False: errno has why.
  [[nodiscard]] bool fill(std::string_view text, mode_t mode) {
    if (file_.get() < 0 || ::fchmod(file_.get(), mode) != 0)
      return false;
    while (!text.empty()) {
      const auto taken = ::write(file_.get(), text.data(), text.size());
      if (taken < 0 && errno != EINTR)
        return false;
      text.remove_prefix(static_cast<std::size_t>(std::max<ssize_t>(taken, 0)));
    }
    return ::fsync(file_.get()) == 0;
  }

private:
  std::string name_;
  base::descriptor file_;
};

/// Whatever happens to the power, the names are there from now on.
result<bool> keep_names(const std::string& path) {
  const base::descriptor folder{::open(folder_of(path).c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC)};
  if (folder.get() < 0 || ::fsync(folder.get()) != 0)
    return base::failure{system_fault("keep", path, errno)};
  return true;
}

fault link_fault(const std::string& path, int error) {
  if (error == EEXIST)
    return {path + " is there already, and no key is ever overwritten", "take another name, or move it away", true};
  return system_fault("make", path, error);
}

} // namespace

result<base::wiped_text> read_secret_file(const std::string& path) {
  constexpr mode_t closed = 0037; // a service may read it through its group
  return read_file(path, closed);
}

result<base::wiped_text> read_public_file(const std::string& path) {
  return read_file(path, others_write);
}

result<bool> write_new_file(const std::string& path, std::string_view text, readers who) {
  if (auto wrong = open_to_others(path, true))
    return base::failure{std::move(*wrong)};
  draft written{path};
  if (!written.fill(text, who == readers::owner ? 0600 : 0644))
    return base::failure{system_fault("write", path, errno)};
  if (::link(written.name().c_str(), path.c_str()) != 0) // unlike rename, it replaces nothing
    return base::failure{link_fault(path, errno)};
  return keep_names(path);
}

result<bool> replace_secret_file(const std::string& path, std::string_view text, const std::string& kept) {
  if (auto wrong = open_to_others(path, true))
    return base::failure{std::move(*wrong)};

  struct stat about {};

  if (::lstat(path.c_str(), &about) != 0)
    return base::failure{system_fault("look at", path, errno)};
  if (!S_ISREG(about.st_mode))
    return base::failure{fault{path + " only leads to a file", "name the file itself"}};
  draft written{path};
  // Whoever may read the old one, a service through its group, may read the new one.
  if (!written.fill(text, 0600 | (about.st_mode & S_IRGRP)) || !written.give_to(about.st_uid, about.st_gid))
    return base::failure{system_fault("write", path, errno)};
  std::error_code ignored;
  const int linked = ::link(path.c_str(), kept.c_str()) == 0 ? 0 : errno;
  // A renewal that was cut short may have got as far as this.
  if (linked != 0 && !std::filesystem::equivalent(path, kept, ignored))
    return base::failure{link_fault(kept, linked)};
  if (auto synced = keep_names(kept); !synced) // the old key must outlast a loss of power before it is replaced
    return synced;
  if (::rename(written.name().c_str(), path.c_str()) != 0)
    return base::failure{system_fault("replace", path, errno)};
  return keep_names(path);
}

} // namespace cafnode::identity
