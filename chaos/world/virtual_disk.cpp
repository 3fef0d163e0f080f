#include "chaos/world/virtual_disk.hpp"

#include <algorithm>
#include <cerrno>
#include <set>
#include <utility>

namespace cafnode::chaos {

namespace {

constexpr std::size_t unsynced_max = 4096; // changes of one file; older ones count as written by the system meanwhile
constexpr std::size_t sector_bytes = 512;

} // namespace

// -- names ------------------------------------------------------------------------------------------------------------

std::vector<std::string> virtual_disk::list() const {
  std::vector<std::string> names;
  for (const auto& [name, content] : names_)
    names.push_back(name);
  return names;
}

disk_result<disk_done> virtual_disk::changed_names(name_table before) {
  if (unsynced_names_.size() == unsynced_max)
    unsynced_names_.erase(unsynced_names_.begin());
  unsynced_names_.push_back(std::move(before));
  return disk_done{};
}

disk_result<disk_done> virtual_disk::rename(std::string_view from, std::string_view to) {
  if (write_error_ != 0)
    return base::failure{write_error_};
  const auto found = names_.find(from);
  if (found == names_.end())
    return base::failure{ENOENT};
  auto before = names_;
  auto moved = std::move(found->second);
  names_.erase(found);
  names_.insert_or_assign(std::string{to}, std::move(moved));
  return changed_names(std::move(before));
}

disk_result<disk_done> virtual_disk::remove(std::string_view name) {
  if (write_error_ != 0 && write_error_ != ENOSPC)
    return base::failure{write_error_};
  const auto found = names_.find(name);
  if (found == names_.end())
    return base::failure{ENOENT};
  auto before = names_;
  names_.erase(found);
  return changed_names(std::move(before));
}

disk_result<disk_done> virtual_disk::sync_names() {
  if (write_error_ != 0 && write_error_ != ENOSPC)
    return base::failure{write_error_};
  unsynced_names_.clear();
  return disk_done{};
}

// -- files ------------------------------------------------------------------------------------------------------------

disk_result<virtual_disk::file_id> virtual_disk::open(std::string_view name, bool makes) {
  auto found = names_.find(name);
  if (found == names_.end()) {
    if (!makes)
      return base::failure{ENOENT};
    if (write_error_ != 0)
      return base::failure{write_error_};
    static_cast<void>(changed_names(names_));
    found = names_.emplace(std::string{name}, std::make_shared<file>()).first;
  }
  open_[++last_id_] = found->second;
  return last_id_;
}

virtual_disk::file* virtual_disk::find(file_id id) const {
  const auto found = open_.find(id);
  return found == open_.end() ? nullptr : found->second.get();
}

disk_result<std::size_t> virtual_disk::read(file_id id, std::uint64_t at, std::span<char> into) const {
  const auto* from = find(id);
  if (from == nullptr)
    return base::failure{EBADF};
  if (at >= from->content.size())
    return std::size_t{0};
  return from->content.copy(into.data(), into.size(), at);
}

disk_result<std::uint64_t> virtual_disk::size(file_id id) const {
  const auto* one = find(id);
  if (one == nullptr)
    return base::failure{EBADF};
  return std::uint64_t{one->content.size()};
}

disk_result<disk_done> virtual_disk::write(file_id id, std::uint64_t at, std::string_view bytes) {
  if (at + bytes.size() > bytes_max)
    return base::failure{EFBIG};
  return change_file(id, {at, std::string{bytes}});
}

disk_result<disk_done> virtual_disk::truncate(file_id id, std::uint64_t size) {
  if (size > bytes_max)
    return base::failure{EFBIG};
  return change_file(id, {size, {}, true});
}

disk_result<disk_done> virtual_disk::change_file(file_id id, change what) {
  auto* into = find(id);
  if (into == nullptr)
    return base::failure{EBADF};
  const bool needs_room = what.at + what.bytes.size() > into->content.size();
  if (write_error_ != 0 && (write_error_ != ENOSPC || needs_room))
    return base::failure{write_error_};
  apply(into->content, what);
  if (into->unsynced.size() == unsynced_max) {
    apply(into->synced, into->unsynced.front());
    into->unsynced.erase(into->unsynced.begin());
  }
  into->unsynced.push_back(std::move(what));
  return disk_done{};
}

std::size_t virtual_disk::bytes() const noexcept {
  std::set<const file*> files; // a removed file stays while it is open, or while a loss of power can bring it back
  const auto add_files = [&files](const auto& table) {
    for (const auto& entry : table)
      files.insert(entry.second.get());
  };
  add_files(names_);
  add_files(open_);
  std::ranges::for_each(unsynced_names_, add_files);
  std::size_t sum = 0;
  for (const auto* kept : files) {
    sum += kept->content.capacity() + kept->synced.capacity();
    for (const auto& unsynced : kept->unsynced)
      sum += unsynced.bytes.capacity();
  }
  return sum;
}

void virtual_disk::apply(std::string& content, const change& what) {
  if (what.truncates)
    return content.resize(what.at);
  content.resize(std::max<std::size_t>(content.size(), what.at + what.bytes.size()));
  content.replace(what.at, what.bytes.size(), what.bytes);
}

disk_result<disk_done> virtual_disk::sync(file_id id) {
  auto* one = find(id);
  if (one == nullptr)
    return base::failure{EBADF};
  if (write_error_ != 0 && write_error_ != ENOSPC)
    return base::failure{write_error_};
  const auto changes = std::exchange(one->unsynced, {});
  if (sync_error_ != 0)
    return base::failure{std::exchange(sync_error_, 0)};
  for (const auto& what : changes)
    apply(one->synced, what);
  return disk_done{};
}

// -- what befalls it --------------------------------------------------------------------------------------------------

void virtual_disk::replace_all(const std::map<std::string, std::string>& contents) {
  names_.clear();
  unsynced_names_.clear();
  for (const auto& [name, content] : contents)
    names_.emplace(name, std::make_shared<file>(file{content, content, {}}));
}

void virtual_disk::lose_power(base::rng& chance, bool scatters) {
  let_go();
  if (const auto place = chance.between(0, static_cast<std::int64_t>(unsynced_names_.size()));
      place < static_cast<std::int64_t>(unsynced_names_.size()))
    names_ = unsynced_names_[static_cast<std::size_t>(place)];
  unsynced_names_.clear();
  for (auto& [name, one] : names_)
    scatters ? scatter_unsynced(*one, chance) : forget_unsynced(*one, chance);
}

void virtual_disk::forget_unsynced(file& one, base::rng& chance) {
  const auto changes = std::exchange(one.unsynced, {});
  const auto kept = static_cast<std::size_t>(chance.between(0, static_cast<std::int64_t>(changes.size())));
  for (std::size_t i = 0; i < kept; ++i)
    apply(one.synced, changes[i]);
  if (kept < changes.size() && !changes[kept].truncates) {
    auto torn = changes[kept];
    torn.bytes.resize(static_cast<std::size_t>(chance.between(0, static_cast<std::int64_t>(torn.bytes.size()))));
    if (!torn.bytes.empty())
      apply(one.synced, torn);
  }
  one.content = one.synced;
}

void virtual_disk::scatter_unsynced(file& one, base::rng& chance) {
  for (auto& what : std::exchange(one.unsynced, {})) {
    if (what.truncates) { // by the file system's own log, which is in order
      apply(one.synced, what);
      continue;
    }
    while (!what.bytes.empty()) {
      const auto in_sector = std::min<std::size_t>(sector_bytes - what.at % sector_bytes, what.bytes.size());
      if (chance.chance(1, 2))
        apply(one.synced, {what.at, what.bytes.substr(0, in_sector)});
      what.at += in_sector;
      what.bytes.erase(0, in_sector);
    }
  }
  one.content = one.synced;
}

} // namespace cafnode::chaos
