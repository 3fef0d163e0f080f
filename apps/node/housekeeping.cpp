#include "apps/node/housekeeping.hpp"

#include "actors/risk/account_board.hpp"
#include "actors/risk/risk_board.hpp"
#include "history/disk_room.hpp"
#include "history/recorder.hpp"
#include "runtime/observe/log.hpp"
#include "runtime/observe/metric_names.hpp"
#include "trading/alert_monitor.hpp"

#include <fmt/format.h>

#include <filesystem>

namespace cafnode::node {

namespace {

const observe::channel housekeeping_log{"history"};

} // namespace

housekeeping::housekeeping(node_sight& sight, housekeeping_inputs inputs)
    : sight_{sight},
      inputs_{std::move(inputs)},
      retention_{inputs_.state_folder + "/" + std::string{history::folder_name}, inputs_.keep_days} {}

base::moment housekeeping::now() const {
  return sight_.risk->accounts().dated(sight_.views.clock->now());
}

history::retention::row_count housekeeping::count_before(std::int64_t before_ms) {
  std::unique_lock guard{mutex_};
  count_ = count_task{[before_ms](const history::recorder& file) { return file.count_before(before_ms); }};
  auto rows = count_.get_future();
  guard.unlock();
  if (rows.wait_for(count_max) != std::future_status::ready)
    return base::failure{fmt::format("the history has not answered within {} s", count_max.count())};
  return rows.get();
}

void housekeeping::answer_count(const history::recorder& file) {
  std::unique_lock guard{mutex_};
  auto count = std::exchange(count_, count_task{});
  guard.unlock();
  if (count.valid())
    count(file);
}

std::int64_t housekeeping::look(const history::recorder& file) {
  answer_count(file);
  const auto now = sight_.views.clock->now();
  const auto confirmed_ms = sight_.risk->accounts().confirmed_ms(now);
  const auto decided = confirmed_ms && inputs_.is_config_final()
                           ? retention_.decide(*confirmed_ms, base::to_unix_ms(now.wall),
                                               std::bind_front(&history::recorder::count_before, &file))
                           : history::retention::decision{};
  if (now.steady >= due_) {
    due_ = now.steady + look_every;
    raise_alerts(now, decided);
  }
  return decided.expired_before_ms;
}

void housekeeping::look_at_disk(std::vector<risk::alert_condition>& conditions) {
  std::error_code unknown;
  const auto disk = std::filesystem::space(inputs_.state_folder, unknown);
  if (unknown || disk.capacity == 0) // the journal tells of a folder that is gone
    return;
  const bool is_filling = disk.available < history::disk_alert_bytes(disk.capacity);
  sight_.metrics.gauge_of(observe::metric::disk_free).set(static_cast<double>(disk.available));
  sight_.metrics.gauge_of(observe::metric::disk_filling).set(is_filling ? 1 : 0);
  if (is_filling)
    conditions.push_back({.kind = risk::happened::disk_filling,
                          .subject = sight_.views.facts.name,
                          .text = fmt::format("the disk of {} is filling: {} MiB are free", inputs_.state_folder,
                                              disk.available / history::mebibyte),
                          .remedy = "; the history stops first, and new orders when it is full: make room"});
}

void housekeeping::raise_alerts(base::moment now, const history::retention::decision& decided) {
  std::vector<risk::alert_condition> conditions;
  look_at_disk(conditions);
  if (decided.rows_held != 0)
    conditions.push_back({.kind = risk::happened::retention_held,
                          .subject = sight_.views.facts.name,
                          .text = history::deletion_text(decided.keep_days, decided.rows_held),
                          .remedy = fmt::format("; nothing is deleted until you raise it, or run `cafctl config set "
                                                "history.keep_days={} --force`",
                                                decided.keep_days)});
  trading::tell_alerts(alerts_.next(std::move(conditions), now.steady), now, inputs_.tell);
  for (const auto kind : {risk::happened::disk_filling, risk::happened::retention_held})
    sight_.risk->publish_alerts(kind, alerts_.texts_of(kind));
}

control::planned_deletion housekeeping::plan(std::uint32_t keep_days) {
  const auto rows = retention_.rows_at_stake(keep_days, base::to_unix_ms(now().wall),
                                             std::bind_front(&housekeeping::count_before, this));
  if (!rows)
    return {std::nullopt,
            fmt::format("history.keep_days={} may delete rows of the history, which cannot be counted: {}", keep_days,
                        rows.fault())};
  return {rows.value(), rows.value() == 0 ? std::string{} : history::deletion_text(keep_days, rows.value())};
}

void housekeeping::use(std::uint32_t keep_days, bool is_forced) {
  if (is_forced)
    housekeeping_log.warn("a forced change deletes older rows of the history", {observe::kv("keep_days", keep_days)});
  retention_.use(keep_days, is_forced);
}

} // namespace cafnode::node
