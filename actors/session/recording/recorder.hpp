#pragma once

#include "actors/session/recording/call_words.hpp"
#include "actors/session/recording/redactor.hpp"

#include <memory>

namespace cafnode::session::recording {

class recording_file;

inline constexpr int recording_format = 1;

/// Writes one session into a recording: all that its machine is told, and all that it sends. With that, a new machine
/// can go the same way. docs/reference/recordings.md has the format. One thread.
class recorder {
public:
  recorder(std::shared_ptr<recording_file> file, std::string_view venue, std::string_view connection,
           const venues::machine_config& config);

  /// One line. Those that follow without a time get this one.
  template<class... Values>
  [[gnu::cold]] void add(std::string_view kind, std::optional<base::moment> at, const Values&... values) {
    word_writer all;
    all(values...);
    write(kind, at, all.words);
  }

  void add_request(const venues::http_request& request);
  void add_answer(const venues::http_answer& answer, base::moment at);

  /// The machine has asked its owner whether it may do something.
  void add_decision(bool is_allowed);

private:
  void write(std::string_view kind, std::optional<base::moment> at, const std::vector<std::string>& words);

  std::shared_ptr<recording_file> file_;
  redactor redactor_;
  std::string description_; // the end of its first line
  std::string session_;     // empty: it has no line yet
  base::time_point began_{};
  base::time_point latest_{};
  std::uint64_t decisions_ = 0;
};

/// Makes the recorder for each session of one connection.
class recorder_source {
public:
  /// The next session has these settings. An empty `path` asks for no recording.
  void prepare(const std::string& path, std::string_view venue, std::string_view connection,
               const venues::machine_config& config);

  /// Null: none is wanted, or there is a `fault`.
  [[nodiscard]] std::unique_ptr<recorder> take() { return std::move(next_); }

  /// Why the file cannot be written; each cause is given once.
  [[nodiscard]] std::string take_fault();

private:
  std::shared_ptr<recording_file> file_;
  std::unique_ptr<recorder> next_;
  std::string fault_;
  std::string told_;
};

} // namespace cafnode::session::recording
