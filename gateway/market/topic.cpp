#include "gateway/market/topic.hpp"

#include "runtime/base/json_text.hpp"
#include "runtime/base/points.hpp"

#include <algorithm>
#include <utility>

namespace cafnode::gateway {

namespace {

std::string members_of(const topic_name& of) {
  const auto gap = of.kind == topic_kind::candles ? of.name.rfind(' ') : std::string::npos;
  return R"(,"instrument":)" + base::json_string(of.name.substr(0, gap)) +
         (gap == std::string::npos ? "" : R"(,"period":)" + base::json_string(of.name.substr(gap + 1)));
}

/// Whether an update replaces those before it.
bool is_state(topic_kind kind) noexcept {
  return kind == topic_kind::ticker || kind == topic_kind::stats;
}

} // namespace

topic::topic(std::string exchange, topic_name name)
    : exchange_{std::move(exchange)},
      name_{std::move(name)},
      json_members_{R"("exchange":)" + base::json_string(exchange_) + members_of(name_)} {}

bool topic::publish(market_update&& update) {
  if (name_.kind == topic_kind::book) {
    if (!update.is_snapshot && !is_live())
      return latest_ != nullptr;
    if (update.is_snapshot && !CAFNODE_MUTANT(snapshot_lasts_for_ever))
      book_.set_edges(update.bid_edge, update.ask_edge);
    update.levels =
        std::exchange(update.is_snapshot, false) ? book_.replace(update.levels) : book_.apply(std::move(update.levels));
    if (!book_.knows_best(1)) { // one change has swept all that was known
      set_stale("the market has left the levels of the book's snapshot", update.received);
      health_.repair_due = update.received;
      return true;
    }
  }
  stale_since_.reset();
  is_unknown_ = false;
  is_cleared_ = false;
  hand_out(std::move(update));
  return true;
}

void topic::resume_trades(std::int64_t at_ms) {
  // A new subscription is no sign that late trades have caught up.
  if (name_.kind == topic_kind::trades && stale_since_ && !is_unknown_ && health_.found != topic_health::fault::late)
    publish({.at_ms = at_ms, .received_ms = at_ms});
}

void topic::hand_out(market_update&& update) {
  update.previous_id = latest_ ? latest_->change_id : 0;
  update.change_id = std::max(update.change_id, update.previous_id + 1);
  latest_ = std::make_shared<const market_update>(std::move(update));
  for (auto* each : readers_)
    each->take(latest_);
}

void topic::set_stale(std::string_view why, base::time_point now) {
  why_stale_ = why;
  if (stale_since_)
    return;
  stale_since_ = now;
  for (auto* each : readers_)
    each->take_stale();
}

void topic::set_unknown(base::time_point now, std::string_view why) {
  is_unknown_ = true;
  stale_since_.reset(); // readers hear of it even if they know that it is stale
  set_stale(why.empty() ? "the exchange has no such channel" : why, now);
}

void topic::clear_book(std::int64_t at_ms) {
  if (latest_ && !std::exchange(is_cleared_, true))
    hand_out({.levels = book_.replace({}), .at_ms = at_ms, .received_ms = at_ms});
}

market_update topic::snapshot(std::size_t depth) const {
  return {.levels = book_.top(depth),
          .is_snapshot = true,
          .change_id = latest_->change_id,
          .at_ms = latest_->at_ms,
          .received_ms = latest_->received_ms};
}

topic_reader::topic_reader(std::shared_ptr<topic> of, reading_rules rules)
    : topic_{std::move(of)},
      rules_{rules},
      needs_snapshot_{topic_->name().kind == topic_kind::book},
      owes_stale_{rules.hears_stale && topic_->stale_since().has_value()} {
  topic_->readers_.push_back(this);
  const auto kind = topic_->name().kind;
  if ((is_state(kind) || kind == topic_kind::candles || rules.starts_with_latest) && topic_->is_live())
    queue_.push_back(topic_->latest());
}

topic_reader::~topic_reader() {
  std::erase(topic_->readers_, this);
}

void topic_reader::enqueue(shared_update update) {
  if (!queue_.empty() && queue_.size() >= (is_state(topic_->name().kind) ? 1 : messages_max)) {
    if (const auto& oldest = queue_.front(); oldest && topic_->name().kind != topic_kind::candles)
      missed_ += oldest->missed + oldest->trades.size();
    else
      owes_stale_ = true;
    queue_.pop_front();
  }
  queue_.push_back(std::move(update));
}

void topic_reader::take(const shared_update& update) {
  ring_();
  if (topic_->name().kind != topic_kind::book) {
    enqueue(update);
  } else if (needs_snapshot_ || rules_.depth != 0) {
    is_merging_ = !needs_snapshot_;
  } else if (is_merging_ || queue_.size() >= changes_max || rules_.interval != base::duration{}) {
    for (; !queue_.empty(); queue_.pop_front())
      merged_.add(queue_.front()->levels);
    merged_.add(update->levels);
    is_merging_ = true;
  } else {
    queue_.push_back(update);
  }
}

void topic_reader::take_stale() {
  if (!rules_.hears_stale)
    return;
  ring_();
  if (topic_->name().kind == topic_kind::trades)
    return enqueue(nullptr);
  owes_stale_ = true;
  queue_.clear();
  merged_ = {};
  last_top_.reset();
  is_merging_ = false;
  needs_snapshot_ = topic_->name().kind == topic_kind::book;
}

shared_update topic_reader::next_of_book() {
  is_merging_ = false;
  if (!std::exchange(needs_snapshot_, false) && rules_.depth == 0)
    return std::make_shared<const market_update>(market_update{.levels = merged_.take(),
                                                               .change_id = topic_->latest()->change_id,
                                                               .previous_id = last_id_,
                                                               .at_ms = topic_->latest()->at_ms,
                                                               .received_ms = topic_->latest()->received_ms});
  auto whole = topic_->snapshot(rules_.depth);
  if (rules_.depth != 0 && std::exchange(last_top_, whole.levels) == whole.levels)
    return nullptr;
  return std::make_shared<const market_update>(std::move(whole));
}

std::optional<market_news> topic_reader::next(base::time_point now) {
  if (std::exchange(owes_stale_, false))
    return market_news{};
  if (!has_news() || now < not_before_)
    return std::nullopt;
  shared_update update;
  if (queue_.empty()) {
    update = next_of_book();
  } else {
    update = std::move(queue_.front());
    queue_.pop_front();
    if (!update)
      return market_news{};
  }
  if (!update)
    return std::nullopt;
  missed_ += update->missed;
  last_id_ = update->change_id;
  not_before_ = now + rules_.interval;
  return market_news{std::move(update), std::exchange(missed_, 0)};
}

} // namespace cafnode::gateway
