#include "history/shared_file.hpp"

#include "control/config/store_folder.hpp"
#include "history/rows.hpp"
#include "runtime/base/descriptor.hpp"

#include <fmt/format.h>

#include <cerrno>
#include <fcntl.h>
#include <fstream>
#include <sys/stat.h>
#include <unistd.h>

namespace cafnode::history {

namespace {

using control::store_result;
using control::stored;

constexpr std::uint64_t file_bytes_max = std::uint64_t{1} << 41U; // the retention and the disk bound it sooner

// The offsets are those of https://sqlite.org/fileformat2.html.
constexpr std::streamoff schema_cookie_offset = 40; // in the first page
constexpr std::streamoff user_version_offset = 60;
constexpr std::streamoff first_frame_offset = 32; // in the log; a frame begins with the number of its page
constexpr std::streamoff first_frames_page_offset = first_frame_offset + 24;

/// Zero beyond the end of the file.
std::uint32_t big_endian_at(const std::string& path, std::streamoff offset) {
  std::array<char, 4> bytes{};
  std::ifstream{path, std::ios::binary}.seekg(offset).read(bytes.data(), std::ssize(bytes));
  std::uint32_t number = 0;
  for (const char byte : bytes)
    number = number << 8U | static_cast<unsigned char>(byte);
  return number;
}

/// A seal is a new schema cookie. Its low 16 bits follow from the file's cookie, and its other bits are random. The
/// cookie serves because VACUUM and the backup API change it too, so their copies differ from the original.
std::uint32_t seal_bits_for(std::uint32_t cookie) noexcept {
  return (cookie + 1) * 2'654'435'761U >> 16U;
}

/// A log without a seal is from before the file was converted, or follows another program's checkpoint, and has to be
/// trusted.
bool is_log_of_other_file(const std::string& path) {
  const auto log = path + "-wal";
  if (big_endian_at(log, first_frame_offset) != 1 ||
      big_endian_at(log, first_frames_page_offset + user_version_offset) != format)
    return false;
  const auto seal = big_endian_at(log, first_frames_page_offset + schema_cookie_offset);
  const auto cookie = big_endian_at(path, schema_cookie_offset); // it is the seal once a checkpoint has begun
  return cookie != seal && (seal & 0xffffU) != seal_bits_for(cookie);
}

} // namespace

store_result<shared_file> shared_file::open(const std::string& path) {
  if (base::descriptor{::open(path.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600)}.get() < 0 &&
      errno != EEXIST)
    return base::failure{control::system_fault(errno, "cannot make " + path)};
  if (is_log_of_other_file(path))
    for (const auto& left : {path + "-shm", path + "-wal"})
      if (::unlink(left.c_str()) != 0 && errno != ENOENT)
        return base::failure{control::system_fault(errno, "cannot remove " + left + ", which is of another file")};
  auto file = control::sqlite_file::open(path, file_bytes_max, nullptr, control::sqlite_mode::shared);
  if (!file)
    return base::failure{file.fault()};
  return shared_file{std::move(file).value()};
}

shared_file::stamp shared_file::stamp_of(const std::string& path) {
  struct stat file {};

  if (::stat(path.c_str(), &file) != 0)
    return {};
  return {static_cast<std::int64_t>(file.st_ino), file.st_size, file.st_mtim.tv_sec, file.st_mtim.tv_nsec};
}

/// Closing runs a checkpoint, which would ruin a copy that was written over the file.
shared_file::~shared_file() {
  if (is_replaced())
    file_.keep_log_at_close();
}

std::int64_t shared_file::log_bytes() const {
  return stamp_of(file_.path() + "-wal")[1];
}

store_result<stored> shared_file::checkpoint() {
  if (is_replaced())
    return stored{};
  auto done = file_.run("pragma wal_checkpoint(truncate)");
  if (const auto written = stamp_of(file_.path()); written[0] == stamp_[0])
    stamp_ = written;
  return done;
}

store_result<stored> shared_file::begin() {
  if (log_bytes() == 0) {
    const auto cookie = file_.ask("pragma schema_version");
    const auto chance = cookie ? file_.ask("select random() & 0x7fff0000") : cookie;
    if (!chance)
      return base::failure{chance.fault()};
    const auto seal = chance.value() + seal_bits_for(static_cast<std::uint32_t>(cookie.value()));
    if (auto done = file_.run(fmt::format("pragma schema_version = {}", seal)); !done)
      return done;
  }
  return file_.run("begin immediate");
}

} // namespace cafnode::history
