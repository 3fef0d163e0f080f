#include "actors/orders/instrument_book.hpp"

#include "actors/orders/instrument_reading.hpp"
#include "actors/orders/trading_thread.hpp"

#include <algorithm>
#include <utility>

namespace cafnode::orders {

namespace {

base::duration awaited_pause(base::duration usual) {
  return std::min<base::duration>(usual / 10, instrument_book::awaited_retry_max);
}

} // namespace

std::shared_ptr<const instrument_table> instrument_book::table() const {
  auto guard = lock_on_other_threads(mutex_);
  if (guard.owns_lock())
    return table_;
  if (has_new_table_) {
    guard = std::unique_lock{mutex_};
    has_new_table_ = false;
    trading_threads_table_ = table_;
  }
  return trading_threads_table_;
}

std::optional<std::string> instrument_book::why_not(const checked_order& order, base::moment now) {
  const auto known = table();
  if (!known)
    return impossible(order);
  auto wrong = known->why_not(order, now);
  const bool is_trusted = now.steady - known->read_at() <= instrument_table::trusted_for;
  const bool follows_expiry = is_trusted && !wrong && !order.stands && known->complete();
  const bool may_be_new = (!is_trusted || follows_expiry) && known->find(order.instrument) == nullptr;
  if (may_be_new && follows_expiry) { // typos before it must not delay the new options
    const std::lock_guard guard{mutex_};
    doubt_pause_ = doubted_first;
  }
  if (may_be_new || (wrong && !impossible(order))) // the exchange may have changed the rule that refuses it
    doubt();
  return wrong;
}

std::string instrument_book::currency_of(std::string_view instrument) const {
  const auto known = table();
  const auto* rules = known ? known->find(instrument) : nullptr;
  return rules == nullptr ? std::string{} : rules->currency;
}

base::time_point instrument_book::due() const {
  if (!table_)
    return doubted_ ? awaited_retry_at_ : failed_until_;
  return std::max(failed_until_, began_ + (doubted_ ? doubt_pause_ : base::duration{good_for}));
}

instrument_book::turn instrument_book::ask_turn(reader who, base::time_point now) {
  const std::lock_guard guard{mutex_};
  keeper_ = keeper_ == 0 ? who : keeper_;
  const base::duration looks = !table_                                  ? all_look_at_first
                               : who == keeper_ && now >= failed_until_ ? keeper_looks
                                                                        : others_look;
  if (reading_ != 0 && reading_ != who && now < began_ + reading_max)
    return {false, looks};
  if (const auto next = due(); reading_ == 0 && now < next)
    return {false, std::min(looks, next - now)};
  const bool is_calm = !table_ || now - began_ >= calm_after;
  doubt_pause_ = is_calm ? doubted_first : std::min<base::duration>(2 * doubt_pause_, doubted_for);
  reading_ = keeper_ = who;
  began_ = now;
  doubted_ = false;
  return {true, {}};
}

void instrument_book::has_read(reader who, std::vector<venues::instrument_rules> all, bool complete,
                               base::time_point now) {
  auto fresh = std::make_shared<const instrument_table>(std::move(all), complete, now);
  const std::lock_guard guard{mutex_};
  table_.swap(fresh); // the old one goes after the lock
  has_new_table_ = true;
  reading_ = reading_ == who ? 0 : reading_;
  retry_pause_ = retry_after;
}

void instrument_book::gave_up(reader who, base::time_point now) {
  const std::lock_guard guard{mutex_};
  keeper_ = keeper_ == who ? 0 : keeper_;
  if (reading_ != who)
    return;
  reading_ = 0;
  doubted_ = doubted_ || table_ != nullptr; // what was to be read is still to be read
  failed_until_ = now + retry_after;
  awaited_retry_at_ = now + awaited_pause(retry_after);
}

base::duration instrument_book::failed(reader who, base::time_point now, base::duration asked) {
  const std::lock_guard guard{mutex_};
  const auto least = std::min<base::duration>(asked, good_for);
  failed_until_ = now + std::max(retry_pause_, least);
  awaited_retry_at_ = now + std::max(awaited_pause(retry_pause_), least);
  retry_pause_ = std::min<base::duration>(2 * retry_pause_, retry_after_max);
  reading_ = reading_ == who ? 0 : reading_;
  doubted_ = doubted_ || table_ != nullptr; // without a list, a reading is due anyway
  return (table_ ? failed_until_ : due()) - now;
}

void instrument_book::was_too_large(const std::string& part, std::uint64_t limit) {
  const std::lock_guard guard{mutex_};
  if (too_large_.size() < instrument_reading::parts_max || too_large_.contains(part))
    too_large_[part] = limit;
}

std::vector<std::string> instrument_book::too_large_for(std::uint64_t limit) const {
  const std::lock_guard guard{mutex_};
  std::vector<std::string> parts;
  for (const auto& [part, exceeded] : too_large_)
    if (limit <= exceeded)
      parts.push_back(part);
  return parts;
}

void instrument_book::doubt() const {
  const std::lock_guard guard{mutex_};
  doubted_ = true;
}

} // namespace cafnode::orders
