#include "apps/node/cluster_news.hpp"

#include "control/cluster/exchange_latencies.hpp"
#include "control/cluster/member_event.hpp"
#include "runtime/observe/log.hpp"

#include <algorithm>
#include <utility>

namespace cafnode::node {

namespace {

using cluster::member_state;

const observe::channel log{"cluster"};

struct mean_time {
  std::uint64_t count = 0, sum_us = 0;

  void add(const session::duration_histogram& times) {
    count += times.count();
    sum_us += times.sum_us();
  }

  [[nodiscard]] std::uint32_t us() const { return count == 0 ? 0 : static_cast<std::uint32_t>(sum_us / count); }
};

} // namespace

void add_connections(cluster::health& how, const session::board& board) {
  mean_time answers;
  for (const auto& record : board.all()) {
    const auto view = record->view();
    const bool is_live = view.phase == session::phase::live;
    ++how.connections;
    how.live += is_live ? 1 : 0;
    how.failed += !is_live && !view.closed.cause.empty() ? 1 : 0;
    const auto& times = record->counters.answer_time;
    answers.add(times);
    how.answer_p99_us = std::max(how.answer_p99_us, static_cast<std::uint32_t>(times.quantile_us(990)));
  }
  how.answer_mean_us = answers.us();
  how.exchanges = control::exchange_latencies(board);
}

void tell_member(control::telemetry& told, const cluster::member_row& row, std::optional<member_state> before,
                 base::moment now) {
  auto happened = control::to_event(row, before, now);
  const auto text = "a node has changed: " + happened.cause;
  if (!before || is_heard(row.state) || row.state == member_state::left)
    log.info(text, {observe::kv("member", row.about.node), observe::kv("to", word_of(row.state))});
  else
    log.warn(text, {observe::kv("member", row.about.node), observe::kv("to", word_of(row.state))});
  told.publish_beside_log(std::move(happened));
}

} // namespace cafnode::node
