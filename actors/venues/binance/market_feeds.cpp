#include "actors/venues/binance/market_feeds.hpp"

#include "actors/venues/binance/decode_answer.hpp"

#include <algorithm>
#include <utility>

namespace cafnode::binance {

namespace {

constexpr std::chrono::seconds calm_after{20}; // so long after a request, the next one need not wait

venues::lane lane_of(std::string_view name) {
  const auto has = [name](std::string_view part) { return name.find(part) != std::string_view::npos; };
  return has("@depth") || has("@rpiDepth") || has("bookTicker") ? public_lane : market_lane;
}

void copy_part(stream_kind kind, const venues::ticker& from, venues::ticker& to) {
  if (kind == stream_kind::last_price) {
    to.last = from.last;
  } else if (kind == stream_kind::mark_price) {
    to.mark = from.mark;
    to.index = from.index;
    to.mark_at_ms = from.at_ms;
  } else {
    to.best_bid = from.best_bid;
    to.best_bid_amount = from.best_bid_amount;
    to.best_ask = from.best_ask;
    to.best_ask_amount = from.best_ask_amount;
    to.quote_at_ms = from.at_ms;
  }
  // The streams may overtake each other a little. A time that is far ahead of all of them was wrong, and is not kept.
  constexpr std::int64_t overtaking_max_ms = 2'000;
  const auto newest = std::max({from.at_ms, to.quote_at_ms.value_or(0), to.mark_at_ms.value_or(0)});
  if (newest > to.at_ms || newest < to.at_ms - overtaking_max_ms)
    to.at_ms = newest;
}

} // namespace

bool market_feeds::feed::needs_start() const noexcept {
  return kind == stream_kind::depth ? book.needs_snapshot() : ticker && !has_start && kind != stream_kind::mark_price;
}

market_feeds::market_feeds(rest_client& rest)
    : rest_{rest}, link_{rest.link()}, lanes_{{{link_, public_lane}, {link_, market_lane}}} {}

market_feeds::feed& market_feeds::keep(const std::string& name, feed_map& old) {
  if (auto was = old.extract(name))
    return feeds_.insert(std::move(was)).position->second;
  return feeds_.try_emplace(name, feed{symbol_of_stream(name), kind_of_stream(name)}).first->second;
}

void market_feeds::want(std::span<const std::string> channels) {
  auto old = std::exchange(feeds_, {});
  std::map<std::string, std::shared_ptr<venues::ticker>> tickers;
  for (auto& [name, one] : old) {
    one.is_wanted = false;
    if (auto ticker = std::exchange(one.ticker, nullptr); ticker && one.kind == stream_kind::last_price)
      tickers[name] = std::move(ticker);
  }
  for (const auto& name : channels) {
    keep(name, old).is_wanted = true;
    if (kind_of_stream(name) != stream_kind::last_price)
      continue;
    const auto [ticker, is_new] = tickers.try_emplace(name, std::make_shared<venues::ticker>());
    for (const auto* part : {"@ticker", "@bookTicker", "@markPrice@1s"}) {
      auto& one = keep(name.substr(0, name.find('@')) + part, old);
      one.ticker = ticker->second;
      one.has_start = one.has_start && !is_new;
    }
  }
  std::array<std::vector<std::string>, 2> names;
  for (const auto& [name, one] : feeds_)
    names.at(lane_of(name)).push_back(name);
  for (std::size_t lane = 0; lane < lanes_.size(); ++lane)
    lanes_[lane].want(names[lane]);
  settle();
}

/// Nothing is asked for before the connection is resumed: its owner may not listen before.
void market_feeds::settle() {
  if (link_.is_over() || !lanes_[0].is_resumed() || !lanes_[1].is_resumed())
    return;
  if (!std::exchange(is_resumed_, true))
    link_.out().emit(venues::stage_reached{venues::stage::resumed});
  const auto now = link_.now().steady;
  due_.reset();
  for (auto& [name, one] : feeds_) {
    const auto* topic = one.needs_start() && !one.is_asked ? lanes_.at(lane_of(name)).find(name) : nullptr;
    if (topic == nullptr || topic->state != venues::rest::topic::status::on || !topic->flows())
      continue;
    if (now >= one.not_before && rest_.has_room(false))
      ask_start(name, one);
    else
      due_ = sooner(due_, now < one.not_before ? one.not_before : now + retry_min);
  }
}

void market_feeds::ask_start(const std::string& name, feed& of) {
  const auto now = link_.now().steady;
  of.pause =
      now > of.not_before + calm_after ? retry_min : std::clamp<base::duration>(2 * of.pause, retry_min, retry_max);
  of.not_before = now + of.pause;
  of.is_asked = true;
  auto what = of.kind == stream_kind::depth         ? symbol_call("/fapi/v1/depth", of.instrument, 10,
                                                                  "limit=" + std::to_string(book_sync::snapshot_levels))
              : of.kind == stream_kind::best_prices ? symbol_call("/fapi/v1/ticker/bookTicker", of.instrument, 2)
                                                    : symbol_call("/fapi/v1/ticker/24hr", of.instrument, 1);
  what.is_signed = false;
  auto on_answer = [this, name, path = what.path](const rest_outcome& answer) {
    on_start(name, path, answer);
    settle();
  };
  rest_.ask(std::move(what), std::move(on_answer));
}

void market_feeds::on_start(const std::string& name, const std::string& path, const rest_outcome& answer) {
  const auto found = feeds_.find(name);
  if (found == feeds_.end() || !std::exchange(found->second.is_asked, false) || !found->second.needs_start())
    return;
  auto& of = found->second;
  const bool is_book = of.kind == stream_kind::depth;
  depth_data snapshot;
  venues::ticker prices;
  auto failure = answer.failure;
  if (!failure &&
      !(is_book ? read_snapshot(*answer.result, snapshot) : read_rest_prices(*answer.result, of.kind, prices))) {
    const auto fault = fault_of(*answer.result);
    failure = rest_.unreadable(path, fault);
    if (lanes_.at(lane_of(name)).gives_up(name, fault))
      return;
  }
  if (!failure) {
    of.is_missing = false;
    if (!is_book)
      return tell_ticker(of, prices);
    of.book.on_snapshot(of.instrument, snapshot, link_.out());
    // A snapshot that is asked for sooner would be too old as well. Much later, the gateway would subscribe anew, and
    // the changes that wait would be lost.
    if (const auto lag = std::min<base::duration>(of.book.take_snapshot_lag(), retry_max); lag > base::duration{})
      of.not_before = link_.now().steady + lag + retry_min;
    return;
  }
  if (failure->code != code_unknown_symbol)
    return link_.out().emit(
        venues::upkeep_failed{"the start of " + name.substr(0, 100) + ": " + failure->text, of.pause});
  of.not_before =
      link_.now().steady + missing_retry; // a subscription is confirmed whether there is such a stream or not
  if (!std::exchange(of.is_missing, true) && of.is_wanted)
    link_.out().emit(venues::subscription_missing{{name}});
}

venues::request_id market_feeds::receive(venues::lane from, std::string_view text, reader& in) {
  static thread_local stream_frame frame;
  frame.stream = {};
  const bool is_json = in.start(text);
  const auto begin = in.here();
  bool is_read = is_json && read_stream_frame(in, frame);
  const auto found = feeds_.find(frame.stream);
  if (is_read && frame.stream.empty()) {
    answer_frame answer;
    in.go_to(begin);
    is_read = read_answer(in, answer);
    if (is_read && answer.id >= first_probe_id)
      return answer.id;
    if (is_read)
      lanes_.at(from).answered(answer.id, !answer.has_error, answer.error.message);
  } else if (is_read && found == feeds_.end()) {
    if (lanes_.at(from).find(frame.stream) == nullptr) // else it is being left
      link_.complain({fault_kind::foreign_channel, "not subscribed here: " + std::string{frame.stream.substr(0, 100)}});
  } else if (is_read && frame.kind != stream_kind::other && frame.instrument != found->second.instrument) {
    is_read = in.fail(fault_kind::wrong_shape, "speaks of another instrument", frame.stream);
  } else if (is_read) {
    tell(found->second, frame);
  }
  if (!is_read) {
    const auto fault = fault_of(in);
    link_.complain(fault);
    lanes_.at(from).gives_up(frame.stream, fault);
  }
  if (!is_read && found != feeds_.end())
    found->second.book.on_gap(found->second.instrument, link_.out());
  if (!is_read || frame.stream.empty())
    settle();
  return 0;
}

void market_feeds::tell(feed& of, const stream_frame& frame) {
  if (of.kind == stream_kind::depth) {
    const bool was_synced = !of.book.needs_snapshot();
    of.book.on_change(of.instrument, frame.depth, link_.out());
    return was_synced && of.book.needs_snapshot() ? settle() : void();
  }
  if (of.kind == stream_kind::trades)
    return link_.out().emit(frame.trade);
  if (of.is_wanted && of.kind != stream_kind::last_price)
    link_.out().emit(venues::raw_notification{frame.stream, frame.raw_data});
  if (of.ticker)
    tell_ticker(of, frame.prices);
}

/// Not before the stream of the mark price has spoken, which it does every second: risk limits go by it.
void market_feeds::tell_ticker(feed& of, const venues::ticker& prices) {
  of.has_start = true;
  copy_part(of.kind, prices, *of.ticker);
  auto whole = *of.ticker;
  whole.instrument = of.instrument;
  whole.quote_at_ms = whole.quote_at_ms.value_or(0);
  if (whole.mark_at_ms)
    link_.out().emit(whole);
}

void market_feeds::tick() {
  const auto due = next_due();
  if (!due || link_.now().steady < *due)
    return;
  for (auto& lane : lanes_)
    lane.tick();
  due_.reset();
  settle();
}

std::optional<base::time_point> market_feeds::next_due() const {
  return sooner(due_, sooner(lanes_[0].next_due(), lanes_[1].next_due()));
}

} // namespace cafnode::binance
