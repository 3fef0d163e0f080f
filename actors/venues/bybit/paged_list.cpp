#include "actors/venues/bybit/paged_list.hpp"

#include "actors/venues/rest/pager.hpp"
#include "actors/venues/rest/query_string.hpp"
#include "runtime/base/points.hpp"

#include <algorithm>
#include <memory>
#include <type_traits>

namespace cafnode::bybit {

namespace {

using venues::rest::pager;

// For each kind of row: what the wire has, what identifies it, and what becomes of it.

template<class Row>
struct wire_of;

template<>
struct wire_of<venues::order_report> : std::type_identity<order_row> {};

template<>
struct wire_of<venues::fill_report> : std::type_identity<execution_row> {};

template<>
struct wire_of<venues::position_report> : std::type_identity<position_row> {};

template<>
struct wire_of<venues::instrument_rules> : std::type_identity<instrument_row> {};

template<>
struct wire_of<venues::balance_report> : std::type_identity<wallet_row> {};

std::string key_of(const order_row& row) {
  return row.order.instrument + ' ' + row.order.order_id + ' ' + row.order.label;
}

std::string key_of(const execution_row& row) {
  return row.fill.trade_id + ' ' + row.fill.order_id;
}

std::string key_of(const position_row& row) {
  return row.position.instrument + (row.is_hedged ? " hedged" : "");
}

std::string key_of(const instrument_row& row) {
  return row.rules.name;
}

std::string key_of(const wallet_row& row) {
  return row.coins.empty() ? std::string{} : row.coins.front().currency;
}

void collect(connection& link, const list_request& request, order_row& row, list_outcome<venues::order_report>& to) {
  using enum venues::order_state;
  const auto state = row.order.state;
  const bool is_live = state == open || state == untriggered || state == triggered;
  if (!link.serves(row.category) || !row.is_state || (request.keeps_closed_only && is_live))
    return;
  if (row.is_hedged && is_live && link.trades())
    link.refuse_hedge_mode(row.order.instrument);
  to.rows.push_back(std::move(row.order));
}

void collect(connection& link, const list_request&, execution_row& row, list_outcome<venues::fill_report>& to) {
  if (!link.serves(row.category) || row.kind == execution_kind::funding)
    return;
  if (row.kind == execution_kind::unknown) { // with a label it may be what an order of ours did
    to.unreadable += row.fill.label.empty() ? 0U : 1U;
    return;
  }
  complete_fee_currency(row.fill, link.category());
  to.rows.push_back(std::move(row.fill));
}

void collect(connection& link, const list_request&, position_row& row, list_outcome<venues::position_report>& to) {
  if (!link.serves(row.category))
    return;
  if (!row.is_hedged)
    return to.rows.push_back(std::move(row.position));
  ++to.unreadable; // one side of two is not the position
  if (link.trades())
    link.refuse_hedge_mode(row.position.instrument);
}

void collect(connection& link, const list_request&, instrument_row& row, list_outcome<venues::instrument_rules>& to) {
  if (row.too_fine.empty())
    return to.rows.push_back(std::move(row.rules));
  ++to.unreadable;
  link.complain({fault_kind::bad_number, row.rules.name.substr(0, 40) + " cannot be traded: its " +
                                             std::string{row.too_fine} + " has more than eight places"});
}

void collect(connection&, const list_request&, wallet_row& row, list_outcome<venues::balance_report>& to) {
  to.rows.insert(to.rows.end(), row.coins.begin(), row.coins.end());
}

template<class Row>
std::size_t rows_found(const std::vector<Row>& rows) {
  return rows.size();
}

/// The refusal of a second order under a label does not end the search for the first.
std::size_t rows_found(const std::vector<venues::order_report>& rows) {
  return static_cast<std::size_t>(std::count_if(
      rows.begin(), rows.end(), [](const auto& one) { return one.cause() != venues::cancel_cause::duplicate_label; }));
}

/// Lives as long as one of its requests does.
template<class Row, class WireRow>
class list_reader : public std::enable_shared_from_this<list_reader<Row, WireRow>> {
public:
  list_reader(rest_client& rest, list_request request, list_handler<Row> done)
      : rest_{rest},
        request_{std::move(request)},
        done_{std::move(done)},
        pagers_(request_.queries.size(), pager{request_.pages_max, request_.cursor}),
        parts_left_{pagers_.size()} {}

