#pragma once

#include "runtime/store/fault.hpp"
#include "runtime/store/files.hpp"

#include <cstdint>
#include <memory>
#include <mutex>
#include <optional>

namespace cafnode::store {

/// How far a journal was synced.
struct counter_value {
  std::uint64_t id = 0;         // of the counter, for as long as its file lasts
  std::uint64_t generation = 0; // rises whenever it goes on with a journal that it did not confirm; 0: it is new
  std::uint64_t record = 0;

  friend bool operator==(const counter_value&, const counter_value&) = default;
};

/// Counts a journal's synced records in another folder, so that an older copy of the journal can be told from the
/// latest one. It is raised before anybody hears of a sync, and is never ahead of its journal. A crash of the process
/// loses nothing of it; a loss of power, what was raised since its own last `sync`. Any thread.
class sync_counter {
public:
  /// Where `folder` has no readable counter, one with the id `new_id` is made.
  [[nodiscard]] static result<std::shared_ptr<sync_counter>> open(std::unique_ptr<files> folder, std::uint64_t new_id);

  /// Takes the counter out of `from`, and gives it to `to` unless that has one. It is never in both: after a fault or
  /// a crash it may be in neither, which confirms nothing.
  static void move(files& from, files& to);

  /// As it was opened.
  [[nodiscard]] const counter_value& found() const noexcept { return found_; }

  /// From now on it counts the journal of this generation, once that has synced the record `first`. Until then it
  /// stays as it was found.
  void follow(std::uint64_t generation, std::uint64_t first);

  // After a fault the counter is removed, since it would confirm old copies. Later calls do nothing.

  [[nodiscard]] std::optional<fault> raise(std::uint64_t synced);
  [[nodiscard]] std::optional<fault> sync();

private:
  sync_counter(std::unique_ptr<files> folder, std::unique_ptr<file> content)
      : folder_{std::move(folder)}, file_{std::move(content)} {}

  [[nodiscard]] outcome<done> write(const counter_value& value);
  [[nodiscard]] std::optional<fault> abandon(int error);

  std::unique_ptr<files> folder_;
  std::unique_ptr<file> file_;
  counter_value found_;

  std::mutex mutex_; // of all below
  counter_value written_;
  std::optional<counter_value> first_; // the least value to be written; none: no journal is followed
  std::uint64_t next_slot_ = 0;
  bool is_synced_ = true;
};

} // namespace cafnode::store
