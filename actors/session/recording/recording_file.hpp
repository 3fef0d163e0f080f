#pragma once

#include "runtime/base/result.hpp"

#include <atomic>
#include <condition_variable>
#include <memory>
#include <mutex>
#include <string>
#include <thread>

namespace cafnode::session::recording {

/// What the first line of each session begins with.
inline constexpr std::string_view session_start = R"({"recording":)";
/// The last line of a file that has reached its size.
inline constexpr std::string_view full_line = R"({"full":true})";

/// A file of JSON lines. Its own thread writes them, so that no connection waits for the disk. Any thread.
class recording_file {
public:
  static constexpr std::size_t bytes_max = std::size_t{64} << 20U;

  /// Appends to a recording, or makes a file that only this user can read. Any other file is refused. Connections that
  /// name one path share one object.
  [[nodiscard]] static base::result<std::shared_ptr<recording_file>, std::string>
  open(const std::string& path, std::size_t size_max = bytes_max);

  recording_file(int descriptor, std::size_t room);
  /// Waits until all lines are written.
  ~recording_file();
  recording_file(const recording_file&) = delete;
  recording_file& operator=(const recording_file&) = delete;

  /// The first line that does not fit ends the recording: a replay needs a session from its start.
  void add(std::string_view line);

  /// Whether it is full, or the disk has failed.
  [[nodiscard]] bool has_ended() const noexcept { return has_ended_; }

private:
  void write_until_closed();

  int descriptor_;
  std::mutex mutex_;
  std::condition_variable changed_;
  std::string unwritten_; // bounded by the size of the file
  std::size_t room_;
  bool is_closing_ = false;
  std::atomic<bool> has_ended_{false};
  std::thread writer_{[this] { write_until_closed(); }};
};

} // namespace cafnode::session::recording
