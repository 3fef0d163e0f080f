#include "actors/venues/binance/probes.hpp"

#include "actors/venues/binance/encode.hpp"
#include "actors/venues/binance/stream_subscriptions.hpp"

#include <algorithm>

namespace cafnode::binance {

void probes::ask_all(bool has_second) {
  const bool is_beat = std::exchange(owes_beat_, false);
  if (has_second)
    ask(1, is_beat);
  if (!link_.has_login() || !has_second)
    ask(0, is_beat);
  else if (is_beat)
    ask_trade_lane();
}

void probes::ask_trade_lane() {
  if (!is_trade_lane_spared())
    ask(trade_lane, false);
}

void probes::ask(venues::lane on, bool at_once) {
  auto& lane = lanes_.at(on);
  const auto now = link_.now().steady;
  const bool is_trade = link_.has_login() && on == trade_lane;
  const auto gap = is_trade ? trade_gap : stream_gap;
  if (!at_once && lane.sent && now < *lane.sent + gap) {
    lane.owed = *lane.sent + gap;
    return;
  }
  if (!is_trade && lane.unanswered >= unanswered_max)
    return lane.owed.reset();
  lane = {std::max(lane.last_id + 1, first_probe_id), now, {}, lane.unanswered + 1};
  watch_.pinged(on, now, std::max<base::duration>(link_.config().query_deadline, patience_min));
  // Not LIST_SUBSCRIPTIONS: its answer has the listen key.
  const std::array<std::string, 1> property{"combined"};
  link_.send(on, is_trade ? write_plain(lane.last_id, "session.status")
                          : write_plain(lane.last_id, "GET_PROPERTY", property));
}

std::optional<base::time_point> probes::on_answer(venues::lane from, venues::request_id id) {
  if (const auto took = watch_.ponged(from, link_.now().steady))
    link_.out().emit(venues::heartbeat_acknowledged{
        *took, link_.has_login() && from != trade_lane && !is_trade_lane_spared(), from != private_lane});
  lanes_.at(from).unanswered = 0;
  return id == lanes_.at(from).last_id ? lanes_.at(from).sent : std::nullopt;
}

void probes::heard_weight(limit_use weight) {
  constexpr std::int64_t minute_ms = 60'000;
  if (weight.limit > 0 && weight.count >= weight.limit - weight.limit / 4)
    spared_until_ = link_.now().steady + std::chrono::milliseconds{minute_ms - link_.exchange_ms() % minute_ms};
}

std::optional<venues::lane> probes::tick() {
  const auto now = link_.now().steady;
  if (const auto silent = watch_.silent_lane(now))
    return silent;
  for (std::size_t on = 0; on < lanes_.size(); ++on)
    if (lanes_[on].owed && now >= *lanes_[on].owed)
      ask(static_cast<venues::lane>(on), true);
  if (now >= beat_due()) {
    last_beat_ = now;
    owes_beat_ = true;
    link_.out().emit(venues::test_requested{});
  }
  return std::nullopt;
}

std::optional<base::time_point> probes::next_due() const {
  return sooner(sooner(beat_due(), watch_.next_due()), sooner(lanes_[0].owed, lanes_[1].owed));
}

} // namespace cafnode::binance
