#include "gateway/market/handover.hpp"

namespace cafnode::gateway {

void handover::hold(feed_item item) {
  const auto& update = item.update;
  held_bytes_ += sizeof item + update.frame.size() + update.trades.size() * sizeof(market_trade) +
                 (update.levels.bids.size() + update.levels.asks.size()) * sizeof(price_level);
  is_spoiled_ = is_spoiled_ || item.what == feed_item::kind::gap || held_bytes_ > held_bytes_max;
  if (!is_spoiled_)
    held_.push_back(std::move(item));
}

handover::step handover::next(const status& is, base::time_point now) {
  if (is.has_successor_failed || is_spoiled_)
    return step::drop_successor;
  if (is.is_successor_live && (!has_channels_ || (has_probed_ && is.old_confirmed >= *probe_from_)))
    return step::switch_over;
  if (is.has_new_topics && !topics_wait_until_)
    topics_wait_until_ = now + subscription_wait_max;
  if (topics_wait_until_ && now >= *topics_wait_until_)
    return step::drop_successor;
  if (is.is_successor_live && !probe_from_)
    probe_from_ = now + batch_interval;
  if (probe_from_ && !has_probed_) {
    has_probed_ = now >= *probe_from_;
    deadline_ = now + step_deadline;
    return has_probed_ ? step::probe_old : step::wait;
  }
  if (now < deadline_)
    return step::wait;
  return has_probed_ && !is.was_old_held ? step::drop_old : step::drop_successor;
}

} // namespace cafnode::gateway
