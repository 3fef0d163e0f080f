#include "actors/venues/binance/trade_history.hpp"

#include "actors/venues/rest/query_string.hpp"

#include <algorithm>
#include <map>
#include <memory>
#include <tuple>

namespace cafnode::binance {

namespace {

using fill_list = row_list<venues::fill_report>;

constexpr const char* trades_path = "/fapi/v1/userTrades";
constexpr const char* labels_path = "/fapi/v1/allOrders";
constexpr std::int64_t income_weight = 30;
constexpr std::size_t trades_per_page = 1000;
constexpr std::int64_t hour_ms = 3'600'000;
constexpr std::int64_t span_max_ms = hour_ms * 24 * 7 - 1;
constexpr std::int64_t history_ms = hour_ms * 24 * 89;
constexpr int span_cuts_max = 12;
constexpr int label_requests_max = 24;

venues::rest::call trades_call(std::string_view symbol, std::string_view order_id, std::int64_t from_ms,
                               std::int64_t until_ms) {
  auto what = symbol_call(trades_path, symbol, 5, "limit=1000");
  if (!order_id.empty())
    venues::rest::add_parameter(what.query, "orderId", order_id);
  for (const auto& [key, at_ms] : {std::pair{"startTime", from_ms}, std::pair{"endTime", until_ms}})
    if (at_ms != 0)
      venues::rest::add_parameter(what.query, key, std::to_string(at_ms));
  return what;
}

void sort_oldest_first(std::vector<venues::fill_report>& fills) {
  std::stable_sort(fills.begin(), fills.end(), [](const auto& one, const auto& other) {
    return std::tie(one.at_ms, one.trade_seq) < std::tie(other.at_ms, other.trade_seq);
  });
}

struct by_number {
  bool operator()(const std::string& one, const std::string& other) const noexcept {
    return one.size() != other.size() ? one.size() < other.size() : one < other;
  }
};

/// The times that one request may cover.
struct time_span {
  std::int64_t from_ms = 0;
  std::int64_t until_ms = 0; // 0: until now
};

time_span first_span(std::int64_t since_ms, std::int64_t now_ms) {
  const auto from_ms = std::max({since_ms, now_ms - history_ms, std::int64_t{1}});
  return {from_ms, from_ms < now_ms - span_max_ms + hour_ms ? std::min(from_ms + span_max_ms, now_ms) : 0};
}

venues::fills_listed income_page(const row_list<income_row>& list, time_span span) {
  venues::fills_listed listed{
      0, {}, span.until_ms != 0, 0, list.unreadable, span.until_ms != 0 ? span.until_ms + 1 : 0};
  auto last_ms = span.from_ms + 1; // so that the next page gets further
  for (const auto& row : list.rows) {
    last_ms = std::max(last_ms, row.at_ms);
    if (row.symbol.empty())
      continue;
    auto& trade = listed.fills.emplace_back();
    trade.instrument = row.symbol;
    trade.at_ms = row.at_ms;
    trade.lacks =
        venues::field_id | venues::field_label | venues::field_side | venues::field_price | venues::field_amount;
  }
  if (list.rows.size() + list.unreadable >= trades_per_page) {
    listed.has_more = true;
    listed.continues_ms = last_ms;
  }
  return listed;
}

void read_income(rest_client& rest, time_span span, fills_handler done) {
  auto what = symbol_call(income_path, {}, income_weight, "limit=1000&startTime=" + std::to_string(span.from_ms));
  if (span.until_ms != 0)
    venues::rest::add_parameter(what.query, "endTime", std::to_string(span.until_ms));
  rest.ask(std::move(what), [&rest, span, done = std::move(done)](const rest_outcome& answer) {
    const auto list = rows_of<income_row>(rest, income_path, answer);
    done(income_page(list, span), list.failure);
  });
}

/// Lives as long as one of its requests does.
class span_reader : public std::enable_shared_from_this<span_reader> {
public:
  span_reader(rest_client& rest, std::string symbol, time_span span, fills_handler done)
      : rest_{rest},
        symbol_{std::move(symbol)},
        done_{std::move(done)},
        from_ms_{span.from_ms},
        until_ms_{span.until_ms} {}

  void ask_trades() {
    rest_.ask(trades_call(symbol_, {}, from_ms_, until_ms_), [self = shared_from_this()](const rest_outcome& answer) {
      self->on_trades(rows_of<venues::fill_report>(self->rest_, trades_path, answer));
    });
  }

private:
  struct wanted_label {
    std::optional<std::string> label{};
    int asked = 0; // in the list of orders, then by itself
  };

  /// Binance does not say which end of a span it leaves out of a full page, so the span is cut until all fits.
  void on_trades(fill_list list) {
    if (list.failure)
      return done_({}, std::move(list.failure));
    sort_oldest_first(list.rows);
    if (list.rows.size() + list.unreadable >= trades_per_page) {
      const auto last_ms = list.rows.empty() ? 0 : std::min(list.rows.back().at_ms, from_ms_ + span_max_ms);
      if (++cuts_ > span_cuts_max || last_ms <= from_ms_)
        return done_({}, venues::request_failed{0, 0, venues::disposition::unknown,
                                                std::string{trades_path} + ": its pages do not end"});
      until_ms_ = std::clamp(list.rows[list.rows.size() / 2].at_ms, from_ms_, from_ms_ + (last_ms - from_ms_) / 2);
      return ask_trades();
    }
    listed_ = {0, std::move(list.rows), until_ms_ != 0, 0, list.unreadable, until_ms_ != 0 ? until_ms_ + 1 : 0};
    for (const auto& fill : listed_.fills)
      labels_.try_emplace(fill.order_id, wanted_label{rest_.link().labels().find(symbol_, fill.order_id)});
    ask_labels();
  }

