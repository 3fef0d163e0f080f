#include "chaos/stage/run_folder.hpp"

#include "chaos/stage/machine_time.hpp"

#include <fmt/format.h>

#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <fcntl.h>
#include <fstream>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

namespace cafnode::chaos {

namespace {

constexpr std::string_view head = "caf-chaos-";
constexpr std::string_view lock_name = "caf-chaos.lock"; // what has none is not ours to take away
constexpr std::string_view kept_name = "kept";
constexpr int tries_max = 8;

/// Gives the lock of a folder, as a file that is open; -1: somebody has it, or there is none.
int lock_of(const std::filesystem::path& folder, int more_flags) {
  const int file = ::open((folder / lock_name).c_str(), O_RDWR | O_NOFOLLOW | O_CLOEXEC | more_flags, 0600);

  struct stat found {};

  // Whoever sweeps may have had it for a moment, and taken it away.
  if (file >= 0 && ::flock(file, LOCK_EX | LOCK_NB) == 0 && ::fstat(file, &found) == 0 && found.st_nlink > 0)
    return file;
  if (file >= 0)
    ::close(file);
  return -1;
}

bool is_kept(const std::filesystem::path& folder) {
  struct stat found {};

  const auto now = std::chrono::duration_cast<std::chrono::seconds>(machine_wall().time_since_epoch()).count();
  constexpr std::int64_t day = 86'400;
  return ::stat((folder / kept_name).c_str(), &found) == 0 && now - found.st_mtime < run_folder::kept_days * day;
}

void sweep(const std::filesystem::path& where) {
  std::error_code bad;
  for (std::filesystem::directory_iterator each{where, bad}, end; !bad && each != end; each.increment(bad)) {
    const auto folder = each->path();
    const int lock = folder.filename().string().starts_with(head) ? lock_of(folder, 0) : -1;
    if (lock < 0)
      continue;
    std::error_code ignored; // the next runner tries again
    if (!is_kept(folder))
      std::filesystem::remove_all(folder, ignored);
    ::close(lock);
  }
}

} // namespace

base::result<run_folder, std::string> run_folder::make(const std::filesystem::path& where) {
  sweep(where);
  for (int i = 0; i < tries_max; ++i) {
    auto pattern = (where / fmt::format("{}XXXXXX", head)).string();
    if (::mkdtemp(pattern.data()) == nullptr)
      return base::failure{fmt::format("no folder can be made in {}: {}", where.string(), std::strerror(errno))};
    if (const int lock = lock_of(pattern, O_CREAT); lock >= 0)
      return run_folder{pattern, lock};
  }
  return base::failure{fmt::format("no folder in {} can be locked", where.string())};
}

run_folder::~run_folder() {
  std::error_code ignored; // the next runner takes it away
  if (!path_.empty() && !is_kept(path_))
    std::filesystem::remove_all(path_, ignored);
  if (lock_ >= 0)
    ::close(lock_);
}

void run_folder::keep() {
  std::ofstream{path_ / kept_name} << "This run was kept for inspection.\n";
}

} // namespace cafnode::chaos
