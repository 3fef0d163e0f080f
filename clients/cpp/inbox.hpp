#pragma once

#include "clients/cpp/decode.hpp"
#include "clients/cpp/key_hold.hpp"
#include "clients/cpp/market_buffer.hpp"
#include "clients/cpp/order_table.hpp"
#include "clients/cpp/position_table.hpp"

#include <deque>

namespace cafnode::strategy {

/// The state that a node's notifications add up to.
struct trading_state {
  order_table orders;
  position_table positions;
  by_name<halt> halts;
  by_name<pool_state> pools;
  by_name<budget> budgets;
  by_name<std::string> homes; // by pool; empty for a pool without one
};

/// Turns notifications into events. Orders and fills come first and in order; of market data only the newest is kept.
/// What cannot be read throws `unreadable`. Pure.
class inbox {
public:
  static constexpr std::size_t unread_max = 100'000; // orders and fills; beyond it a snapshot takes their place

  /// `on_change` is called after anything that somebody may wait for.
  explicit inbox(std::function<void()> on_change, std::size_t own_max = unread_max)
      : on_change_{std::move(on_change)}, own_max_{own_max} {}

  void note_login(const welcome& result);
  /// The result of orders.subscribe.
  void begin_stream(const json::value& result);
  void notify(std::string_view method, const json::value& params);
  /// A response that has a version.
  void take_response(const json::value& result);
  /// Another number than before means that the last lease has ended, also if no node could say so.
  void note_lease(std::optional<std::uint64_t> lease);
  /// A snapshot takes the place of the orders and fills that are unread.
  void start_over();
  void mark_stale(stale why);
  /// At a change of nodes. Only trades have a gap for sure: each other channel begins with its whole state.
  void doubt_market(const topic& channel);
  void give_up_doubted_markets();
  void doubt_unlogged();
  void end_if_unlogged(const std::string& id);

  [[nodiscard]] bool empty() const noexcept { return own_.empty() && market_.empty(); }

  /// It must not be empty.
  [[nodiscard]] event take();

  [[nodiscard]] const trading_state& state() const noexcept { return state_; }

  [[nodiscard]] market_buffer& market() noexcept { return market_; }

  [[nodiscard]] key_hold& hold() noexcept { return hold_; }

  /// The parameters with which orders.subscribe continues.
  [[nodiscard]] json::object resume() const;

private:
  void take_own(const json::value& params, bool is_early);
  [[nodiscard]] std::optional<fill> take_fill(const json::value& fields, bool is_early);
  void take_halt(halt news);
  void take_pool_state(pool_state news);
  void take_position(position_changed news);
  [[nodiscard]] snapshot whole_state() const;
  void publish();

  std::function<void()> on_change_;
  std::size_t own_max_;
  trading_state state_;
  market_buffer market_;
  std::deque<event> own_;
  std::vector<event> made_; // by the change that is being taken
  std::string stream_;
  std::uint64_t after_ = 0;
  std::optional<std::uint64_t> lease_;
  key_hold hold_;
  /// The last news of each position, by its scope, key, pool and instrument.
  std::map<std::array<std::string, 4>, std::tuple<std::string, std::int64_t, bool, bool>> position_news_;
};

} // namespace cafnode::strategy
