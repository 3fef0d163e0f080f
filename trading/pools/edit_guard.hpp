#pragma once

#include <cstdint>
#include <map>
#include <string>

namespace cafnode::pool {

/// Where an edit stands among the edits of its order. All times are those of the steady clock of the node that has the
/// order, so no two clocks are compared.
struct edit_stamp {
  std::uint64_t origin = 0;   // the run of the node that took the request; 0: one that does not say
  std::uint64_t sequence = 0; // rises with each request that this run takes
  std::int64_t age_ms = 0;    // of the request when it was sent
  std::uint64_t ticket = 0;   // from the answer that asked for it to be sent again; 0: none
};

/// Keeps an edit that was held up on its way from undoing a later one. Its sender may have told the user "not known"
/// long ago, and the user may have edited again through another node. Pure.
///
/// Edits from one node are ordered by their numbers. An edit from another node than the last one passes only if it was
/// provably sent after that one came in, and provably made no earlier. Otherwise its sender is asked to send it again,
/// which narrows down when it was made. It does so only while its user still waits.
class edit_guard {
public:
  /// For so long the last edit of an order is remembered: longer than a request may wait.
  static constexpr std::int64_t memory_ms = 65'000;

  /// Edits that were made so close together count as simultaneous, and pass in the order in which they come.
  static constexpr std::int64_t simultaneous_ms = 10;

  enum class verdict : std::uint8_t { pass, superseded, send_again };

  /// `sent_after_ms`: a time at which the edit had not been sent yet.
  [[nodiscard]] verdict admit(const std::string& connection, std::uint64_t intent, const edit_stamp& edit,
                              std::int64_t sent_after_ms, std::int64_t now_ms);

  /// An edit that quotes this was sent after `now_ms`, and after all that have passed so far.
  [[nodiscard]] std::uint64_t ticket(std::int64_t now_ms) noexcept;

  void forget_old(std::int64_t now_ms);

  [[nodiscard]] std::size_t size() const noexcept { return last_.size(); }

private:
  struct last_edit {
    edit_stamp stamp;
    std::int64_t passed_ms = 0;
    std::uint64_t ticket = 0; // taken when it passed
  };

  std::map<std::pair<std::string, std::uint64_t>, last_edit> last_; // by connection and order
  std::uint64_t last_ticket_ = 0;                                   // a time in microseconds that never repeats
  std::int64_t forgot_ms_ = 0;
};

} // namespace cafnode::pool
