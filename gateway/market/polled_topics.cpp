#include "gateway/market/polled_topics.hpp"

#include "gateway/market/market_json.hpp"

#include <algorithm>

namespace cafnode::gateway {

polled_topics::polled_topics(std::string exchange, sources from)
    : exchange_{std::move(exchange)}, from_{std::move(from)}, polls_{poll_rate, from_.now().steady} {}

std::string polled_topics::instrument_of(const topic_name& name) {
  return name.kind == topic_kind::candles ? name.name.substr(0, name.name.rfind(' ')) : name.name;
}

std::optional<venues::candle_period> polled_topics::period_of(const topic_name& name) {
  return name.kind == topic_kind::candles ? venues::candle_period_of(name.name.substr(name.name.rfind(' ') + 1))
                                          : std::nullopt;
}

std::shared_ptr<topic> polled_topics::want(std::string_view reader, const topic_name& name,
                                           std::shared_ptr<topic> ticker) {
  if (const auto found = rows_.find(name); found != rows_.end())
    return found->second.kept;
  std::size_t polled = 0;
  std::size_t own = 0;
  for (const auto& [known, each] : rows_) {
    polled += each.ticker ? 0U : 1U;
    own += !each.ticker && each.reader == reader ? 1U : 0U;
  }
  if (!ticker && (polled >= topics_max || own >= reader_topics_max))
    return nullptr;
  auto& added = rows_.emplace(name, row{std::make_shared<topic>(exchange_, name), std::string{reader}}).first->second;
  added.due = from_.now().steady; // behind those that wait, so that new topics cannot starve them
  if (ticker)
    added.ticker = std::make_unique<topic_reader>(std::move(ticker), reading_rules{.interval = ticker_read_every});
  return added.kept;
}

void polled_topics::tick() {
  const auto now = from_.now().steady;
  std::erase_if(rows_, [](const auto& each) { return each.second.kept.use_count() == 1; });
  std::vector<row*> due;
  for (auto& [name, each] : rows_)
    if (each.ticker)
      follow_ticker(each);
    else if (each.due <= now)
      due.push_back(&each);
  std::ranges::stable_sort(due, {}, &row::due);
  for (auto* each : due)
    if (polls_.take(1, now))
      poll(*each);
}

template<class Data>
on_data<Data> polled_topics::taker_for(const row& one) {
  return [weak = weak_from_this(), asked = std::weak_ptr{one.kept}](const base::result<Data, market_fault>& read) {
    const auto self = weak.lock();
    const auto kept = asked.lock(); // a row stays as long as its topic
    if (!self || !kept)
      return;
    auto& found = self->rows_.at(kept->name());
    const auto now = self->from_.now().steady;
    found.due = now + poll_every;
    if (read)
      self->take(found, read.value());
    else if (read.fault().reason != venues::refusal_reason::unknown_instrument)
      kept->set_stale(read.fault().text, now);
    else if (!kept->is_unknown())
      kept->set_unknown(now, read.fault().text);
  };
}

void polled_topics::poll(row& one) {
  one.due = base::time_point::max();
  const auto& name = one.kept->name();
  const auto period = period_of(name);
  if (!period)
    return from_.read_stats(name.name, taker_for<venues::instrument_stats>(one));
  // Back to the newest that was published, which may not have been final.
  const std::chrono::milliseconds gap{one.newest ? base::to_unix_ms(from_.now().wall) - one.newest->start_ms : 0};
  const auto count = std::clamp<std::int64_t>(gap / period->length + 2, 2, venues::candle_query::count_max);
  from_.read_candles({instrument_of(name), *period, count}, taker_for<std::vector<venues::candle>>(one));
}

void polled_topics::follow_ticker(row& one) {
  const auto now = from_.now().steady;
  const auto news = one.ticker->next(now);
  if (!news)
    return;
  const auto& ticker = one.ticker->of();
  if (const auto stats = news->update ? from_.stats_in_ticker(news->update->frame) : std::nullopt)
    take(one, *stats);
  else if (ticker.is_unknown())
    one.kept->set_unknown(now, ticker.why_stale());
  else
    one.kept->set_stale(news->update ? "the exchange's ticker cannot be read" : ticker.why_stale(), now);
}

void polled_topics::take(row& one, const venues::instrument_stats& stats) {
  if (std::exchange(one.stats, stats) == stats && one.kept->is_live())
    return;
  json_writer out;
  write_stats(out.open_object(), stats);
  publish(one, std::move(out));
}

void polled_topics::take(row& one, std::vector<venues::candle> candles) {
  const bool is_live = one.kept->is_live();
  std::erase_if(candles, [&](const venues::candle& each) {
    return one.newest && (each.start_ms < one.newest->start_ms || (is_live && each == *one.newest));
  });
  if (candles.empty() && is_live)
    return;
  if (!candles.empty())
    one.newest = candles.back();
  json_writer out;
  write_candles(out.open_object(), candles);
  publish(one, std::move(out));
}

void polled_topics::publish(row& one, json_writer members) {
  const auto object = std::move(members.close_object()).take();
  const auto now = from_.now();
  const auto now_ms = base::to_unix_ms(now.wall);
  one.kept->publish(
      {.at_ms = now_ms, .received = now.steady, .received_ms = now_ms, .frame = object.substr(1, object.size() - 2)});
}

} // namespace cafnode::gateway
