#pragma once

#include "actors/session/client_path.hpp"
#include "actors/session/machine_runner.hpp"
#include "actors/session/phase.hpp"

#include <chrono>
#include <memory>
#include <string>

namespace cafnode::session {

/// Shows on the board what keeps a live connection from sending an order: a ban, a cancel timer that cannot be set, a
/// quota that lost requests hold, an exchange that refuses everything, a journal that takes nothing. The connection
/// stays up, since it may still cancel. On the client's thread.
class obstacle_watch {
public:
  static constexpr std::chrono::milliseconds look_every{500};
  /// An obstacle has to be there, or gone, for so long before the board says so. Health must not flap.
  static constexpr std::chrono::seconds settles_after{2};

  /// All of them outlive it.
  obstacle_watch(process::process_base& client, session_context& context, const client_path& path,
                 const std::unique_ptr<machine_runner>& runner);

  /// It looks while the connection is live. What it has shown outlasts a reconnect.
  void follow(phase now_in);

  /// The exchange has refused a request, or has served one.
  void note_refusal(const venues::request_failed& failed);

  void note_service() noexcept { refusals_ = 0; }

private:
  void look();
  [[nodiscard]] std::string find_obstacle(base::time_point now) const;

  process::process_base& client_;
  session_context& context_;
  const client_path& path_;
  const std::unique_ptr<machine_runner>& runner_;
  std::string shown_;
  std::size_t refusals_ = 0; // in a row, for the key or for the state of the exchange
  std::string refusal_;      // the latest of those
  base::time_point refused_at_{};
  base::time_point agreed_at_{}; // the last look that found what is shown
  process::timer timer_;
};

} // namespace cafnode::session
