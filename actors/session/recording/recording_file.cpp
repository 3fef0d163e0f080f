#include "actors/session/recording/recording_file.hpp"

#include <cerrno>
#include <fcntl.h>
#include <map>
#include <sys/stat.h>
#include <system_error>
#include <unistd.h>
#include <utility>

namespace cafnode::session::recording {

namespace {

constexpr std::size_t last_line_room = 32;

std::string bytes_at(int descriptor, std::size_t from, std::size_t count) {
  std::string text(count, '\0');
  text.resize(static_cast<std::size_t>(
      std::max<ssize_t>(0, ::pread(descriptor, text.data(), count, static_cast<off_t>(from)))));
  return text;
}

/// Empty: lines may be appended.
std::string why_unfit(int descriptor, const struct stat& about, std::size_t size_max) {
  const auto size = static_cast<std::size_t>(about.st_size);
  if (!S_ISREG(about.st_mode))
    return "it is not a plain file";
  if (size != 0 && bytes_at(descriptor, 0, session_start.size()) != session_start)
    return "it exists, and is no recording: name another file";
  const auto tail = bytes_at(descriptor, size - std::min(size, last_line_room), last_line_room);
  return size + last_line_room >= size_max || tail.find(full_line) != std::string::npos
             ? "it is full: move it away, or name another file"
             : "";
}

} // namespace

base::result<std::shared_ptr<recording_file>, std::string> recording_file::open(const std::string& path,
                                                                                std::size_t size_max) {
  static std::mutex mutex;
  static std::map<std::pair<dev_t, ino_t>, std::weak_ptr<recording_file>> open_files;
  const std::lock_guard guard{mutex};
  std::erase_if(open_files, [](const auto& each) { return each.second.expired(); });
  const auto refuse = [&path](const std::string& why) {
    return base::failure{"cannot record to " + path + ": " + why};
  };
  const int descriptor = ::open(path.c_str(), O_RDWR | O_CREAT | O_APPEND | O_CLOEXEC | O_NONBLOCK, S_IRUSR | S_IWUSR);
  if (descriptor < 0)
    return refuse(std::generic_category().message(errno));

  struct stat about {};

  ::fstat(descriptor, &about);
  const auto why = why_unfit(descriptor, about, size_max);
  auto& known = open_files[{about.st_dev, about.st_ino}];
  auto file = known.lock();
  if (file || !why.empty())
    ::close(descriptor);
  if (!why.empty())
    return refuse(why);
  if (!file) {
    const auto size = static_cast<std::size_t>(about.st_size);
    known = file = std::make_shared<recording_file>(descriptor, size_max - size - last_line_room);
    if (size != 0 && bytes_at(descriptor, size - 1, 1) != "\n") // its writer was killed
      file->add({});
  }
  return file;
}

recording_file::recording_file(int descriptor, std::size_t room) : descriptor_{descriptor}, room_{room} {}

recording_file::~recording_file() {
  {
    const std::lock_guard guard{mutex_};
    is_closing_ = true;
  }
  changed_.notify_one();
  writer_.join();
  ::close(descriptor_);
}

void recording_file::add(std::string_view line) {
  const std::lock_guard guard{mutex_};
  if (has_ended_)
    return;
  has_ended_ = line.size() >= room_;
  room_ -= std::min(room_, line.size() + 1);
  unwritten_.append(has_ended_ ? full_line : line) += '\n';
  changed_.notify_one();
}

void recording_file::write_until_closed() {
  std::unique_lock lock{mutex_};
  while (!is_closing_ || !unwritten_.empty()) {
    changed_.wait(lock, [this] { return is_closing_ || !unwritten_.empty(); });
    const auto lines = std::exchange(unwritten_, {});
    lock.unlock();
    const bool is_written = ::write(descriptor_, lines.data(), lines.size()) == static_cast<ssize_t>(lines.size());
    lock.lock();
    if (!is_written) {
      has_ended_ = true;
      return;
    }
  }
}

} // namespace cafnode::session::recording
