#include "clients/cpp/inbox.hpp"

#include <utility>

namespace cafnode::strategy {

namespace {

stale change_of_nodes(const topic& channel) {
  return {channel.channel, channel.exchange, channel.instrument, "not_live", "the client is changing nodes",
          channel.period};
}

} // namespace

void inbox::note_login(const welcome& result) {
  state_.homes.clear();
  for (const auto& each : result.pools)
    state_.homes[each.name] = each.home;
  state_.orders.show_all_keys(!result.may_trade);
}

void inbox::begin_stream(const json::value& result) {
  stream_ = read_field<std::string>(result, "stream");
  after_ = read_field<std::uint64_t>(result, "seq");
  if (read_field<bool>(result, "resumed"))
    return;
  using rows = std::vector<position_row>;
  state_.orders.replace_all(read_field<std::vector<order>>(result, "orders"));
  state_.positions.clear();
  for (const auto& each : read_field<rows>(result, "positions"))
    state_.positions.set(each);
  const auto keyless = read_field<std::optional<rows>>(result, "keyless_positions").value_or(rows{});
  for (const auto& each : keyless)
    state_.positions.set(each);
  made_.emplace_back(whole_state());
  publish();
}

json::object inbox::resume() const {
  return stream_.empty() ? json::object{} : json::object{{"stream", stream_}, {"after", after_}};
}

void inbox::notify(std::string_view method, const json::value& params) {
  if (method == "ticker") {
    market_.put(read_as<ticker>(params));
  } else if (method == "book") {
    market_.put(read_as<book>(params), read_field<bool>(params, "snapshot"));
  } else if (method == "trades") {
    market_.put(read_as<trade_list>(params));
  } else if (method == "order" || method == "fill") {
    after_ = read_field<std::uint64_t>(params, "seq");
    take_own(params, false);
  } else if (method == "early_order" || method == "early_fill") {
    take_own(params, true);
  } else if (method == "stale") {
    market_.put(read_as<stale>(params));
  } else if (method == "lease_granted" || (method == "lease_ended" && hold_.lease() != 0)) {
    const auto lease = read_field<std::uint64_t>(params, "lease");
    method == "lease_granted" ? hold_.note_granted(lease) : hold_.note_ended(lease);
    on_change_();
  } else if (method == "lease_ended" && read_field<std::uint64_t>(params, "lease") == lease_) {
    note_lease(std::nullopt);
  } else if (method == "halt") {
    take_halt(read_as<halt>(params));
  } else if (method == "connection") {
    take_pool_state(read_as<pool_state>(params));
  } else if (method == "position") {
    take_position(read_as<position_changed>(params));
  } else if (method == "budget") {
    const auto news = read_as<budget>(params);
    market_.put(state_.budgets[news.pool] = news);
  } else if (method == "stats") {
    market_.put(read_as<market_stats>(params));
  } else if (method == "candles") {
    market_.put(read_as<candle_list>(params));
  } else if (method == "account") {
    market_.put(read_as<account_summary>(params));
  }
  publish();
}

void inbox::take_response(const json::value& result) {
  take_own(result, true);
  publish();
}

void inbox::note_lease(std::optional<std::uint64_t> lease) {
  if (hold_.is_exclusive()) {
    hold_.note_granted(lease.value_or(0));
    on_change_();
  } else if (const auto before = std::exchange(lease_, lease); before && before != lease) {
    made_.emplace_back(lease_ended{});
    publish();
  }
}

void inbox::mark_stale(stale why) {
  market_.put(std::move(why));
  publish();
}

void inbox::doubt_market(const topic& channel) {
  if (channel.channel == market_channel::trades)
    mark_stale(change_of_nodes(channel));
  else
    market_.doubt(channel);
}

void inbox::give_up_doubted_markets() {
  for (const auto& channel : market_.take_doubted())
    mark_stale(change_of_nodes(channel));
}

void inbox::doubt_unlogged() {
  state_.orders.doubt_unlogged(made_);
  publish();
}

void inbox::end_if_unlogged(const std::string& id) {
  state_.orders.end_if_unlogged(id, made_);
  publish();
}

event inbox::take() {
  if (own_.empty())
    return market_.take();
  auto first = std::move(own_.front());
  own_.pop_front();
  return first;
}

void inbox::take_own(const json::value& params, bool is_early) {
  auto news = read_field<order>(params, "order");
  std::optional<order_version> version;
  if (const auto epoch = read_field<std::optional<std::uint64_t>>(params, "epoch"))
    version = {*epoch, read_field<std::uint64_t>(params, "record")};
  const auto& fields = field_in(params, "fill");
  state_.orders.take(std::move(news), version, is_early, fields.is_null() ? std::nullopt : take_fill(fields, is_early),
                     made_);
}

/// None: it has been shown already.
std::optional<fill> inbox::take_fill(const json::value& fields, bool is_early) {
  auto one = read_as<fill>(fields);
  one.position = read_field<number>(fields, is_early ? "position_change" : "position");
  const bool is_new = state_.orders.is_new_fill(one);
  one.position = is_early ? state_.positions.take_early(one, one.position, is_new) : state_.positions.take_logged(one);
  return is_new ? std::optional{std::move(one)} : std::nullopt;
}

/// Each node tells the whole state at first. Only a change is an event.
void inbox::take_halt(halt news) {
  if (news.mode == "none" ? state_.halts.erase(news.pool) != 0 : std::exchange(state_.halts[news.pool], news) != news)
    made_.emplace_back(std::move(news));
}

void inbox::take_pool_state(pool_state news) {
  state_.homes[news.pool] = news.home;
  const auto [kept, is_first] = state_.pools.try_emplace(news.pool, news);
  if (is_first ? news.state != "healthy" : std::exchange(kept->second, news) != news)
    made_.emplace_back(std::move(news));
}

/// Each node repeats the last one, with the size of now.
void inbox::take_position(position_changed news) {
  news.size = state_.positions.set({news.key, news.pool, news.instrument, news.size});
  const std::tuple gist{news.cause, news.at_ms, news.certain, news.reduce_only};
  if (std::exchange(position_news_[{news.scope, news.key, news.pool, news.instrument}], gist) != gist)
    made_.emplace_back(std::move(news));
}

snapshot inbox::whole_state() const {
  snapshot whole{{}, state_.positions.totals()};
  for (const auto& each : state_.orders.open())
    whole.orders.push_back(each.second);
  return whole;
}

void inbox::publish() {
  own_.insert(own_.end(), std::make_move_iterator(made_.begin()), std::make_move_iterator(made_.end()));
  made_.clear();
  if (own_.size() > own_max_)
    start_over();
  on_change_();
}

void inbox::start_over() {
  own_.assign(1, whole_state());
  for (const auto& each : state_.halts)
    own_.emplace_back(each.second);
  for (const auto& each : state_.pools)
    own_.emplace_back(each.second);
}

} // namespace cafnode::strategy
