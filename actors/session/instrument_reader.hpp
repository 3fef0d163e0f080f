#pragma once

#include "actors/orders/instrument_reading.hpp"
#include "actors/session/machine_runner.hpp"
#include "runtime/process/messages.hpp"
#include "runtime/process/process_base.hpp"

#include <memory>
#include <optional>
#include <string>

namespace cafnode::session {

/// The socket of an instrument_reader has news: call `step`. The reader to its owner.
struct instrument_link_ready {};

/// Reads the instrument list once, over a connection of its own that has no login and no orders. However large or slow
/// the list is, it costs this socket at most. On its owner's thread only; destroying it drops the socket.
class instrument_reader final : private runner_listener {
public:
  struct outcome {
    std::string failure;                     // empty: `reading()` has the list
    std::optional<std::string> too_large{};  // the part that exceeded the socket's limit
    std::chrono::milliseconds retry_after{}; // the exchange asked not to be dialed again before
    bool is_banned = false;
  };

  /// Dials. `machine` has no login. `owner` outlives the reader.
  instrument_reader(process::process_base& owner, std::unique_ptr<venues::machine> machine, link_maker make_link,
                    call_maker make_call, orders::instrument_reading reading,
                    std::unique_ptr<recording::recorder> recorder);

  /// Handles what the socket has reported. Gives the outcome once the reading is over and the socket is closed.
  [[nodiscard]] std::optional<outcome> step();

  [[nodiscard]] orders::instrument_reading& reading() noexcept { return reading_; }

private:
  void on_event(const venues::event& happened) override;
  void on_settled(const runner_input&) override;
  void on_give_up(venues::give_up why, std::string_view text, std::chrono::milliseconds retry_after) override;
  void on_closed(const net::close_info& info) override;

  [[nodiscard]] runner_tools tools(link_maker make_link, call_maker make_call);
  void wake_owner();

  void watch_progress();
  void finish(outcome how);
  [[nodiscard]] outcome outcome_of(const net::close_info& info) const;

  process::process_base* owner_;
  orders::instrument_reading reading_;
  venues::request_id request_ = 0; // for `part_`; 0: none is under way
  std::string part_;
  std::optional<outcome> outcome_;
  bool is_closed_ = false;
  bool asks_by_http_ = false;
  process::timer tick_;
  process::timer stall_;
  machine_runner runner_;
};

} // namespace cafnode::session

CAFNODE_LOCAL_MESSAGE(cafnode::session::instrument_link_ready)