  void ask_labels() {
    const auto next =
        std::ranges::find_if(labels_, [](const auto& one) { return !one.second.label && one.second.asked < 2; });
    if (next == labels_.end() || ++label_requests_ > label_requests_max)
      return finish();
    const bool by_itself = next->second.asked++ == 1;
    auto what =
        by_itself ? symbol_call("/fapi/v1/order", symbol_, 1) : symbol_call(labels_path, symbol_, 5, "limit=1000");
    venues::rest::add_parameter(what.query, "orderId", next->first); // the list begins at that id
    rest_.ask(std::move(what), [self = shared_from_this(), by_itself](const rest_outcome& answer) {
      self->on_orders(by_itself ? one_order(answer) : rows_of<order_row>(self->rest_, labels_path, answer));
    });
  }

  static row_list<order_row> one_order(const rest_outcome& answer) {
    row_list<order_row> list{answer.failure, {}};
    if (!answer.failure && !read_row(*answer.result, list.rows.emplace_back()))
      list.rows.clear();
    return list;
  }

  void on_orders(row_list<order_row> list) {
    if (list.failure && list.failure->code != code_no_such_order)
      return done_({}, std::move(list.failure));
    for (auto& row : list.rows)
      if (const auto found = labels_.find(row.order.order_id);
          found != labels_.end() && row.order.instrument == symbol_ && (row.order.lacks & venues::field_label) == 0) {
        rest_.link().labels().note(row.order);
        found->second.label = std::move(row.order.label);
      }
    ask_labels();
  }

  /// The page ends before the first trade whose order was not asked for, so that the next one gets further.
  void finish() {
    auto& fills = listed_.fills;
    const auto unasked = std::ranges::find_if(fills, [this](const auto& fill) {
      const auto& wanted = labels_.at(fill.order_id);
      return !wanted.label && wanted.asked < 2;
    });
    if (unasked != fills.end() && unasked->at_ms > from_ms_) {
      listed_.has_more = true;
      listed_.continues_ms = unasked->at_ms;
      fills.erase(unasked, fills.end());
    }
    for (auto& fill : fills) {
      const auto& label = labels_.at(fill.order_id).label;
      fill.label = label.value_or("");
      rest_.link().stops().relabel(fill);
      fill.forced = forced_close_of(fill.label);
      listed_.unreadable += label ? 0U : 1U;
    }
    if (listed_.has_more && listed_.unreadable != 0)
      listed_.continues_ms = from_ms_; // no later page may stand as proof for this one
    done_(std::move(listed_), std::nullopt);
  }

  rest_client& rest_;
  std::string symbol_;
  fills_handler done_;
  std::int64_t from_ms_ = 0;
  std::int64_t until_ms_ = 0; // 0: until now
  int cuts_ = 0;
  int label_requests_ = 0;
  venues::fills_listed listed_;
  std::map<std::string, wanted_label, by_number> labels_; // by order id
};

struct order_trades {
  std::string symbol, order_id, label;
  std::int64_t from_ms = 0; // 0: the last seven days, which are read last
  venues::fills_listed listed{};
};

void read_order_span(rest_client& rest, order_trades wanted, fills_handler done) {
  auto what = trades_call(wanted.symbol, wanted.order_id, wanted.from_ms,
                          wanted.from_ms == 0 ? 0 : wanted.from_ms + span_max_ms);
  rest.ask(std::move(what), [&rest, wanted = std::move(wanted),
                             done = std::move(done)](const rest_outcome& answer) mutable {
    auto list = rows_of<venues::fill_report>(rest, trades_path, answer);
    auto& listed = wanted.listed;
    // An answer with the trades of other orders has not looked for ours, and proves nothing.
    listed.unreadable +=
        list.unreadable + std::erase_if(list.rows, [&](const auto& fill) { return fill.order_id != wanted.order_id; });
    for (auto& fill : list.rows) {
      fill.label = wanted.label;
      listed.fills.push_back(std::move(fill));
    }
    if (list.failure || wanted.from_ms == 0) {
      sort_oldest_first(listed.fills);
      const auto is_same = [](const auto& one, const auto& other) { return one.trade_id == other.trade_id; };
      listed.fills.erase(std::unique(listed.fills.begin(), listed.fills.end(), is_same), listed.fills.end());
      return done(std::move(listed), std::move(list.failure));
    }
    wanted.from_ms += span_max_ms + 1;
    wanted.from_ms = wanted.from_ms > rest.link().exchange_ms() - span_max_ms + hour_ms ? 0 : wanted.from_ms;
    read_order_span(rest, std::move(wanted), std::move(done));
  });
}

} // namespace

void read_trades_since(rest_client& rest, std::string symbol, std::int64_t since_ms, fills_handler done) {
  const auto span = first_span(since_ms, rest.link().exchange_ms());
  if (symbol.empty())
    return read_income(rest, span, std::move(done));
  std::make_shared<span_reader>(rest, std::move(symbol), span, std::move(done))->ask_trades();
}

void read_trades_of(rest_client& rest, const venues::order_ref& order, bool is_old, fills_handler done) {
  const auto from_ms = is_old ? std::max<std::int64_t>(rest.link().exchange_ms() - history_ms, 1) : 0;
  read_order_span(rest, {std::string{order.instrument}, std::string{order.order_id}, std::string{order.label}, from_ms},
                  std::move(done));
}

} // namespace cafnode::binance
