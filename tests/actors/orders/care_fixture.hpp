#pragma once

#include "actors/orders/caretaker.hpp"
#include "tests/actors/orders/ledger_desk.hpp"

#include <doctest/doctest.h>

namespace cafnode::test {

using namespace std::chrono_literals;

/// A ledger and who takes care of it, at a time that the test tells.
struct care_desk : ledger_desk {
  /// What is to be done next, waiting for a while until it is due.
  std::optional<errand> next(lane from = lane::questions) {
    for (int i = 0; i < 1000; ++i, pass(100ms)) {
      settle();
      if (auto found = care.next(from, book, now))
        return found;
    }
    return std::nullopt;
  }

  void pass(base::duration span) { now = now + span; }

  void settle() {
    care.review(book, book.take_touched(), now);
    for (const auto& proven : care.take_conclusions())
      book.apply(proven);
    care.review(book, book.take_touched(), now);
  }

  /// Other orders of the account end all the time, so no marker is needed.
  void answer(const errand& asked, bool is_whole = true) {
    care.review(book, book.take_touched(), now);
    answer_worth worth{base::to_unix_ms(now.wall), is_whole, 0};
    worth.shown_ms = asked.what.ask.kind == question_kind::closed_orders ? worth.exchange_ms : 0;
    care.answered(asked, worth, book, now);
    settle();
  }

  /// The connection begins, and these orders are open.
  void begin(const std::vector<venues::order_report>& open = {}) {
    book.apply(command::lost{});
    care.begin(book, now);
    const auto list = next();
    REQUIRE(list);
    REQUIRE(list->what.ask.kind == question_kind::open_orders);
    for (const auto& one : open)
      book.apply(command::reported{one, 0});
    answer(*list);
  }

  /// Answers whatever is asked as an exchange does that has never heard of anything; gives what was asked.
  std::vector<question_kind> know_nothing() {
    std::vector<question_kind> asked;
    while (book.doubt_count() > 0 && asked.size() < 50) {
      const auto one = next();
      if (!one)
        break;
      asked.push_back(one->what.ask.kind);
      answer(*one);
    }
    return asked;
  }

  base::moment now{base::time_point{} + 1h, base::wall_time{1ms}};
  exchange_clock exchange; // has said nothing: it shows what ours does
  caretaker care{{}, exchange, 1};
};

} // namespace cafnode::test
