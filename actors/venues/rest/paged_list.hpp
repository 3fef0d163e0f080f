#pragma once

#include "actors/venues/rest/client.hpp"
#include "actors/venues/rest/pager.hpp"

#include <algorithm>
#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace cafnode::venues::rest {

/// A list of a REST API. It may have several parts, such as settle coins; they are read side by side.
struct list_request {
  std::string path;
  std::vector<std::string> queries; // one for each part, without a cursor
  std::size_t pages_max = 100;      // of each part
  std::size_t rows_enough = 0;      // no further page is asked for with so many rows; 0: all are wanted
  std::string cursor = {};          // to begin at
  bool keeps_closed_only = false;   // of orders
  bool is_signed = true;
  bool is_urgent = false;
  std::int64_t weight = 1; // of each page
};

/// What came of it.
template<class Row>
struct list_outcome {
  std::optional<request_failed> failure;
  bool is_too_long = false; // that is the failure, and `rows` has what was read
  std::vector<Row> rows;    // in the exchange's order, each once
  std::size_t unreadable = 0;
  std::int64_t exchange_ms = 0; // of the earliest first page
  std::string cursor;           // where it goes on, after `rows_enough`
};

template<class Row>
using list_handler = std::function<void(list_outcome<Row>)>;

template<class WireRow>
struct page {
  std::vector<WireRow> rows;
  std::size_t unreadable = 0;
  std::string cursor;    // leads to the next one; empty: there is none
  bool is_short = false; // it had room for more rows
};

/// Lives as long as one of its requests does.
template<class Format>
class list_reader : public std::enable_shared_from_this<list_reader<Format>> {
public:
  using row = typename Format::row;

  list_reader(client& rest, Format format, list_request request, list_handler<row> done)
      : rest_{rest},
        format_{std::move(format)},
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
      format_.add_cursor(query, cursor);
    rest_.ask({request_.path, std::move(query), {}, request_.is_signed, request_.is_urgent, {}, request_.weight},
              [self = this->shared_from_this(), part](const outcome& answer) { self->on_page(part, answer); });
  }

  void on_page(std::size_t part, const outcome& answer) {
    if (!done_)
      return;
    if (answer.failure)
      return finish(answer.failure);
    page<typename Format::wire_row> found;
    if (!format_.read(*answer.result, request_, found))
      return finish(rest_.unreadable(request_.path, *answer.result));
    auto& link = rest_.link();
    link.tell_notes(*answer.result);
    outcome_.exchange_ms =
        std::exchange(is_first_, false) ? answer.exchange_ms : std::min(outcome_.exchange_ms, answer.exchange_ms);
    outcome_.unreadable += found.unreadable;
    if (found.unreadable != 0)
      pagers_[part].skipped_rows();
    for (auto& one : found.rows)
      if (pagers_[part].is_new(format_.key(one)))
        format_.take(request_, one, outcome_);
    if (!link.is_over())
      go_on(part, found.cursor, found.is_short);
  }

  void go_on(std::size_t part, std::string_view cursor, bool is_short) {
    constexpr std::size_t cursor_bytes_max = 1024;
    const auto fail = [this](const std::string& why) {
      finish(request_failed{0, 0, disposition::unknown, request_.path + ": " + why});
    };
    const auto verdict = pagers_[part].turn(cursor, is_short);
    if (cursor.size() > cursor_bytes_max)
      return fail("its cursor is too long");
    if (verdict == pager::verdict::repeats)
      return fail("its pages repeat");
    const bool has_enough = request_.rows_enough != 0 && format_.count(outcome_.rows) >= request_.rows_enough;
    if (verdict == pager::verdict::done || has_enough) {
      outcome_.cursor = verdict == pager::verdict::done ? std::string_view{} : cursor;
      return --parts_left_ == 0 ? finish(std::nullopt) : void();
    }
    if (verdict == pager::verdict::more)
      return ask(part, cursor);
    outcome_.is_too_long = true;
    fail("it has more than " + std::to_string(request_.pages_max) + " pages");
  }

  void finish(std::optional<request_failed> failure) {
    outcome_.failure = std::move(failure);
    std::exchange(done_, nullptr)(std::move(outcome_));
  }

  client& rest_;
  Format format_;
  list_request request_;
  list_handler<row> done_;
  std::vector<pager> pagers_;
  std::size_t parts_left_;
  bool is_first_ = true;
  list_outcome<row> outcome_;
};

/// Reads all pages of all parts, and calls `done` once, as `client::ask` does. A `Format` has the types `wire_row` and
/// `row`, and:
///
///     bool read(json::reader&, const list_request&, page<wire_row>&)
///     void add_cursor(std::string& query, std::string_view cursor)
///     std::string key(const wire_row&)                                // a row that comes again is left out
///     void take(const list_request&, wire_row&, list_outcome<row>&)   // may end the connection
///     std::size_t count(const std::vector<row>&)                      // against `rows_enough`
template<class Format>
void read_pages(client& rest, Format format, list_request request, list_handler<typename Format::row> done) {
  std::make_shared<list_reader<Format>>(rest, std::move(format), std::move(request), std::move(done))->start();
}

} // namespace cafnode::venues::rest
