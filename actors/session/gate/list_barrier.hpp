#pragma once

#include "actors/session/gate/gate_core.hpp"

#include <map>
#include <span>

namespace cafnode::session::gate {

class marker_sender;

[[nodiscard]] bool are_markers_halted(const session_context& context);

/// Waits until the exchange's lists have passed a point in time. Time proves nothing: the closed orders of each
/// instrument have to show a change from after it, and markers make one. It serves one wait at a time.
class list_barrier {
public:
  enum class state : std::uint8_t {
    waiting,
    passed,
    unmarked,  // in some instrument no marker may be sent
    timed_out, // the exchange lists none
  };

  /// `wake` is called when `advance` has more to do.
  list_barrier(gate_core& core, marker_sender& markers, std::function<void()> wake)
      : core_{core}, markers_{markers}, wake_{std::move(wake)} {}

  /// Sends what is due. `until_ms` is by the exchange's clock. Between calls, `instruments` may grow at its end.
  /// The first look comes `look_after_ms` later; by default, after half the lag.
  [[nodiscard]] state advance(std::span<const std::string> instruments, std::int64_t until_ms,
                              std::optional<std::int64_t> look_after_ms = {});

  /// `advance` may be given the wide lists of these instruments. One marker, in any of them, serves such a list. So
  /// does one in any other instrument of these families.
  void allow_wide_lists(std::vector<std::string> instruments, std::vector<std::string> families = {}) {
    members_ = std::move(instruments);
    families_ = std::move(families);
  }

  /// Whether the exchange has refused a list for good. `advance` has gone on without it.
  [[nodiscard]] bool was_refused() const noexcept { return was_refused_; }

  /// False: this is not the answer to its question.
  bool take(const order_news& news);

  /// The connection that would have answered is gone.
  void forget_question() noexcept { token_ = 0; }

  /// Begins the wait anew, after `advance` has told its end.
  void restart() noexcept {
    outcome_ = state::passed;
    began_ms_ = next_look_ms_ = 0;
    done_ = 0;
    was_refused_ = false;
    marked_ms_.clear();
  }

private:
  void send_markers(std::span<const std::string> instruments, std::int64_t now_ms);
  [[nodiscard]] std::optional<orders::marking> send_marker(const std::string& list);
  void look(const std::string& instrument, std::int64_t due_ms);

  gate_core& core_;
  marker_sender& markers_;
  std::function<void()> wake_;
  state outcome_ = state::passed; // once no instrument is left
  std::int64_t until_ms_ = 0;
  std::int64_t began_ms_ = 0;
  std::int64_t next_look_ms_ = 0;
  std::size_t done_ = 0;                          // instruments
  std::map<std::string, std::int64_t> marked_ms_; // by instrument; 0: no marker can be sent there
  std::vector<std::string> members_;              // of wide lists
  std::vector<std::string> families_;
  std::size_t turn_ = 0; // among them: the exchange may refuse markers in some
  bool was_refused_ = false;
  orders::question asked_;
  std::uint64_t token_ = 0; // of the question under way; 0: none
  process::timer marker_timer_;
  process::timer look_timer_;
};

} // namespace cafnode::session::gate
