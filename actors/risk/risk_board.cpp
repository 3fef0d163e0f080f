#include "actors/risk/risk_board.hpp"

#include "actors/orders/early_stream.hpp"
#include "actors/orders/trading_thread.hpp"
#include "actors/risk/account_board.hpp"

#include <algorithm>

namespace cafnode::risk {

risk_board::risk_board()
    : early_{std::make_shared<orders::early_stream>()}, accounts_{std::make_shared<account_board>()} {}

std::shared_ptr<const rule_book> risk_board::rules() const {
  const auto guard = orders::lock_on_other_threads(mutex_);
  return rules_;
}

std::shared_ptr<orders::order_stream> risk_board::stream() const {
  const auto guard = orders::lock_on_other_threads(mutex_);
  return stream_;
}

void risk_board::change_rules(const std::function<void()>& change) {
  orders::expect_trading_thread();
  change();
  auto next =
      local_halts_.empty() ? published_ : std::make_shared<const rule_book>(published_->with_local(local_halts_));
  {
    const std::lock_guard guard{mutex_};
    rules_.swap(next);
  }
  wake_listeners();
}

void risk_board::publish(rule_book rules) {
  auto next = std::make_shared<const rule_book>(std::move(rules));
  change_rules([&] { published_.swap(next); });
}

void risk_board::halt_here(const std::string& scope, const halt_rule& halt) {
  change_rules([&] {
    if (local_halts_.size() >= rule_book::scopes_max && !local_halts_.contains(scope) && scope != all_scope)
      return;
    auto& known = local_halts_.try_emplace(scope, halt).first->second;
    known = stricter_of(known, halt);
    known.is_local = false; // as it is to be written
  });
}

void risk_board::drop_local_halt(const std::string& scope) {
  change_rules([&] { local_halts_.erase(scope); });
}

rule_book::by_name<halt_rule> risk_board::local_halts() const {
  return local_halts_;
}

void risk_board::publish(std::shared_ptr<orders::order_stream> stream) {
  {
    const std::lock_guard guard{mutex_};
    stream_.swap(stream);
  }
  wake_listeners();
}

void risk_board::report_position(command::position_moved what) {
  orders::on_trading_thread([&] {
    // Each connection reports an expiry after its own ledger has dropped the instrument. Only the last report finds the
    // position at zero, so none stands for another's.
    const auto is_alike = [&what](const command::position_moved& each) {
      return each.instrument == what.instrument && each.account == what.account &&
             (what.cause != position_cause::expiry || each.id == what.id);
    };
    if (reports_.size() < reports_max || std::ranges::none_of(reports_, is_alike))
      reports_.push_back(std::move(what));
  });
}

std::vector<command::position_moved> risk_board::position_reports() const {
  return reports_;
}

void risk_board::drop_position_reports(std::size_t count) {
  reports_.erase(reports_.begin(), reports_.begin() + static_cast<std::ptrdiff_t>(std::min(count, reports_.size())));
}

void risk_board::report_outside(command::outside_changed more) {
  auto report = std::ranges::find(outside_reports_, more.account, &command::outside_changed::account);
  if (report == outside_reports_.end())
    report = outside_reports_.insert(report, {std::move(more.account)});
  report->pools = std::move(more.pools);
  report->is_shared = more.is_shared;
  for (auto& trade : more.trades)
    if (report->trades.size() < outside_reports_max)
      report->trades.push_back(std::move(trade));
  for (auto& reading : more.readings) {
    std::erase_if(report->readings, [&reading](const auto& older) { return older.instrument == reading.instrument; });
    if (report->readings.size() < outside_reports_max)
      report->readings.push_back(std::move(reading));
  }
}

std::vector<command::outside_changed> risk_board::take_outside_reports(base::time_point now) {
  if (outside_reports_.empty() || now < outside_due_)
    return {};
  outside_due_ = now + outside_reports_every;
  std::vector<command::outside_changed> all;
  for (auto& report : std::exchange(outside_reports_, {})) {
    if (report.trades.size() + report.readings.size() >
        outside_reports_max * 9 / 8) { // too much for one entry of the log
      all.push_back(report);
      all.back().readings.clear();
      report.trades.clear();
    }
    all.push_back(std::move(report));
  }
  return all;
}

std::shared_ptr<const loss_gaps> risk_board::gaps() const {
  const auto guard = orders::lock_on_other_threads(mutex_);
  return gaps_;
}

std::vector<std::string> risk_board::alerts() const {
  const std::lock_guard guard{mutex_};
  std::vector<std::string> all;
  for (const auto& [kind, sentences] : alerts_)
    all.insert(all.end(), sentences.begin(), sentences.end());
  return all;
}

void risk_board::publish_alerts(std::string_view kind, std::vector<std::string> sentences) {
  const std::lock_guard guard{mutex_};
  alerts_[kind] = std::move(sentences);
}

void risk_board::publish_gaps(loss_gaps gaps) {
  auto next = gaps.empty() ? nullptr : std::make_shared<const loss_gaps>(std::move(gaps));
  if (next || this->gaps())
    orders::on_trading_thread([&] {
      const std::lock_guard guard{mutex_};
      gaps_.swap(next);
    });
}

void risk_board::on_change(const std::string& listener, std::function<void()> wake) {
  orders::on_trading_thread([&] { listeners_[listener] = std::move(wake); });
}

void risk_board::wake_listeners() {
  const auto listeners = listeners_;
  for (const auto& [name, wake] : listeners)
    if (wake)
      wake();
}

} // namespace cafnode::risk
