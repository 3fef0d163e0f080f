#include "control/stream/state_table.hpp"
#include "control/stream/subscription_hub.hpp"

#include <doctest/doctest.h>

#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <vector>

using namespace cafnode::control;

namespace {

struct recording_outlet final : outlet {
  [[nodiscard]] bool is_open() const override { return open; }

  [[nodiscard]] bool has_room() const override { return messages.size() < room; }

  void send(std::string message) override { messages.push_back(std::move(message)); }

  std::vector<std::string> messages;
  std::size_t room = 1'000;
  bool open = true;
};

struct hub_fixture {
  void settle() {
    hub->wake();
    while (!posted.empty())
      for (const auto& work : std::exchange(posted, {}))
        work();
  }

  std::shared_ptr<recording_outlet> follow(const std::vector<std::string>& ids) {
    auto made = std::make_shared<recording_outlet>();
    const auto client = hub->add(made);
    for (const auto& id : ids)
      hub->subscribe(client, id, follow_table(table, id));
    return made;
  }

  std::vector<std::function<void()>> posted;
  std::shared_ptr<subscription_hub> hub =
      std::make_shared<subscription_hub>([this](std::function<void()> work) { posted.push_back(std::move(work)); });
  std::shared_ptr<state_table> table = std::make_shared<state_table>();
};

} // namespace

TEST_CASE("a table gives a snapshot, and then only what has changed") {
  state_table table;
  table.replace({{"a", "1"}, {"b", "2"}, {"c", "3"}});
  CHECK(table.message_since(0, "t") == R"({"type":"snapshot","id":"t","rows":{"a":1,"b":2,"c":3}})");
  table.replace({{"a", "1"}, {"b", "2"}, {"c", "3"}});
  CHECK(table.version() == 1);
  table.replace({{"a", "1"}, {"b", "4"}});
  CHECK(table.message_since(1, "t") == R"({"type":"delta","id":"t","rows":{"b":4},"removed":["c"]})");
  table.replace({{"a", "1"}, {"b", "4"}, {"c", "5"}});
  CHECK(table.message_since(1, "t") == R"({"type":"delta","id":"t","rows":{"b":4,"c":5},"removed":[]})");
}

TEST_CASE("a reader that has missed forgotten removals gets a snapshot") {
  state_table table;
  for (std::size_t number = 0; number <= state_table::removals_max + 1; ++number)
    table.replace({{std::to_string(number), "0"}});
  CHECK(table.message_since(1, "t").find("snapshot") != std::string::npos);
  CHECK(table.message_since(2, "t").find("delta") != std::string::npos);
}

TEST_CASE_FIXTURE(hub_fixture, "a slow client gets the latest state once, and delays no other") {
  const auto quick = follow({"t"}), slow = follow({"t"});
  slow->room = 1;
  for (int value = 0; value < 100; ++value) {
    table->replace({{"a", std::to_string(value)}});
    settle();
  }
  CHECK(quick->messages.size() == 100);
  slow->room = 1'000;
  settle();
  REQUIRE(slow->messages.size() == 2);
  CHECK(slow->messages.back() == quick->messages.back());
}

TEST_CASE_FIXTURE(hub_fixture, "the subscriptions of a slow client take turns") {
  const auto slow = follow({"a", "b"});
  for (slow->room = 1; slow->room <= 2; ++slow->room) {
    table->replace({{"x", std::to_string(slow->room)}});
    settle();
  }
  CHECK(slow->messages.at(1).find(R"("id":"b")") != std::string::npos);
}

TEST_CASE_FIXTURE(hub_fixture, "many subscriptions are served in short turns, in which each client has a part") {
  std::vector<std::string> ids;
  for (std::size_t number = 0; number < subscription_hub::subscriptions_max; ++number)
    ids.push_back(std::to_string(number));
  std::vector<std::shared_ptr<recording_outlet>> clients;
  for (int count = 0; count < 32; ++count)
    clients.push_back(follow(ids));
  for (const auto& client : clients)
    client->messages.clear();
  table->replace({{"a", R"({"n":1})"}});
  hub->flush();
  for (const auto& client : clients)
    CHECK(client->messages.size() == 16);
  settle();
  for (const auto& client : clients)
    CHECK(client->messages.size() == ids.size());
}

TEST_CASE_FIXTURE(hub_fixture, "subscriptions are bounded, and go with their client") {
  const auto to = std::make_shared<recording_outlet>();
  const auto client = hub->add(to);
  for (std::size_t number = 0; number < subscription_hub::subscriptions_max; ++number)
    REQUIRE(hub->subscribe(client, std::to_string(number), follow_table(table, "t")));
  CHECK_FALSE(hub->subscribe(client, "another", follow_table(table, "t")));
  CHECK(hub->subscribe(client, "0", follow_table(table, "t")));
  CHECK(posted.size() == 1);
  to->open = false;
  settle();
  CHECK(table.use_count() == 1);
}
