#pragma once

#include "actors/session/gate/ledger_writer.hpp"
#include "actors/session/gate/list_barrier.hpp"

namespace cafnode::session::gate {

/// Asks the questions of orders::rollback_check, beside those of the reconciler, before a connection is live for the
/// first time on its state. A takeover within a running cluster needs none. Where the rollback is known, it asks
/// them all again once the lists have passed the start. If no marker proves that, the connection goes live, and the
/// search goes on beside its orders.
class rollback_checker {
public:
  rollback_checker(gate_core& core, ledger_writer& writer, marker_sender& markers);

  /// A reconciliation begins.
  void begin();
  /// Sends what is due.
  void serve();
  /// False: this is no answer to one of its questions.
  bool take(const order_news& news);

  /// Ends the check if nothing is left to ask. True: the connection need not wait for it.
  [[nodiscard]] bool finish();

  /// Whether the search is held up by the exchange's lists, which may last minutes.
  [[nodiscard]] bool awaits_lists() const noexcept { return stage_ == stage::awaiting_lists; }

  /// Why the state may lack a cancel or a refusal of this order; empty: it has all that became of it.
  [[nodiscard]] std::string_view why_outdated(const orders::intent& one) const;

private:
  using query = orders::rollback_check::query;

  enum class stage : std::uint8_t {
    by_time, // no rollback is known, or the lists cannot be proven
    first_pass,
    awaiting_lists,
    last_pass,
    // The connection does not wait for these:
    unproven,  // it is repeated now and then, until a marker shows
    late_pass, // for the last time
  };

  [[nodiscard]] orders::rollback_facts facts() const;
  [[nodiscard]] bool is_from_before(const orders::intent& one) const;
  [[nodiscard]] venues::order_report dated_after_copy(venues::order_report listed, std::int64_t asked_ms) const;

  [[nodiscard]] bool is_in_background() const noexcept { return stage_ >= stage::unproven; }

  [[nodiscard]] bool is_idle() const noexcept { return asked_.empty() && !core_.rollback->has_next(); }

  void start();
  void await_lists();
  void go_to_background();
  void serve_unproven();
  void ask_questions();
  void end();
  void keep_gap(const std::optional<orders::rollback_gap>& gap) const;
  void learn(const venues::order_report& closed, std::int64_t asked_ms);
  void failed(query asked, const venues::request_failed* why);

  gate_core& core_;
  ledger_writer& writer_;
  list_barrier lists_;
  stage stage_ = stage::by_time;
  bool has_started_ = false;
  std::optional<orders::rollback_gap> gap_at_first_; // before the stream brought any news
  bool lacks_proof_ = false;                         // the search by time does not end it
  std::int64_t streamed_ms_ = 0;         // the stream tells what happens from then on, by the exchange's clock
  std::vector<std::string> instruments_; // whose closed orders it has read
  std::map<std::uint64_t, query> asked_; // by token; a few
  base::time_point paused_until_{};
  base::time_point begun_{};
  base::time_point unproven_since_{};
  base::time_point repeat_at_{};
  process::timer timer_;
};

} // namespace cafnode::session::gate
