#include "actors/session/witness_book.hpp"

#include <doctest/doctest.h>

namespace cafnode::session {

namespace {

venues::order_report witnessed_report(std::string label, venues::order_state state, std::int64_t updated_ms) {
  venues::order_report report;
  report.label = std::move(label);
  report.state = state;
  report.updated_ms = updated_ms;
  return report;
}

} // namespace

TEST_CASE("a witness keeps the end of an order, and each of its fills once") {
  witness_book book;
  book.hear(witnessed_report("a", venues::order_state::cancelled, 5), 10);
  book.hear(witnessed_report("a", venues::order_state::open, 6), 10);
  venues::fill_report fill;
  fill.label = "a";
  for (const auto* trade : {"1", "2", "1"}) {
    fill.trade_id = trade;
    book.hear(fill, 10);
  }
  CHECK(book.find("a")->report->state == venues::order_state::cancelled);
  CHECK(book.find("a")->fills.size() == 2);
  CHECK(book.find("b") == nullptr);
}

TEST_CASE("a witness keeps the creation time that only an order's first report has") {
  witness_book book;
  auto first = witnessed_report("a", venues::order_state::open, 5);
  first.created_ms = 5;
  book.hear(first, 10);
  book.hear(witnessed_report("a", venues::order_state::cancelled, 6), 10);
  CHECK(book.find("a")->report->created_ms == 5);
}

TEST_CASE("a witness whose stream had a gap does not vouch for that time") {
  witness_book book;
  CHECK_FALSE(book.has_heard_all_since(200));
  book.set_listening("quotes-2", true, 100);
  CHECK(book.has_heard_all_since(200));
  book.set_listening("quotes-2", false, 250);
  book.set_listening("quotes-2", true, 300);
  CHECK_FALSE(book.has_heard_all_since(200));
  CHECK(book.has_heard_all_since(301));
}

TEST_CASE("a witness keeps a bounded number of orders, and does not vouch for what it has forgotten") {
  witness_book book;
  book.set_listening("quotes-2", true, 1);
  constexpr auto orders = static_cast<std::int64_t>(3 * witness_book::generation_orders_max);
  for (std::int64_t order = 0; order < orders; ++order)
    book.hear(witnessed_report(std::to_string(order), venues::order_state::open, 0), 10 + order);
  std::size_t kept = 0;
  book.for_each([&kept](const auto&, const auto&) { ++kept; });
  CHECK(kept == 2 * witness_book::generation_orders_max);
  CHECK_FALSE(book.has_heard_all_since(10));
  CHECK(book.has_heard_all_since(orders / 2));
}

} // namespace cafnode::session
