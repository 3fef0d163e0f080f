#include "control/stream/subscription_hub.hpp"

#include <doctest/doctest.h>

#include <vector>

using namespace cafnode::control;

namespace {

struct listed_outlet final : outlet {
  [[nodiscard]] bool is_open() const override { return true; }

  [[nodiscard]] bool has_room() const override { return sent.size() < room; }

  void send(std::string message) override { sent.push_back(std::move(message)); }

  std::vector<std::string> sent;
  std::size_t room = 100;
};

struct sleeping_feed final : feed {
  [[nodiscard]] std::optional<std::string> next() override {
    ++asked;
    return std::exchange(news, std::nullopt);
  }

  [[nodiscard]] bool is_asleep() const override { return !news; }

  void ring_with(std::function<void()> given) override { ring = std::move(given); }

  void publish(std::string text) {
    news = std::move(text);
    ring();
  }

  std::optional<std::string> news;
  std::function<void()> ring;
  int asked = 0;
};

struct hub_with_client {
  sleeping_feed& subscribe(const std::string& name) const {
    auto made = std::make_unique<sleeping_feed>();
    auto& kept = *made;
    REQUIRE(hub->subscribe(client, name, std::move(made)));
    return kept;
  }

  std::shared_ptr<subscription_hub> hub = std::make_shared<subscription_hub>([](const std::function<void()>&) {});
  std::shared_ptr<listed_outlet> to = std::make_shared<listed_outlet>();
  subscription_hub::client_id client = hub->add(to);
};

} // namespace

TEST_CASE_FIXTURE(hub_with_client, "a feed that sleeps is not asked until it rings") {
  auto& quiet = subscribe("quiet");
  auto& busy = subscribe("busy");
  for (const auto* text : {"a", "b"}) {
    hub->flush();
    busy.publish(text);
    hub->flush();
  }
  CHECK(to->sent == std::vector<std::string>{"a", "b"});
  CHECK((quiet.asked == 1 && busy.asked == 3));
}

TEST_CASE_FIXTURE(hub_with_client, "a feed that has rung waits for room") {
  to->room = 0;
  subscribe("one").publish("a");
  hub->flush();
  CHECK(to->sent.empty());
  to->room = 1;
  hub->flush();
  CHECK(to->sent.size() == 1);
}

TEST_CASE_FIXTURE(hub_with_client, "a feed that has rung can be replaced or ended") {
  subscribe("replaced").publish("old");
  subscribe("replaced").publish("new");
  subscribe("ended").publish("never");
  hub->unsubscribe(client, "ended");
  hub->flush();
  CHECK(to->sent == std::vector<std::string>{"new"});
}
