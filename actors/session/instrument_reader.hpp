#pragma once

#include "actors/orders/instrument_reading.hpp"
#include "actors/session/lane_links.hpp"
#include "actors/venues/machine.hpp"
#include "runtime/process/messages.hpp"

#include <memory>
#include <optional>
#include <string>

namespace cafnode::session {

/// The socket of an instrument_reader has news: call `step`. The reader to its owner.
struct instrument_link_ready {};

/// Reads the instrument list once, over a socket of its own that has no login and no orders. However large or slow the
/// list is, it costs this socket at most. On its owner's thread only; destroying it drops the socket.
class instrument_reader final : private net::ws_link_handler, private venues::outbox {
public:
  struct outcome {
    std::string failure;                     // empty: `reading()` has the list
    std::optional<std::string> too_large{};  // the part that exceeded the socket's limit
    std::chrono::milliseconds retry_after{}; // the exchange asked not to be dialed again before
  };

  /// Dials. `machine` has no login and needs one lane. `owner` outlives the reader.
  instrument_reader(caf::abstract_actor& owner, std::unique_ptr<venues::machine> machine, const link_maker& make_link,
                    orders::instrument_reading reading);

  /// Handles what the socket has reported. Gives the outcome once the reading is over and the socket is closed.
  [[nodiscard]] std::optional<outcome> step(base::moment now);

  [[nodiscard]] orders::instrument_reading& reading() noexcept { return reading_; }

private:
  void on_link_open() override;
  void on_link_frame() override;
  void on_link_closed(const net::close_info& info) override;

  void send(venues::lane to, std::string_view frame) override;
  void emit(const venues::event& happened) override;
  void close(venues::give_up why, std::string_view text, std::chrono::milliseconds retry_after) override;

  void wake_owner();
  void ask_next_part(base::moment now);
  void finish(outcome how);
  [[nodiscard]] outcome outcome_of(const net::close_info& info) const;

  caf::abstract_actor* owner_;
  std::unique_ptr<venues::machine> machine_;
  orders::instrument_reading reading_;
  venues::request_id request_ = 0; // for `part_`; 0: none is under way
  std::string part_;
  bool has_opened_ = false; // these three: reported by the socket, and not handled yet
  bool has_frame_ = false;
  std::optional<net::close_info> closed_;
  bool is_ready_ = false; // the machine takes requests
  bool owes_heartbeat_ = false;
  std::optional<outcome> outcome_;
  std::unique_ptr<net::ws_link> link_;
};

} // namespace cafnode::session

CAFNODE_LOCAL_MESSAGE(cafnode::session::instrument_link_ready)
