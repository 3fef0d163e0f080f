#include "actors/orders/ledger_archive.hpp"

#include "actors/orders/written.hpp"

#include <algorithm>
#include <utility>

namespace cafnode::orders {

namespace {

/// What a record, or an item of a snapshot, begins with. Append only.
enum class entry : std::uint8_t { opening, command, ledger_item, fill, last_fill, part, telling, note };

/// Of an item that is longer than a journal takes: intents of ten thousand fills are.
constexpr std::size_t part_bytes = std::size_t{512} << 10U;

template<class... Values>
std::string written(entry kind, const Values&... values) {
  std::string text;
  record_writer to{text};
  to(kind, values...);
  return text;
}

} // namespace

ledger make_ledger(const ledger_traits& traits, const ledger_limits& limits) {
  return ledger{
      {traits.connection, traits.system, {traits.label_bytes_max, traits.label_signs}}, traits.birth_ms, limits};
}

std::string ledger_archive::opening(std::string_view name, const ledger_traits& traits) {
  return written(entry::opening, std::string{name}, traits);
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

std::string_view ledger_archive::command_in(std::string_view record) {
  record_reader from{record};
  auto kind = entry::opening;
  std::string name;
  from(kind, name);
  return kind == entry::command ? from.rest() : std::string_view{};
}

void ledger_archive::open(const std::string& name, const ledger_traits& traits) {
  ledgers_.try_emplace(name, kept{traits, make_ledger(traits, limits_)});
}

void ledger_archive::apply(std::uint64_t, std::string_view record) {
  record_reader from{record};
  auto kind = entry::opening;
  std::string name;
  from(kind, name);
  if (kind == entry::opening) {
    ledger_traits traits;
    from(traits);
    unreadable_ += from.at_end() ? 0 : 1;
    if (from.at_end())
      open(name, traits);
    return;
  }
  if (kind == entry::note) {
    notes_.insert_or_assign(std::move(name), std::string{from.rest()});
    return;
  }
  command::any what;
  const auto found = ledgers_.find(name);
  if (kind == entry::telling && found != ledgers_.end())
    return from(found->second.told);
  if (kind != entry::command || found == ledgers_.end() || !command::read_from(from.rest(), what)) {
    ++unreadable_;
    return;
  }
  auto& book = found->second.book;
  if (std::holds_alternative<command::started>(what))
    fills_.leave_out_numbers();
  if (auto done = book.apply(what); done.fill) {
    done.fill->ledger = name;
    fills_.add(std::move(*done.fill));
  }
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
  record_reader from{item};
  auto kind = entry::opening;
  from(kind);
  if (kind == entry::ledger_item) {
    std::string name;
    from(name);
    const auto found = ledgers_.find(name);
    unreadable_ += found != ledgers_.end() && found->second.book.recall(from.rest()) ? 0 : 1;
  } else if (kind == entry::fill) {
    told_fill one;
    from(one);
    fills_.recall(std::move(one));
  } else if (kind == entry::last_fill) {
    std::uint64_t last = 0;
    from(last);
    fills_.recall_last(last);
  } else {
    apply(0, item);
  }
}

void ledger_archive::write(const std::function<void(std::string_view)>& item) const {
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
  for (const auto& [name, text] : notes_)
    item(note(name, text));
  for (const auto& one : fills_.all())
    item(written(entry::fill, one));
  item(written(entry::last_fill, fills_.last()));
}

} // namespace cafnode::orders
