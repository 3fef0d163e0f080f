#pragma once

#include "actors/session/http_calls.hpp"
#include "actors/session/lane_links.hpp"
#include "actors/session/messages.hpp"
#include "actors/venues/machine.hpp"

#include <memory>

namespace cafnode::session {

/// A second connection without a login, set up through another proxy while the first one still runs. Once it has
/// subscribed to everything, its client swaps the two, and this one closes what was the first. On the client's thread,
/// which hands it the messages of its links.
class standby_connection final : private venues::outbox {
public:
  /// Dials. `owner` and `permit` outlive it.
  standby_connection(caf::abstract_actor& owner, const write_permit& permit, std::uint32_t set,
                     std::unique_ptr<venues::machine> machine, link_maker make_link, call_maker make_call);

  void on(const link_opened& opened, base::moment now);
  void on(const link_frame_ready& ready, base::moment now);
  void on(const link_pinged& ping, base::moment now);
  void on(const link_gone& gone, base::moment now);
  void on(const http_answered& answered, base::moment now);

  /// When `tick` has work next.
  [[nodiscard]] std::optional<base::time_point> next_due() const;
  void tick(base::moment now);

  /// Set when its machine has given up for a ban: for how long; 0: it was not told.
  [[nodiscard]] const std::optional<std::chrono::milliseconds>& ban() const noexcept { return ban_; }

  /// Gives its links, requests and machine for the client's, and closes those.
  void swap(lane_links& links, http_calls& calls, std::unique_ptr<venues::machine>& machine);

  [[nodiscard]] std::uint32_t set() const noexcept { return links_.set(); }

  [[nodiscard]] bool is_ready() const noexcept { return stage_ == stage::ready; }

  /// It has failed, or has closed what it was given.
  [[nodiscard]] bool is_over() const noexcept { return stage_ == stage::over; }

private:
  enum class stage : std::uint8_t { dialing, subscribing, ready, closing, over };

  void send(venues::lane to, std::string_view frame) override;
  bool ask(const venues::http_request& request) override;
  void open_lane(venues::lane lane, const venues::lane_spec& where) override;
  void emit(const venues::event& happened) override;
  void close(venues::give_up why, std::string_view text, std::chrono::milliseconds retry_after) override;

  void answer_test(base::moment now);

  const write_permit* permit_;
  std::unique_ptr<venues::machine> machine_;
  link_maker make_link_;
  call_maker make_call_;
  lane_links links_;
  http_calls calls_;
  std::optional<std::chrono::milliseconds> ban_;
  stage stage_ = stage::dialing;
  bool owes_heartbeat_ = false;
};

} // namespace cafnode::session
