#include "actors/orders/ledger_archive.hpp"

#include "actors/orders/written.hpp"
#include "runtime/base/level.hpp"

#include <algorithm>
#include <charconv>
#include <utility>

namespace cafnode::orders {

using base::record_reader;

namespace {

using entry = ledger_archive::entry;

/// Of an item that is longer than a journal takes: intents of ten thousand fills are.
constexpr std::size_t part_bytes = std::size_t{512} << 10U;
constexpr std::size_t note_bytes_max = 1'000'000; // a record of the journal has 1 MiB at most

/// Begins the text of a long note's last record, and is followed by the number of its parts.
constexpr std::string_view in_parts = "in parts: ";

std::string part_name(std::string_view note, std::size_t part) {
  return "part " + std::to_string(part) + " of " + std::string{note};
}

template<class... Values>
std::string written(entry kind, const Values&... values) {
  std::string text;
  base::record_writer to{text};
  to(kind, values...);
  return text;
}

/// Whether a command that cannot be read begins as one that has taken a number.
bool begins_as_place(std::string_view bytes) {
  std::size_t kind = 0;
  record_reader from{bytes.substr(has_record_mark(bytes) ? record_mark.size() : 0)};
  from(kind);
  return from.is_good() &&
         (kind == command::any{command::place{}}.index() || kind == command::any{command::place_ahead{}}.index());
}

} // namespace

bool are_usable(const ledger_traits& traits) noexcept {
  return traits.label_bytes_max >= label_shape::bytes_min && traits.birth_ms >= 0 &&
         traits.birth_ms <= label_shape::birth_ms_max;
}

ledger make_ledger(const ledger_traits& traits, const ledger_limits& limits) {
  return ledger{
      {traits.connection, traits.system, {traits.label_bytes_max, traits.label_signs}}, traits.birth_ms, limits};
}

std::string ledger_archive::opening(std::string_view name, const ledger_traits& traits) {
  return written(entry::opening, std::string{name}) + record_of(traits);
}

std::string ledger_archive::record(std::string_view name, const command::any& what) {
  auto text = written(entry::command, std::string{name});
  command::append_to(text, what);
  return text;
}

std::string ledger_archive::telling(std::string_view name, std::uint64_t number) {
  return written(entry::telling, std::string{name}, number);
}

std::string ledger_archive::note(std::string_view name, std::string_view text) {
  return written(entry::note, std::string{name}).append(text);
}

void ledger_archive::write_note(std::string_view name, std::string_view text,
                                const std::function<void(std::string_view)>& record) {
  if (text.size() <= note_bytes_max)
    return record(note(name, text));
  std::size_t parts = 0;
  for (; parts * note_bytes_max < text.size(); ++parts)
    record(note(part_name(name, parts), text.substr(parts * note_bytes_max, note_bytes_max)));
  record(note(name, std::string{in_parts} + std::to_string(parts)));
}

/// The parts of a long note are notes themselves until its last record, so a snapshot in between has them.
void ledger_archive::take_note(std::string name, std::string_view text) {
  std::size_t parts = 0;
  if (text.starts_with(in_parts))
    std::from_chars(text.data() + in_parts.size(), text.data() + text.size(), parts);
  std::string whole;
  std::size_t found = 0;
  for (; found < parts; ++found) {
    const auto part = notes_.extract(part_name(name, found));
    if (!part)
      break;
    whole += part.mapped();
  }
  set_note(std::move(name), parts != 0 && found == parts ? std::move(whole) : std::string{text});
}

void ledger_archive::set_note(std::string name, std::string text) {
  if (text.empty())
    notes_.erase(name);
  else
    notes_.insert_or_assign(std::move(name), std::move(text));
}

std::string ledger_archive::last_fill(std::uint64_t number) {
  return written(entry::last_fill, number);
}

std::string_view ledger_archive::command_in(std::string_view record) {
  record_reader from{record};
  auto kind = entry::opening;
  std::string name;
  from(kind, name);
  return kind == entry::command ? from.rest() : std::string_view{};
}

std::uint32_t ledger_archive::level() const {
  std::uint32_t level = 0;
  if (const auto noted = notes_.find(level_note); noted != notes_.end())
    std::from_chars(noted->second.data(), noted->second.data() + noted->second.size(), level);
  return level;
}

bool ledger_archive::is_of_later_release() const {
  return level() > base::level;
}

void ledger_archive::put_aside(std::string_view record, const std::string& why) {
  if (why.empty())
    return;
  if (set_aside_++ == 0)
    why_set_aside_ = why;
  for (std::size_t place = 1; place <= set_aside_kept; ++place)
    if (notes_.try_emplace("set aside " + std::to_string(place), record.substr(0, part_bytes)).second)
      return;
}

void ledger_archive::apply(std::uint64_t, std::string_view record) {
  put_aside(record, take_record(record));
}

std::string ledger_archive::take_record(std::string_view record) {
  record_reader from{record};
  auto kind = entry::opening;
  std::string name;
  from(kind);
  if (kind == entry::last_fill) {
    std::uint64_t last = 0;
    from(last);
    fills_.recall_last(std::max(last, fills_.last()));
    return {};
  }
  from(name);
  if (!from.is_good())
    return "it names no ledger";
  if (kind == entry::opening) {
    ledger_traits traits;
    if (!read_record(from.rest(), traits) || !are_usable(traits))
      return "no labels can be made for the ledger " + name;
    ledgers_.try_emplace(name, kept{traits, make_ledger(traits, limits_)});
    return {};
  }
  if (kind == entry::note) {
    take_note(std::move(name), from.rest());
    return {};
  }
  const auto found = ledgers_.find(name);
  if (found == ledgers_.end() || (kind != entry::telling && kind != entry::command))
    return "it is of no known kind or ledger";
  if (kind == entry::command)
    return take_command(name, found->second.book, from.rest());
  from(found->second.told);
  return {};
}

std::string ledger_archive::take_command(const std::string& name, ledger& book, std::string_view bytes) {
  command::any what;
  if (!command::read_from(bytes, what)) {
    if (begins_as_place(bytes))
      book.skip_number();
    return "a command of " + name + " cannot be read";
  }
  if (std::holds_alternative<command::started>(what))
    fills_.leave_out_numbers();
  auto done = book.apply(what);
  if (done.fill) {
    done.fill->ledger = name;
    fills_.add(std::move(*done.fill));
  }
  return done.refusal.empty() ? std::string{} : name + ": " + done.refusal;
}

/// Puts the parts of a long item together. True: `item` is a whole one.
bool ledger_archive::is_whole(std::string_view& item) {
  record_reader from{item};
  auto kind = entry::opening;
  bool has_more = false;
  from(kind);
  if (kind != entry::part)
    return true;
  from(has_more);
  parts_.append(from.rest());
  item = parts_;
  return !has_more;
}

void ledger_archive::recall(std::string_view item) {
  if (!is_whole(item))
    return;
  const std::string parts = std::exchange(parts_, {});
  if (!parts.empty())
    item = parts;
  put_aside(item, take_item(item));
}

std::string ledger_archive::take_item(std::string_view item) {
  record_reader from{item};
  auto kind = entry::opening;
  from(kind);
  if (kind == entry::ledger_item) {
    std::string name;
    from(name);
    if (const auto found = ledgers_.find(name); found == ledgers_.end() || !found->second.book.recall(from.rest()))
      return "an item of " + name + " in the snapshot cannot be read";
  } else if (kind == entry::fill) {
    told_fill one;
    if (!read_record(from.rest(), one))
      return "a fill in the snapshot cannot be read";
    fills_.recall(std::move(one));
  } else {
    return take_record(item);
  }
  return {};
}

void ledger_archive::write(const std::function<void(std::string_view)>& item) const {
  // First: an item that is set aside takes a place that they leave free. Long notes use up the parts of their names, so
  // they come before the parts of their unfinished successors.
  for (const bool is_long : {true, false})
    for (const auto& [name, text] : notes_)
      if ((text.size() > note_bytes_max) == is_long)
        write_note(name, text, item);
  for (const auto& [name, one] : ledgers_) {
    item(opening(name, one.traits));
    item(telling(name, one.told));
    const auto head = written(entry::ledger_item, name);
    std::string text;
    one.book.write([&](std::string_view part) {
      text.assign(head).append(part);
      if (text.size() <= part_bytes)
        return item(text);
      for (std::string_view left{text}; !left.empty(); left.remove_prefix(std::min(part_bytes, left.size())))
        item(written(entry::part, left.size() > part_bytes).append(left.substr(0, part_bytes)));
    });
  }
  for (const auto& one : fills_.all())
    item(written(entry::fill) + record_of(one));
  item(last_fill(fills_.last()));
}

} // namespace cafnode::orders
