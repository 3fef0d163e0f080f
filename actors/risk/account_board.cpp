#include "actors/risk/account_board.hpp"

#include <algorithm>
#include <utility>

namespace cafnode::risk {

account_view account_board::view(const account_query& query) const {
  const auto source = *source_.lock();
  return source ? source(query) : account_view{};
}

base::moment account_board::dated(base::moment now) const {
  const auto unix_ms = confirmed_ms(now);
  return unix_ms ? orders::dated(now, *unix_ms) : now;
}

std::optional<account_report> account_board::report_of(const std::string& account, base::time_point now) {
  const std::lock_guard guard{mutex_};
  auto& known = rows_[account];
  if (std::exchange(known.wanted_until, now + wanted_for) <= now) {
    known.wanted_from = now;
    known.report = {};
    known.report_asked.reset();
    known.funding_asked = now - wanted_for;
  }
  if (known.report.at_ms == 0 && known.report.trouble.empty() && now - known.wanted_from < first_within)
    return std::nullopt;
  return known.report;
}

account_report account_board::latest_report(const std::string& account, base::time_point now) const {
  const std::lock_guard guard{mutex_};
  const auto* known = entry_of(rows_, account);
  return known != nullptr && now < known->wanted_until ? known->report : account_report{};
}

account_report account_board::margin_report(const std::string& account, base::time_point now) {
  const std::lock_guard guard{mutex_};
  auto& known = rows_[account];
  if (std::exchange(known.margin_until, now + report_every) <= now) {
    known.margin_from = now + report_every; // not each short position costs a reading
    if (now >= known.wanted_until)
      known.report = {};
  }
  return known.report;
}

void account_board::hurry(const std::string& account) {
  const std::lock_guard guard{mutex_};
  rows_[account].is_hurried = true;
  if (wake_)
    wake_();
}

void account_board::on_hurry(std::function<void()> wake) {
  const std::lock_guard guard{mutex_};
  wake_ = std::move(wake);
}

bool account_board::is_watched(const std::string& account, base::time_point now) const {
  const std::lock_guard guard{mutex_};
  const auto known = rows_.find(account);
  return known != rows_.end() && now < known->second.wanted_until;
}

void account_board::want_funding(const std::string& account, std::int64_t since_ms, base::duration every,
                                 base::time_point now) {
  const std::lock_guard guard{mutex_};
  auto& known = rows_[account];
  known.funding_asked = known.funding_asked.value_or(now);
  if (now - *known.funding_asked < every)
    return;
  known.funding_asked = now;
  known.funding_due_ms = std::max(since_ms, known.funding_read_ms);
}

std::vector<venues::funding_payment> account_board::take_funding(const std::string& account) {
  const std::lock_guard guard{mutex_};
  return std::exchange(rows_[account].payments, {});
}

std::vector<account_board::due_read> account_board::take_due(base::time_point now) {
  const std::lock_guard guard{mutex_};
  std::vector<due_read> due;
  for (auto& [account, known] : rows_) {
    if (known.is_hurried && (!known.hurried_asked || now - *known.hurried_asked >= hurried_every)) {
      known.hurried_asked = now;
      known.is_hurried = false;
      due.push_back({.account = account, .is_hurried = true});
    }
    const bool is_wanted = now < known.wanted_until;
    if ((is_wanted || (known.margin_from <= now && now < known.margin_until)) &&
        (!known.report_asked || now - *known.report_asked >= (is_wanted ? report_every : margin_every))) {
      known.report_asked = now;
      due.push_back({account});
    }
    if (known.funding_due_ms)
      due.push_back({account, std::exchange(known.funding_due_ms, std::nullopt)});
    for (auto& [currency, wanted] : known.wanted)
      if (wanted.due_since_ms)
        due.push_back({account, std::exchange(wanted.due_since_ms, std::nullopt), currency});
  }
  return due;
}

void account_board::set_report(const std::string& account, account_report report) {
  const std::lock_guard guard{mutex_};
  if (report.trouble.empty())
    rows_[account].report = std::move(report);
  else
    rows_[account].report.trouble = std::move(report.trouble);
}

void account_board::set_positions(const std::string& account, const std::vector<venues::position_report>& positions,
                                  base::time_point asked_at, const std::vector<venues::position_report>& of_all_modes) {
  account_reading reading{.asked_at = asked_at};
  for (const auto& position : positions)
    reading.sizes[position.instrument] += position.size;
  for (const auto& position : of_all_modes)
    if (const auto apart = position.size - reading.sizes[position.instrument]; !apart.is_zero())
      reading.in_other_modes[position.instrument] = apart;
  std::erase_if(reading.sizes, [](const auto& each) { return each.second.is_zero(); });
  const std::lock_guard guard{mutex_};
  rows_[account].positions = std::move(reading);
}

std::optional<account_reading> account_board::latest_positions(const std::string& account) const {
  const std::lock_guard guard{mutex_};
  const auto* known = entry_of(rows_, account);
  return known != nullptr ? known->positions : std::nullopt;
}

void account_board::add_funding(const std::string& account, const venues::funding_page& page) {
  constexpr std::int64_t overlap_ms = 3'600'000; // a payment is listed late, or the log does not take it at once
  const std::lock_guard guard{mutex_};
  auto& known = rows_[account];
  if (known.payments.size() >= payments_max)
    return;
  known.payments.insert(known.payments.end(), page.payments.begin(), page.payments.end());
  known.funding_read_ms = std::max(known.funding_read_ms, page.until_ms - (page.has_more ? 0 : overlap_ms));
}

void account_board::want_deliveries(const std::string& account, const std::string& currency, std::int64_t since_ms,
                                    base::time_point now) {
  const std::lock_guard guard{mutex_};
  const auto [wanted, is_new] = rows_[account].wanted.try_emplace(currency);
  if (is_new || now - wanted->second.asked >= deliveries_every)
    wanted->second = {now, since_ms};
}

void account_board::add_delivery(const std::string& account, const venues::delivery& delivered) {
  const std::lock_guard guard{mutex_};
  auto& all = rows_[account].deliveries;
  if (auto& known = all[delivered.instrument]; delivered.at_ms >= known.at_ms)
    known = {delivered.price, delivered.at_ms};
  constexpr std::size_t walk_every = 256;
  constexpr std::int64_t needed_ms = 7 * 24 * 3'600'000;
  if (all.size() % walk_every == 0)
    std::erase_if(all, [&delivered](const auto& each) { return each.second.at_ms < delivered.at_ms - needed_ms; });
  if (all.size() > deliveries_max)
    all.erase(std::ranges::min_element(all, {}, [](const auto& each) { return each.second.at_ms; }));
}

std::optional<dated_price> account_board::delivery_of(const std::string& account, const std::string& instrument) const {
  const std::lock_guard guard{mutex_};
  const auto* known = entry_of(rows_, account);
  const auto* price = known != nullptr ? entry_of(known->deliveries, instrument) : nullptr;
  return price != nullptr ? std::optional{*price} : std::nullopt;
}

} // namespace cafnode::risk
