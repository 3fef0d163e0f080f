#pragma once

#include "runtime/consensus/etcd/log_mirror.hpp"

#include <deque>

namespace cafnode::consensus::etcd {

/// One node's time as master: it waits out the lease before, renews its own, and writes one transaction at a time, each
/// fenced by its claim. What it has not answered when it ends is answered then.
class log_writer {
public:
  static constexpr std::size_t requests_max = 4'096;
  static constexpr std::size_t request_bytes_max = std::size_t{8} << 20U;

  /// `mirror` shows `own` as the claim, so it has all that earlier masters wrote. Both outlive this.
  log_writer(context& shared, log_mirror& mirror, claim own);
  log_writer(const log_writer&) = delete;
  log_writer& operator=(const log_writer&) = delete;
  ~log_writer();

  void write(command what, on_answer answered);

  /// The order of its successors, for the next head.
  void rank(std::vector<std::string> ranking) { ranking_ = std::move(ranking); }

  /// Ends its lease for good, and then tells etcd whom it wants next.
  void resign(std::string successor, bool is_ordered);

  /// Gives when there is more to do.
  time_point turn();

  [[nodiscard]] const claim& own() const noexcept { return own_; }

  [[nodiscard]] base::lease lease() const noexcept;

  /// etcd has another claim, or a head that this writer did not write.
  [[nodiscard]] bool is_over() const noexcept { return is_over_; }

  [[nodiscard]] bool is_resigning() const noexcept { return resignation_.has_value(); }

  /// It has committed nothing for so long that others may claim.
  [[nodiscard]] bool is_stalled() const;

  [[nodiscard]] time_point barrier() const noexcept { return barrier_; }

  /// When its first head was committed; zero: not yet.
  [[nodiscard]] time_point acting_since() const noexcept { return acting_since_; }

  [[nodiscard]] duration write_took() const;

private:
  struct request {
    command what;
    on_answer answered;
    time_point until;
  };

  struct batch {
    transaction wanted;
    head top;
    std::vector<command> commands;
    std::vector<std::pair<on_answer, wish_answer>> answers;
    time_point first_sent;
    time_point until; // then they are answered as unknown
    time_point send_due{};
    unsigned attempts = 0;
  };

  void renew();
  void begin_batch();
  void send_batch();
  void on_written(const outcome& answer);
  void settle_batch(std::optional<wish_answer> instead);
  void send_resignation();
  void refuse_waiting(time_point due_by, const std::string& why);

  context& shared_;
  log_mirror& mirror_;
  claim own_;
  condition fence_;
  call_scope calls_;
  call_scope batch_calls_;
  value_table ahead_;
  std::pair<log_name, std::uint64_t> based_on_; // the head that `ahead_` has reached, by name and sequence
  std::vector<std::string> ranking_;
  std::deque<request> waiting_;
  std::size_t waiting_bytes_ = 0;
  std::optional<batch> batch_;
  std::optional<claim> resignation_;
  time_point barrier_;
  time_point acting_since_{};
  time_point confirmed_{}; // the sending of the latest transaction that passed the fence
  time_point pulsed_{};    // likewise of the latest head
  time_point renew_due_{};
  duration write_took_{};
  bool is_over_ = false;
};

} // namespace cafnode::consensus::etcd
