#include "actors/session/order_owner.hpp"

#include "actors/orders/kept_ledger.hpp"
#include "actors/orders/order_records.hpp"
#include "runtime/base/record_codec.hpp"

#include <fmt/format.h>

#include <utility>

namespace cafnode::session {

namespace {

constexpr std::uint8_t owner_version = 1;

std::string owner_note(const std::string& ledger) {
  return "owner " + ledger;
}

/// What cannot be read is of nobody.
owner_record read_owner(const orders::order_records& records, const std::string& ledger) {
  const auto note = records.note(owner_note(ledger));
  owner_record owner;
  std::uint8_t version = 0;
  base::record_reader from{note};
  from(version, owner.client_id, owner.since_ms);
  return version == owner_version && from.at_end() ? owner : owner_record{};
}

} // namespace

order_owner::order_owner(owner_record known, std::function<void(const owner_record&)> keep)
    : known_{std::move(known)}, keep_{std::move(keep)} {}

std::optional<std::string> order_owner::take(const std::string& client_id, std::uint32_t orders, std::int64_t now_ms) {
  if (!id_.empty() && id_ != client_id && orders > 0)
    return fmt::format("the client id differs from that of its {} order{} open or in doubt: put that one back, or push "
                       "a change of this connection with --force",
                       orders, orders == 1 ? "" : "s");
  id_ = client_id;
  if (known_.client_id != client_id) {
    known_ = {client_id, known_.client_id.empty() ? 0 : now_ms};
    if (keep_)
      keep_(known_);
  }
  return std::nullopt;
}

order_owner kept_owner(const std::shared_ptr<orders::order_records>& records, const std::string& ledger) {
  if (!records)
    return order_owner{};
  return order_owner{read_owner(*records, ledger), [records, ledger](const owner_record& owner) {
                       std::string text;
                       base::record_writer to{text};
                       to(owner_version, owner.client_id, owner.since_ms);
                       records->write_note(owner_note(ledger), std::move(text));
                     }};
}

std::string client_id_of(orders::kept_ledger& ledger) {
  return read_owner(ledger.records(), ledger.name()).client_id;
}

bool was_under_another_id(const orders::attempt& sent, orders::kept_ledger& ledger) {
  return sent.planned_ms < read_owner(ledger.records(), ledger.name()).since_ms;
}

} // namespace cafnode::session
