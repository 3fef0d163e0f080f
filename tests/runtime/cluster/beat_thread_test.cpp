// The real-time thread waits for no other thread.
#include "runtime/cluster/beats/beat_dispatcher.hpp"
#include "runtime/cluster/beats/triple_buffer.hpp"

#include <doctest/doctest.h>

#include <future>
#include <random>
#include <sched.h>

using namespace cafnode;

namespace {

bool comes_true(const std::function<bool()>& holds) {
  const auto end_us = cluster::steady_us() + 10'000'000;
  while (!holds() && cluster::steady_us() < end_us)
    std::this_thread::yield();
  return holds();
}

struct beating_node {
  beating_node(std::uint64_t life_id, const cluster::detector::on_news& on_news) {
    for (std::random_device chance; !beats;) {
      const auto port = static_cast<std::uint16_t>(20'000 + chance() % 10'000);
      address = "127.0.0.1:" + std::to_string(port);
      if (auto made = cluster::make_beat_thread({"127.0.0.1", port, life_id, on_news}))
        beats = std::move(made).value();
    }
  }

  std::string address;
  std::unique_ptr<cluster::beat_thread> beats;
};

} // namespace

TEST_CASE("heartbeats go on while a callback is blocked, which has no real-time priority") {
  std::promise<void> release;
  std::atomic<int> policy{-1};
  const beating_node blocked{1, [&policy, released = release.get_future().share()](const auto&) {
                               policy = ::sched_getscheduler(0);
                               released.wait();
                             }};
  const beating_node observer{2, [](const auto&) {}};
  blocked.beats->begin({1, 2, observer.address, {}});
  observer.beats->begin({1, 1, blocked.address, {}});
  CHECK(comes_true([&] { return policy != -1; }));
  CHECK(policy == ::sched_getscheduler(0));
  const auto before = observer.beats->figures().heard;
  CHECK(comes_true([&] { return observer.beats->figures().heard >= before + 10; }));
  release.set_value();
}

TEST_CASE("a command is not lost behind more than the thread's queue holds") {
  const beating_node one{1, [](const auto&) {}};
  const beating_node other{2, [](const auto&) {}};
  for (int count = 0; count < 2000; ++count)
    one.beats->end(7);
  one.beats->begin({1, 2, other.address, {}});
  other.beats->begin({1, 1, one.address, {}});
  CHECK(comes_true([&] { return one.beats->figures().heard > 0; }));
}

TEST_CASE("news that find no room are refused, and the others arrive in order") {
  std::vector<cluster::link_number> told;
  std::atomic<std::size_t> count{0};
  cluster::beat_dispatcher dispatcher{{{}, 0, 0, [&](const cluster::beat_news& news) {
                                         told.push_back(news.link);
                                         ++count;
                                       }}};
  cluster::beat_news news;
  while (dispatcher.post_news(news))
    ++news.link;
  CHECK(news.link == cluster::beat_dispatcher::news_max);
  dispatcher.flush();
  REQUIRE(comes_true([&] { return count == cluster::beat_dispatcher::news_max; }));
  CHECK(std::ranges::is_sorted(told));
}

TEST_CASE("a triple buffer gives whole values, and never an older one") {
  constexpr std::uint64_t last = 200'000;
  cluster::triple_buffer<std::array<std::uint64_t, 8>> buffer;
  const std::jthread writer{[&buffer] {
    for (std::uint64_t value = 1; value <= last; ++value)
      buffer.write({value, value, value, value, value, value, value, value});
  }};
  bool is_sound = true;
  for (std::uint64_t seen = 0; seen != last && is_sound;) {
    const auto now = buffer.read();
    is_sound = now.front() == now.back() && now.front() >= seen;
    seen = now.front();
  }
  CHECK(is_sound);
}
