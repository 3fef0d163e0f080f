#pragma once

#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>

#include <deque>
#include <functional>
#include <utility>

namespace cafnode::net {

/// Lets a loop's sockets that have unread requests take turns, a few in each round. The loop looks at timers and at
/// quiet sockets only between rounds, so a round must not grow with the number of busy sockets.
/// Of the loop's thread. Each socket waits for one turn at most.
class backlog_turns final : public boost::asio::io_context::service {
public:
  static constexpr std::size_t per_round = 16;
  static inline boost::asio::io_context::id id; // asio finds a service by it

  explicit backlog_turns(boost::asio::io_context& loop) : service{loop} {}

  void add(std::function<void()> turn) {
    waiting_.push_back(std::move(turn));
    post_next();
  }

private:
  void shutdown() override { std::exchange(waiting_, {}).clear(); }

  void post_next() {
    if (posted_ == per_round || posted_ >= waiting_.size())
      return;
    ++posted_;
    boost::asio::post(get_io_context(), std::function<void()>{[this] { take_turn(); }});
  }

  void take_turn() {
    const auto turn = std::move(waiting_.front());
    waiting_.pop_front();
    --posted_;
    post_next();
    turn();
  }

  std::deque<std::function<void()>> waiting_;
  std::size_t posted_ = 0; // so many of the first have a handler in the loop's queue
};

} // namespace cafnode::net
