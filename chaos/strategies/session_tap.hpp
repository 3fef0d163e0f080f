#pragma once

#include "chaos/run/world.hpp"
#include "chaos/strategies/strategy_history.hpp"
#include "chaos/world/memory_socket.hpp"

#include <boost/json/value.hpp>

namespace cafnode::chaos {

/// Reads one session's sockets at the nodes' end, and writes into the history what the client cannot know: when a
/// renewal arrived, and under which lease a repeated order was taken. A socket may outlive its client.
class session_tap : public std::enable_shared_from_this<session_tap> {
public:
  /// `where` and `history` outlive the last message.
  session_tap(world& where, strategy_history& history, strategy_traits traits)
      : world_{where}, history_{history}, traits_{std::move(traits)} {}

  [[nodiscard]] socket_tap tap_for(std::size_t node);

private:
  struct tapped_socket {
    std::size_t node = 0;
    std::uint64_t lease = 0;                      // as its node has said last
    std::map<std::int64_t, std::int64_t> holds{}; // requests for the lease without a response: when each arrived, by ID
    std::optional<std::size_t> samples{};         // their place in the history, once it has asked for the status
    status_sample told{};
    std::map<std::int64_t, timed_answer> requests{}; // for orders, without a response
    std::optional<std::string> standby_of{};         // the session, while it is a second login
  };

  void on_arrival(tapped_socket& at, const std::string& text);
  void on_sent(tapped_socket& at, const std::string& text);
  [[nodiscard]] bool is_at_home(const tapped_socket& at) const;
  void note_lease(std::uint64_t number);
  void note_request(tapped_socket& at, const boost::json::object& request);
  void note_order(const tapped_socket& at, std::string_view id);
  void note_resume(const tapped_socket& at, std::uint64_t after);
  void note_status(tapped_socket& at, std::string_view method, const boost::json::value& params);
  void sample_status(const tapped_socket& at);
  void update_lease();

  world& world_;
  strategy_history& history_;
  strategy_traits traits_;
  std::deque<tapped_socket> sockets_;
  std::map<std::size_t, std::int64_t> renewed_us_; // by node
  std::uint64_t lease_ = 0;                        // the latest that any node has named
};

} // namespace cafnode::chaos
