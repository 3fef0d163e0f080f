#include "actors/orders/kept_ledger.hpp"

#include "actors/orders/order_stream.hpp"
#include "actors/orders/transfers.hpp"
#include "runtime/base/deferred_work.hpp"

#include <utility>

namespace cafnode::orders {

namespace {

/// Whether this is of an order that this ledger never had and another one of the node has: that of a connection which
/// was of the same name, and is not configured any more. It would be in both, and each of its fills told twice.
bool is_of_another(const command::any& what, const kept_ledger& here, order_records& records) {
  const auto* report = std::get_if<command::reported>(&what);
  const auto* trade = std::get_if<command::traded>(&what);
  if (report == nullptr && trade == nullptr)
    return false;
  const auto& label = report != nullptr ? report->report.label : trade->fill.label;
  // Reports of orders that live here come first, and others' labels are told apart without a search.
  const auto& book = here.book();
  if (book.find_attempt(label) != nullptr || !(book.labels().read(label) || book.labels().read_legacy(label)) ||
      book.number_of(label) != 0)
    return false;
  for (const auto& each : records.opened())
    if (const auto one = each.get() == &here ? std::nullopt : each->find(label))
      return trade != nullptr || may_live(*one) || is_over(report->report.state);
  return false;
}

/// Call it before the ledger drops the instrument.
void expire_positions(order_records& records, const kept_ledger& holder, const std::string& instrument) {
  auto& positions = records.positions();
  const auto pool = positions.pool_of(holder.connection());
  position_shares before;
  position_shares after;
  add_shares(before, positions, pool, instrument);
  positions.expire(holder.connection(), holder.book(), instrument);
  add_shares(after, positions, pool, instrument);
  add_transfers(records, before, std::move(after), {.cause = "expiry", .occasion = holder.name()});
}

} // namespace

kept_ledger::kept_ledger(std::string name, ledger book, order_records& records, std::vector<told_fill> untold)
    : name_{std::move(name)},
      connection_{connection_of_ledger(name_)},
      records_{&records},
      book_{std::move(book)},
      untold_{std::move(untold)} {
  records.enlist(*this);
}

void kept_ledger::told(std::uint64_t number) {
  if (std::exchange(told_, number) != number)
    records_->write_told(name_, number);
}

applied kept_ledger::apply(const command::any& what, bool defers_event) {
  if (is_of_another(what, *this, *records_))
    return {};
  expect_trading_thread();
  publish_placed();
  if (const auto* expired = std::get_if<command::expired>(&what))
    expire_positions(*records_, *this, expired->instrument);
  auto done = book_.apply(what);
  if (!done.changed)
    return done;
  latest_record_ = done.fill ? records_->write_fill(name_, what, *done.fill) : records_->write(name_, what);
  if (done.fill) {
    const auto order = book_.peek(done.intent);
    records_->count_fill(connection_, order ? std::string_view{order->origin.key} : std::string_view{}, *done.fill);
  }
  if (defers_event)
    unpublished_ = done.intent;
  else if (const auto& stream = records_->stream())
    stream->follow(book_, connection(), what, done);
  return done;
}

void kept_ledger::publish_placed() {
  if (unpublished_ != 0)
    records_->stream()->follow(book_, connection(), command::place{}, {true, std::exchange(unpublished_, 0)});
}

std::string kept_ledger::place(command::place what, applied& done, bool leaves_ahead) {
  if (!what.id.empty())
    if (const auto* other = records_->holder_of(what.id, *this); other != nullptr)
      return "the id " + what.id + " stands for an order of " + other->substr(0, other->find('#')) +
             ": nothing was sent";
  if (auto why = book_.why_not(what); !why.empty())
    return why;
  const bool has_stream = records_->stream() != nullptr;
  done = apply(leaves_ahead ? command::any{command::place_ahead{std::move(what)}} : command::any{std::move(what)},
               has_stream);
  if (has_stream)
    base::deferred_work::defer([this, owner = records_->shared_from_this()] { publish_placed(); });
  return done.refusal.empty() ? std::string{} : done.refusal + ": nothing was sent";
}

bool kept_ledger::cancel(std::uint64_t number, const std::string& note, std::function<void()> kept) const {
  const auto order = book_.peek(number);
  if (!order || (is_settled(*order) && order->latest().report.state == venues::order_state::filled))
    return false;
  // A note that the order has already would only cost another record.
  records_->cancel_in(name_, {number, note == order->note ? std::string{} : note});
  records_->when_synced(latest_record_, std::move(kept));
  return true;
}

void kept_ledger::learn_alone(const venues::fill_report& fill) {
  const auto order = book_.peek(book_.number_of(fill.label.empty() ? fill.order_id : fill.label));
  if (auto done = order ? apply(command::traded{fill, !order->origin.key.empty()}) : applied{}; done.fill)
    untold_.push_back(std::move(*done.fill));
}

bool kept_ledger::has_id(std::string_view id) const {
  return on_trading_thread([&] { return book_.number_of_id(id) != 0; });
}

std::vector<intent> kept_ledger::live_after(std::uint64_t after, std::size_t limit) const {
  return on_trading_thread([&] {
    std::vector<intent> found;
    for (auto at = book_.live().upper_bound(after); at != book_.live().end() && found.size() < limit; ++at)
      found.push_back(at->second);
    return found;
  });
}

std::size_t kept_ledger::live_count() const {
  return on_trading_thread([&] { return book_.live().size(); });
}

std::vector<intent> kept_ledger::latest_ended(std::size_t limit) const {
  return on_trading_thread([&] {
    std::vector<intent> found;
    if (limit > 0)
      book_.ended().for_latest([&](const intent& one) {
        found.push_back(one);
        return found.size() < limit;
      });
    return found;
  });
}

std::vector<intent> kept_ledger::ended_behind(std::uint64_t& place, std::size_t limit) const {
  return on_trading_thread([&] {
    std::vector<intent> found;
    if (limit > 0)
      place = book_.ended().for_each_behind(place, [&](const intent& one) {
        found.push_back(one);
        return found.size() < limit;
      });
    return found;
  });
}

std::uint64_t kept_ledger::place_before_latest(std::size_t count) const {
  return on_trading_thread([&] { return book_.ended().place_before_latest(count); });
}

std::optional<intent> kept_ledger::find(std::string_view name) const {
  return on_trading_thread([&] { return book_.find(book_.number_of(name)); });
}

} // namespace cafnode::orders