  void start() {
    for (std::size_t part = 0; part < pagers_.size(); ++part)
      ask(part, request_.cursor);
  }

private:
  void ask(std::size_t part, std::string_view cursor) {
    auto query = request_.queries[part];
    if (!cursor.empty())
      venues::rest::add_parameter(query, "cursor", cursor, "%"); // it comes escaped
    rest_.ask({request_.path, std::move(query), {}, request_.is_signed, request_.is_urgent},
              [self = this->shared_from_this(), part](const rest_outcome& outcome) { self->on_page(part, outcome); });
  }

  void on_page(std::size_t part, const rest_outcome& answer) {
    if (!done_)
      return;
    if (answer.failure)
      return finish(answer.failure);
    page<WireRow> found;
    if (!read_page(*answer.result, found))
      return finish(rest_.unreadable(request_.path, *answer.result));
    auto& link = rest_.link();
    link.tell_notes(*answer.result);
    outcome_.exchange_ms =
        std::exchange(is_first_, false) ? answer.exchange_ms : std::min(outcome_.exchange_ms, answer.exchange_ms);
    outcome_.unreadable += found.unreadable;
    if (found.unreadable != 0)
      pagers_[part].skipped_rows();
    for (auto& one : found.rows)
      if (pagers_[part].is_new(key_of(one)))
        collect(link, request_, one, outcome_);
    if (!link.is_over())
      go_on(part, CAFNODE_MUTANT(bybit_first_page_only) ? std::string_view{} : found.cursor);
  }

  void go_on(std::size_t part, std::string_view cursor) {
    constexpr std::size_t cursor_bytes_max = 1024;
    const auto fail = [this](const std::string& why) {
      finish(venues::request_failed{0, 0, venues::disposition::unknown, request_.path + ": " + why});
    };
    const auto verdict = pagers_[part].turn(cursor);
    if (cursor.size() > cursor_bytes_max)
      return fail("its cursor is too long");
    outcome_.repeats = verdict == pager::verdict::repeats;
    if (outcome_.repeats)
      return fail("its pages repeat");
    const bool has_enough = request_.rows_enough != 0 && rows_found(outcome_.rows) >= request_.rows_enough;
    if (verdict == pager::verdict::done || has_enough) {
      outcome_.cursor = cursor;
      return --parts_left_ == 0 ? finish(std::nullopt) : void();
    }
    if (verdict == pager::verdict::more)
      return ask(part, cursor);
    outcome_.is_too_long = true;
    fail("it has more than " + std::to_string(request_.pages_max) + " pages");
  }

  void finish(std::optional<venues::request_failed> failure) {
    outcome_.failure = std::move(failure);
    std::exchange(done_, nullptr)(std::move(outcome_));
  }

  rest_client& rest_;
  list_request request_;
  list_handler<Row> done_;
  std::vector<pager> pagers_;
  std::size_t parts_left_;
  bool is_first_ = true;
  list_outcome<Row> outcome_;
};

} // namespace

template<class Row>
void read_list(rest_client& rest, list_request request, list_handler<Row> done) {
  std::make_shared<list_reader<Row, typename wire_of<Row>::type>>(rest, std::move(request), std::move(done))->start();
}

template void read_list(rest_client&, list_request, list_handler<venues::order_report>);
template void read_list(rest_client&, list_request, list_handler<venues::fill_report>);
template void read_list(rest_client&, list_request, list_handler<venues::position_report>);
template void read_list(rest_client&, list_request, list_handler<venues::instrument_rules>);
template void read_list(rest_client&, list_request, list_handler<venues::balance_report>);

std::vector<std::string> queries_for(const connection& link, std::string_view instrument, std::string_view more) {
  const auto query = [&](std::string_view key, std::string_view value) {
    auto text = "category=" + std::string{word_of(link.category())};
    if (!value.empty())
      venues::rest::add_parameter(text, key, value);
    return text.append("&").append(more);
  };
  const auto& coins = link.config().own.bybit.settle_coins;
  if (!instrument.empty() || link.category() != venues::bybit_category::linear || coins.empty())
    return {query("symbol", instrument)};
  std::vector<std::string> all;
  for (const auto& coin : coins)
    all.push_back(query("settleCoin", coin));
  return all;
}

} // namespace cafnode::bybit
