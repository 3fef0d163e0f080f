#include "runtime/store/sync_counter.hpp"

#include "runtime/store/crc32c.hpp"
#include "runtime/store/numbers.hpp"

#include <array>
#include <tuple>
#include <utility>

namespace cafnode::store {

namespace {

// The file has two slots in different sectors. They are written in turn, so a torn write leaves the value before it.
// A slot is the three numbers of a counter_value, and their checksum.
constexpr std::string_view counter_file = "counter";
constexpr std::uint64_t slot_count = 2;
constexpr std::uint64_t slot_distance = 512;
constexpr std::size_t value_bytes = 3 * sizeof(std::uint64_t);

using slot_bytes = std::array<char, value_bytes + sizeof(std::uint32_t)>;

std::optional<counter_value> value_in(const slot_bytes& slot) {
  if (get_number<std::uint32_t>(slot.data() + value_bytes) != crc32c({slot.data(), value_bytes}))
    return std::nullopt;
  const auto number = [&slot](std::size_t place) {
    return get_number<std::uint64_t>(slot.data() + place * sizeof(std::uint64_t));
  };
  return counter_value{number(0), number(1), number(2)};
}

slot_bytes slot_of(const counter_value& value) {
  slot_bytes slot{};
  auto* at = slot.data();
  for (const auto number : {value.id, value.generation, value.record}) {
    put_number(at, number);
    at += sizeof number;
  }
  put_number(at, crc32c({slot.data(), value_bytes}));
  return slot;
}

bool is_later(const counter_value& one, const counter_value& other) noexcept {
  return std::tie(one.generation, one.record) > std::tie(other.generation, other.record);
}

} // namespace

result<std::shared_ptr<sync_counter>> sync_counter::open(std::unique_ptr<files> folder, std::uint64_t new_id) {
  const auto refuse = [path = folder->path_of(counter_file)](int error) {
    return base::failure{system_fault(error, "cannot use " + path)};
  };
  auto content = folder->open(counter_file, true);
  if (!content)
    return refuse(content.fault());
  std::shared_ptr<sync_counter> counter{new sync_counter{std::move(folder), std::move(content).value()}};
  std::optional<counter_value> latest;
  for (std::uint64_t place = 0; place < slot_count; ++place) {
    slot_bytes slot{};
    if (const auto read = counter->file_->read(place * slot_distance, slot); !read)
      return refuse(read.fault());
    if (const auto value = value_in(slot); value && (!latest || is_later(*value, *latest))) {
      latest = value;
      counter->next_slot_ = (place + 1) % slot_count;
    }
  }
  counter->found_ = counter->written_ = latest.value_or(counter_value{new_id});
  auto kept = latest ? outcome<done>{done{}} : counter->write(counter->found_);
  if (kept)
    kept = counter->file_->sync(); // a process that was killed may have left it unsynced
  if (kept && !latest)
    kept = counter->folder_->sync_names();
  if (!kept)
    return refuse(kept.fault());
  counter->is_synced_ = true;
  return counter;
}

void sync_counter::move(files& from, files& to) {
  std::array<char, slot_count * slot_distance> bytes{};
  const auto source = from.open(counter_file, false);
  if (!source || !source.value()->read(0, bytes) || !from.remove(counter_file) || !from.sync_names() ||
      to.open(counter_file, false))
    return;
  if (const auto target = to.open(counter_file, true); target && target.value()->write(0, {bytes.data(), bytes.size()}))
    static_cast<void>(to.sync_names());
}

void sync_counter::follow(std::uint64_t generation, std::uint64_t first) {
  const std::lock_guard held{mutex_};
  first_ = counter_value{found_.id, generation, first};
}

std::optional<fault> sync_counter::raise(std::uint64_t synced) {
  const std::lock_guard held{mutex_};
  if (!first_ || synced < first_->record)
    return std::nullopt;
  const counter_value next{first_->id, first_->generation, synced};
  if (!is_later(next, written_))
    return std::nullopt;
  const auto written = write(next);
  return written ? std::nullopt : abandon(written.fault());
}

std::optional<fault> sync_counter::sync() {
  std::unique_lock held{mutex_};
  if (std::exchange(is_synced_, true))
    return std::nullopt;
  held.unlock(); // the journal's writer must not wait for this disk
  const auto synced = file_->sync();
  held.lock();
  return synced ? std::nullopt : abandon(synced.fault());
}

outcome<done> sync_counter::write(const counter_value& value) {
  const auto slot = slot_of(value);
  const auto place = std::exchange(next_slot_, (next_slot_ + 1) % slot_count);
  written_ = value;
  is_synced_ = false;
  return file_->write(place * slot_distance, {slot.data(), slot.size()});
}

std::optional<fault> sync_counter::abandon(int error) {
  first_.reset();
  is_synced_ = true;
  if (folder_->remove(counter_file))
    static_cast<void>(folder_->sync_names());
  auto why = system_fault(error, "cannot write " + folder_->path_of(counter_file));
  why.hint = "the next start may give up lost orders instead of placing them again";
  return why;
}

} // namespace cafnode::store
