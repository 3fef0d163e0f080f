#include "runtime/net/send_queue.hpp"

#include <doctest/doctest.h>

#include <string>

using namespace cafnode::net;

TEST_CASE("a send queue keeps messages in order while others come") {
  send_queue queue{100};
  CHECK(queue.empty());
  CHECK(queue.push("one"));
  const auto first = queue.front();
  CHECK(queue.push(""));
  CHECK(queue.push("three"));
  CHECK(first == "one"); // what is being written stays where it is
  CHECK(queue.bytes() == 8);
  queue.pop();
  CHECK(queue.front() == "");
  queue.pop();
  CHECK(queue.push("four"));
  CHECK(queue.front() == "three");
  queue.pop();
  CHECK(queue.front() == "four");
  queue.pop();
  CHECK(queue.empty());
  CHECK(queue.bytes() == 0);
}

TEST_CASE("a send queue takes exactly its bound") {
  send_queue queue{10};
  CHECK_FALSE(queue.push(std::string(11, 'x')));
  CHECK(queue.push(std::string(7, 'x')));
  CHECK_FALSE(queue.push(std::string(4, 'x')));
  CHECK(queue.push(std::string(3, 'x')));
  CHECK_FALSE(queue.push("x"));
  CHECK(queue.bytes() == 10);
  queue.pop();
  CHECK(queue.push(std::string(7, 'y')));
}

TEST_CASE("a send queue bounds the number of messages too") {
  send_queue queue{10};
  std::size_t taken = 0;
  while (taken <= send_queue::messages_max && queue.push(""))
    ++taken;
  CHECK(taken == send_queue::messages_max);
}

TEST_CASE("a send queue gives back what a burst took") {
  send_queue queue{std::size_t{1} << 20U};
  for (int count = 0; count < 1000; ++count)
    CHECK(queue.push(std::string(1000, 'x')));
  CHECK(queue.capacity() >= 1'000'000);
  while (!queue.empty())
    queue.pop();
  CHECK(queue.capacity() <= 2 * send_queue::kept_bytes_max);
}

TEST_CASE("a long send queue holds little more memory than the bytes that wait") {
  send_queue queue{std::size_t{1} << 20U};
  for (int count = 0; count < 70; ++count)
    CHECK(queue.push(std::string(10'000, 'x')));
  for (; !queue.empty(); queue.pop())
    CHECK(queue.capacity() <= queue.bytes() + send_queue::kept_bytes_max);
}

TEST_CASE("a message that was written does not stay behind in the queue") {
  send_queue queue{1000};
  const std::string secret(100, 's'); // longer than what a string holds without memory of its own
  for (int i = 0; i < 3; ++i)
    CHECK(queue.push(secret));
  while (!queue.empty()) {
    const auto written = queue.front();
    CHECK(written == secret);
    queue.pop();
    CHECK(written == std::string(secret.size(), '\0'));
  }
}
