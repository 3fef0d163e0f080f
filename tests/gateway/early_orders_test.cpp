#include "gateway/early_orders.hpp"

#include <doctest/doctest.h>

namespace cafnode::gateway {

namespace {

using orders::order_status;

orders::order_view early_view(std::string name, order_status status, std::uint64_t record) {
  orders::order_view view;
  view.order_id = view.id = std::move(name);
  view.key = "bot";
  view.status = status;
  view.version = {1, record};
  view.updated_ms = static_cast<std::int64_t>(record);
  return view;
}

struct early_rig {
  std::shared_ptr<orders::early_stream> stream = std::make_shared<orders::early_stream>();
  early_orders early{stream, [](const orders::order_view&) {}};
  base::time_point now{};
};

} // namespace

TEST_CASE_FIXTURE(early_rig, "gates make no early events until a bot needs them") {
  early.refresh(now);
  CHECK_FALSE(stream->has_readers());
  early.update(now);
  CHECK(stream->has_readers());
}

TEST_CASE("a new owner's record does not replace what the old owner has heard since") {
  const auto heard = early_view("a", order_status::open, 9);
  auto logged = early_view("a", order_status::open, 5);
  logged.version.epoch = 2;
  CHECK_FALSE(is_no_older(logged, heard));
  logged.updated_ms = heard.updated_ms;
  CHECK(is_no_older(logged, heard));
}

TEST_CASE_FIXTURE(early_rig, "an early state stands until the log has a newer one, and an end is final") {
  early.update(now);
  stream->publish({.order = early_view("a", order_status::open, 5)});
  early.refresh(now);
  CHECK(early.order_id_of("a@bot") == "a");
  CHECK(early.newest("a", std::nullopt)->updated_ms == 5);
  CHECK(early.newest("a", early_view("a", order_status::open, 4))->updated_ms == 5);
  CHECK(early.newest("a", early_view("a", order_status::open, 6))->updated_ms == 6);
  CHECK(early.newest("a", early_view("a", order_status::cancelled, 4))->is_over());
  early.take(early_view("a", order_status::cancelled, 7), now);
  early.take(early_view("a", order_status::open, 8), now);
  CHECK(early.newest("a", early_view("a", order_status::open, 9))->is_over());
  CHECK(early.order_ids_of("bot").empty());
}

TEST_CASE_FIXTURE(early_rig, "early states are bounded in number and in time") {
  for (std::size_t each = 0; each <= early_orders::kept_max; ++each)
    early.take(early_view(std::to_string(each), order_status::open, 1), now);
  CHECK(early.order_ids_of("bot").size() == early_orders::kept_max);
  CHECK(early.order_id_of("0@bot").empty());
  early.refresh(now + early_orders::kept_for + std::chrono::seconds{1});
  CHECK(early.order_ids_of("bot").empty());
}

TEST_CASE_FIXTURE(early_rig, "a reader that falls behind loses the oldest early events") {
  orders::early_stream::cursor reader{stream, "bot"};
  for (std::uint64_t record = 0; record <= orders::early_stream::events_kept; ++record)
    stream->publish({.order = early_view("a", order_status::open, record)});
  CHECK(reader.next()->order.version.record == 1);
}

} // namespace cafnode::gateway
