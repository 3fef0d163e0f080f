#include "runtime/store/disk_folder.hpp"

#include "runtime/base/descriptor.hpp"
#include "runtime/base/volumes.hpp"
#include "runtime/store/disk_file.hpp"

#include <array>
#include <cerrno>
#include <charconv>
#include <dirent.h>
#include <fcntl.h>
#include <memory>
#include <mutex>
#include <optional>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>
#include <utility>

namespace cafnode::store {

namespace {

constexpr std::string_view lock_name{"lock"};

outcome<done> outcome_of(int returned) {
  return returned == 0 ? outcome<done>{done{}} : base::failure{errno};
}

/// An open folder, and the lock that makes it ours.
struct held_folder {
  held_folder(int opened, int locked) : folder{opened}, lock{locked} {}

  base::descriptor folder;
  base::descriptor lock;
};

using shared_folder = std::shared_ptr<const held_folder>;

result<shared_folder> hold_folder(const std::string& path);

outcome<std::vector<std::string>> names_in(int folder) {
  // A descriptor of its own: a stream takes the one that it is given, and where it stands is a matter of the
  // descriptor.
  const int own = ::openat(folder, ".", O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  const std::unique_ptr<DIR, int (*)(DIR*)> stream{own < 0 ? nullptr : ::fdopendir(own), &::closedir};
  if (!stream)
    return base::failure{errno};
  std::vector<std::string> names;
  errno = 0;
  while (const auto* entry = ::readdir(stream.get())) // NOLINT(concurrency-mt-unsafe): a stream of our own
    if (const std::string_view name{entry->d_name}; name != "." && name != ".." && name != lock_name)
      names.emplace_back(name);
  if (errno != 0)
    return base::failure{errno};
  return names;
}

class disk_folder final : public files {
public:
  disk_folder(std::string path, shared_folder held) : path_{std::move(path)}, held_{std::move(held)} {}

  outcome<std::unique_ptr<file>> open(std::string_view name, bool makes) override {
    return open_disk_file(held()->folder.get(), std::string{name}, makes);
  }

  [[nodiscard]] outcome<std::vector<std::string>> list() const override { return names_in(held()->folder.get()); }

  outcome<done> rename(std::string_view from, std::string_view to) override {
    const auto here = held();
    return outcome_of(
        ::renameat(here->folder.get(), std::string{from}.c_str(), here->folder.get(), std::string{to}.c_str()));
  }

  outcome<done> remove(std::string_view name) override {
    return outcome_of(::unlinkat(held()->folder.get(), std::string{name}.c_str(), 0));
  }

  outcome<done> sync_names() override { return outcome_of(::fsync(held()->folder.get())); }

  [[nodiscard]] std::string path_of(std::string_view name) const override {
    return name.empty() ? path_ : path_ + "/" + std::string{name};
  }

  [[nodiscard]] bool is_in_place() const override {
    const auto here = held();
    return leads_to(path_, here->folder.get()) && leads_to(path_of(lock_name), here->lock.get());
  }

  [[nodiscard]] result<done> settle_again() override;

private:
  [[nodiscard]] shared_folder held() const {
    const std::lock_guard guard{mutex_};
    return held_;
  }

  std::string path_;
  mutable std::mutex mutex_;
  shared_folder held_; // another one once the folder was removed
};

std::string folder_above(std::string path) {
  while (path.size() > 1 && path.back() == '/')
    path.pop_back();
  const auto slash = path.rfind('/');
  return slash == std::string::npos ? "." : path.substr(0, slash == 0 ? 1 : slash);
}

/// Makes the folder if it is missing, so that it is still there after a loss of power.
std::optional<fault> make_folder(const std::string& path) {
  if (::mkdir(path.c_str(), 0700) != 0)
    return errno == EEXIST ? std::nullopt : std::optional{system_fault(errno, "cannot make the folder " + path)};
  if (const auto synced = sync_name_of(path); !synced)
    return system_fault(synced.fault(), "cannot keep the new folder " + path);
  return std::nullopt;
}

/// The one above may have gone with it.
result<done> disk_folder::settle_again() {
  if (is_in_place())
    return done{};
  static_cast<void>(make_folder(folder_above(path_)));
  auto found = hold_folder(path_);
  if (!found)
    return base::failure{found.fault()};
  const auto names = names_in(found.value()->folder.get());
  if (!names)
    return base::failure{system_fault(names.fault(), path_ + " cannot be read")};
  if (!names.value().empty() && !leads_to(path_, held()->folder.get()))
    return base::failure{fault{"there are other files in its place",
                               "move them away, and the node goes on by itself; or stop it, to start with them"}};
  const std::lock_guard guard{mutex_};
  held_ = std::move(found).value();
  return done{};
}

/// Why others could look or write into it.
std::optional<fault> exposed(const std::string& path, int folder) {
  struct stat about {};

  if (::fstat(folder, &about) != 0)
    return system_fault(errno, "cannot look at " + path);
  if (about.st_uid != ::geteuid())
    return fault{path + " belongs to user " + std::to_string(about.st_uid) + ", not to this one (" +
                     std::to_string(::geteuid()) + ")",
                 "take a folder of your own, or change its owner", true};
  // Kubernetes opens each folder of a volume to its fsGroup at every mount.
  if (base::is_group_volume(about) && (about.st_mode & S_IRWXO) == 0 && ::fchmod(folder, 0700) == 0)
    return std::nullopt;
  if ((about.st_mode & 0077U) != 0)
    return fault{path + " lets others in", "run 'chmod 0700 " + path + "'", true};
  return std::nullopt;
}

/// A held lock says who has it.
fault held_by_another(const std::string& path, int lock) {
  std::array<char, 20> text{};
  const auto length = ::pread(lock, text.data(), text.size(), 0);
  const std::string who = length > 0 ? "process " + std::string{text.data(), static_cast<std::size_t>(length)} : "";
  return {path + " is in use by " + (who.empty() ? "another process" : who),
          "each node needs a folder of its own: stop that process, or give this node another name or folder"};
}

result<int> take_lock(const std::string& path, int folder) {
  const int lock = ::openat(folder, lock_name.data(), O_RDWR | O_CREAT | O_NOFOLLOW | O_CLOEXEC, 0600);
  if (lock < 0)
    return base::failure{system_fault(errno, path + "/lock cannot be opened")};
  if (::flock(lock, LOCK_EX | LOCK_NB) == 0) {
    const auto own = std::to_string(::getpid());
    static_cast<void>(::ftruncate(lock, 0) == 0 &&
                      ::pwrite(lock, own.data(), own.size(), 0) > 0); // only told to others
    return lock;
  }
  const auto wrong =
      errno == EWOULDBLOCK ? held_by_another(path, lock) : system_fault(errno, path + "/lock cannot be locked");
  ::close(lock);
  return base::failure{wrong};
}

result<shared_folder> hold_folder(const std::string& path) {
  if (auto wrong = make_folder(path))
    return base::failure{std::move(*wrong)};
  const int folder = ::open(path.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  if (folder < 0)
    return base::failure{system_fault(errno, "the folder " + path + " cannot be opened")};
  auto wrong = exposed(path, folder);
  const auto lock = wrong ? result<int>{base::failure{std::move(*wrong)}} : take_lock(path, folder);
  if (lock)
    return std::make_shared<const held_folder>(folder, lock.value());
  ::close(folder);
  return base::failure{lock.fault()};
}

} // namespace

outcome<done> sync_name_of(const std::string& path) {
  const base::descriptor above{::open(folder_above(path).c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC)};
  return outcome_of(above.get() < 0 ? -1 : ::fsync(above.get()));
}

outcome<done> replace_file(const std::string& path, std::string_view text) {
  const auto draft = path + ".new";
  ::unlink(draft.c_str());
  const auto content = open_disk_file(AT_FDCWD, draft, true);
  if (!content)
    return base::failure{content.fault()};
  auto written = content.value()->write(0, text);
  if (written)
    written = content.value()->sync();
  if (written)
    written = outcome_of(::renameat(AT_FDCWD, draft.c_str(), AT_FDCWD, path.c_str()));
  return written ? sync_name_of(path) : written;
}

result<std::unique_ptr<files>> open_folder(const std::string& path) {
  auto held = hold_folder(path);
  if (!held)
    return base::failure{held.fault()};
  return std::unique_ptr<files>{std::make_unique<disk_folder>(path, std::move(held).value())};
}

} // namespace cafnode::store
