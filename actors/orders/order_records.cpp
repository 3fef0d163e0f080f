#include "actors/orders/order_records.hpp"

#include "actors/orders/account_positions.hpp"
#include "actors/orders/kept_ledger.hpp"
#include "actors/orders/ledger_pools.hpp"
#include "actors/orders/order_stream.hpp"
#include "runtime/base/invariant.hpp"
#include "runtime/base/points.hpp"

#include <utility>

namespace cafnode::orders {

namespace {

constexpr std::size_t untold_max = 100'000; // more than is told between two marks

} // namespace

order_records::order_records(std::unique_ptr<ledger_archive> found, std::shared_ptr<store::journal> journal,
                             ledger_limits limits)
    : limits_{limits}, journal_{std::move(journal)}, found_{std::move(found)} {
  CAFNODE_INVARIANT(found_ != nullptr, "records begin with what was found of them");
  *positions_ = recount_positions();
}

std::shared_ptr<kept_ledger> order_records::open(const std::string& name, const ledger_traits& traits) {
  if (!is_trading_thread())
    return on_trading_thread([&] { return open(name, traits); });
  if (const auto known = open_.find(name); known != open_.end())
    return {shared_from_this(), known->second.get()};
  auto& ledgers = found_->ledgers();
  const auto kept = ledgers.find(name);
  const bool is_new = kept == ledgers.end() || CAFNODE_MUTANT(orders_forgotten);
  auto book = is_new ? make_ledger(traits, limits_) : std::move(kept->second.book);
  if (is_new && journal_)
    journal_->append(ledger_archive::opening(name, traits));
  std::vector<told_fill> untold;
  if (!is_new) {
    untold = found_->fills().after(kept->second.told, untold_max);
    std::erase_if(untold, [&name](const told_fill& one) { return one.ledger != name; });
    ledgers.erase(kept);
  }
  auto made = std::make_shared<kept_ledger>(name, std::move(book), *this, std::move(untold));
  open_.emplace(name, made);
  if (!is_new) {
    if (stream_)
      stream_->adopt(made->book(), made->connection());
    made->apply(command::started{traits.birth_ms});
    made->apply(command::lost{});
  }
  return {shared_from_this(), made.get()}; // who has a ledger keeps all of the records
}

std::map<std::string, std::size_t> order_records::left_behind() const {
  return on_trading_thread([&] {
    std::map<std::string, std::size_t> left;
    for (const auto& [name, one] : found_->ledgers())
      if (!one.book.live().empty())
        left.emplace(name, one.book.live().size());
    return left;
  });
}

void order_records::open_left_behind(std::int64_t now_ms) {
  std::map<std::string, ledger_traits> left;
  on_trading_thread([&] {
    for (const auto& [name, one] : found_->ledgers())
      left.emplace(name, one.traits);
  });
  for (auto& [name, traits] : left) {
    traits.birth_ms = now_ms;
    static_cast<void>(open(name, traits));
  }
}

std::vector<std::shared_ptr<const kept_ledger>> order_records::opened() const {
  return on_trading_thread([&] {
    std::vector<std::shared_ptr<const kept_ledger>> all;
    for (const auto& [name, one] : open_)
      all.emplace_back(shared_from_this(), one.get());
    return all;
  });
}

void order_records::publish_orders() {
  stream_ = std::make_shared<order_stream>(positions_);
}

position_table order_records::recount_positions() const {
  position_table recounted{positions_->has_pools()};
  for (const auto& [name, stored] : found_->ledgers())
    recounted.add_ledger(pool_of_ledger(*this, name), stored.book);
  for (const auto& [pool, ledgers] : by_pool_)
    for (const auto* kept : ledgers)
      recounted.add_ledger(pool_of_ledger(*this, kept->name()), kept->book());
  return recounted;
}

exposure order_records::exposure_of(std::string_view pool, std::string_view key, std::string_view instrument) const {
  exposure sum;
  for (const auto* kept : ledgers_of(pool))
    sum += kept->book().exposures().of(key, instrument);
  sum.position = positions_->find(pool, key, instrument).size();
  return sum;
}

const std::vector<const kept_ledger*>& order_records::ledgers_of(std::string_view pool) const {
  static const std::vector<const kept_ledger*> none;
  const auto found = by_pool_.find(pool);
  return found == by_pool_.end() ? none : found->second;
}

std::vector<std::string> order_records::ledger_names() const {
  std::vector<std::string> names;
  for (const auto& [name, stored] : found_->ledgers())
    names.push_back(name);
  for (const auto& [name, kept] : open_)
    names.push_back(name);
  return names;
}

void order_records::enlist(const kept_ledger& ledger) {
  by_pool_[std::string{positions_->pool_of(ledger.connection())}].push_back(&ledger);
}

void order_records::count_fill(std::string_view connection, std::string_view key, const told_fill& fill) {
  positions_->add_fill(connection, key, fill.instrument, fill.what.position_change(fill.side));
  if (on_fill_)
    on_fill_(positions_->pool_of(connection), key, fill);
}

const std::string* order_records::holder_of(std::string_view id, const kept_ledger& besides) const {
  for (const auto& [name, one] : found_->ledgers())
    if (one.book.number_of_id(id) != 0)
      return &name;
  for (const auto& [name, one] : open_)
    if (one.get() != &besides && one->book().number_of_id(id) != 0)
      return &one->name();
  return nullptr;
}

std::uint64_t order_records::write(std::string_view ledger, const command::any& what) {
  if (std::holds_alternative<command::started>(what))
    found_->fills().leave_out_numbers();
  return journal_ ? journal_->append(ledger_archive::record(ledger, what)) : 0;
}

std::uint64_t order_records::write_fill(std::string_view ledger, const command::any& what, told_fill& fill) {
  fill.ledger = ledger;
  fill.number = found_->fills().add(fill);
  return write(ledger, what);
}

void order_records::write_told(std::string_view ledger, std::uint64_t number) {
  if (journal_)
    journal_->append(ledger_archive::telling(ledger, number));
}

bool order_records::is_synced(std::uint64_t record) const noexcept {
  return !journal_ || journal_->synced() >= record;
}

void order_records::when_synced(std::uint64_t record, std::function<void()> reached) {
  if (journal_)
    journal_->when_synced(record, std::move(reached));
  else
    reached();
}

std::string order_records::trouble() const {
  return journal_ ? journal_->trouble() : std::string{};
}

account_positions& order_records::account(const std::string& name) {
  auto& place = accounts_[name];
  if (!place)
    place = std::make_shared<account_positions>(name, *this);
  return *place;
}

std::vector<account_positions*> order_records::accounts() const {
  return on_trading_thread([&] {
    std::vector<account_positions*> all;
    for (const auto& [name, each] : accounts_)
      all.push_back(each.get());
    return all;
  });
}

const fill_sums* order_records::sums_of(std::string_view ledger) const {
  if (const auto known = open_.find(ledger); known != open_.end())
    return &known->second->book().sums();
  const auto found = found_->ledgers().find(ledger);
  return found == found_->ledgers().end() ? nullptr : &found->second.book.sums();
}

void order_records::learn_for(std::string_view ledger, const venues::fill_report& fill) {
  if (const auto known = open_.find(ledger); known != open_.end())
    known->second->learn_alone(fill);
}

void order_records::learn_for(std::string_view ledger, const venues::order_report& report) {
  const auto known = open_.find(ledger);
  if (known != open_.end() && known->second->book().find_attempt(report.label) != nullptr)
    known->second->apply(command::reported{report});
}

void order_records::cancel_in(const std::string& ledger, command::unwanted order) {
  open_.at(ledger)->apply(std::move(order));
}

std::string order_records::note(std::string_view name) const {
  return on_trading_thread([&] {
    const auto found = found_->notes().find(name);
    return found == found_->notes().end() ? std::string{} : found->second;
  });
}

void order_records::write_note(const std::string& name, std::string text) {
  on_trading_thread([&] {
    if (journal_)
      ledger_archive::write_note(name, text, [this](auto record) { latest_note_ = journal_->append(record); });
    found_->set_note(name, std::move(text));
  });
}

std::map<std::string, std::string> order_records::notes_under(std::string_view prefix) const {
  return on_trading_thread([&] {
    const auto& notes = found_->notes();
    const auto first = notes.lower_bound(prefix);
    const auto is_under = [prefix](const auto& note) { return note.first.starts_with(prefix); };
    return std::map<std::string, std::string>{first, std::find_if_not(first, notes.end(), is_under)};
  });
}

std::uint64_t order_records::sync_notes() {
  return on_trading_thread([&] {
    if (latest_note_ == 0 || !journal_->trouble().empty())
      return std::uint64_t{0};
    journal_->when_synced(latest_note_, [] {});
    return latest_note_;
  });
}

std::vector<told_fill> order_records::fills_after(std::uint64_t number, std::size_t limit) const {
  return on_trading_thread([&] { return found_->fills().after(number, limit); });
}

std::vector<told_fill> order_records::latest_fills(std::size_t limit) const {
  return on_trading_thread([&] { return found_->fills().latest(limit); });
}

std::pair<std::uint64_t, std::uint64_t> order_records::fill_numbers() const {
  return on_trading_thread([&] { return std::pair{found_->fills().first(), found_->fills().last()}; });
}

std::size_t order_records::fill_count() const {
  return on_trading_thread([&] { return found_->fills().all().size(); });
}

} // namespace cafnode::orders
