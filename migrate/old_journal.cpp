#include "migrate/old_journal.hpp"

#include "actors/risk/rule_codec.hpp"
#include "actors/risk/rule_fields.hpp"
#include "migrate/flat_orders.hpp"
#include "migrate/flat_risk.hpp"
#include "runtime/store/open_journal.hpp"

namespace cafnode::migrate {

namespace {

using entry_kind = orders::ledger_archive::entry;

/// `name` is that of the record's ledger or note.
void convert_payload(entry_kind kind, std::string_view name, std::string& payload) {
  if (kind == entry_kind::command)
    convert_command(payload);
  else if (kind == entry_kind::ledger_item)
    convert_ledger_item(payload);
  else if (orders::ledger_traits traits; kind == entry_kind::opening && read(payload, traits))
    payload = orders::record_of(traits);
  else if (orders::told_fill fill; kind == entry_kind::fill && read(payload, fill))
    payload = orders::record_of(fill);
  else if (risk::rule_book rules; kind == entry_kind::note &&
                                  (name == risk::rules_note(true) || name == risk::rules_note(false)) &&
                                  read(payload, rules))
    payload = risk::written(rules);
}

} // namespace

std::string_view journal_converter::converted(std::string_view record) {
  base::record_reader from{record};
  auto kind = entry_kind::opening;
  std::string name;
  from(kind);
  if (kind == entry_kind::last_fill || kind == entry_kind::telling)
    return record;
  if (kind != entry_kind::fill)
    from(name);
  if (!from.is_good() || orders::has_record_mark(from.rest()))
    return record;
  std::string payload{from.rest()};
  convert_payload(kind, name, payload);
  if (payload == from.rest())
    return record;
  has_converted_ = true;
  return converted_.assign(record.substr(0, record.size() - from.rest().size())).append(payload);
}

void journal_converter::recall(std::string_view item) {
  base::record_reader from{item};
  auto kind = entry_kind::opening;
  from(kind);
  if (kind != entry_kind::part)
    return archive_->recall(converted(item));
  bool has_more = false;
  from(has_more);
  parts_.append(from.rest());
  if (!has_more)
    archive_->recall(converted(std::exchange(parts_, {})));
}

void journal_converter::apply(std::uint64_t number, std::string_view record) {
  archive_->apply(number, converted(record));
}

orders::journal_opener converting_opener(std::string folder, store::journal_options options,
                                         std::function<void(std::string_view)> tell) {
  return [folder = std::move(folder), options = std::move(options), tell = std::move(tell)](store::digest& start,
                                                                                            store::digest_maker maker) {
    journal_converter converter{start};
    return store::open_journal(
        folder, options, converter, [maker = std::move(maker)] { return std::make_unique<journal_converter>(maker()); },
        tell);
  };
}

std::optional<risk::profit_book> profits_of_ledger(const orders::order_records& records, const std::string& ledger) {
  risk::profit_book profits;
  return orders::read_record(records.note("profits " + ledger), profits) ? std::optional{std::move(profits)}
                                                                         : std::nullopt;
}

} // namespace cafnode::migrate
