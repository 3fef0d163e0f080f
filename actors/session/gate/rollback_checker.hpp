#pragma once

#include "actors/session/gate/ledger_writer.hpp"
#include "actors/session/gate/list_barrier.hpp"

namespace cafnode::session::gate {

/// Asks the questions of orders::rollback_check, beside those of the reconciler, before a connection is live for the
/// first time on its state. A takeover within a running cluster needs none. Where the rollback is known, it asks
/// them all again once the lists have passed the start.
class rollback_checker {
public:
  rollback_checker(gate_core& core, ledger_writer& writer, marker_sender& markers)
      : core_{core}, writer_{writer}, lists_{core, markers, core.attend} {}

  /// A reconciliation begins.
  void begin();
  /// Sends what is due.
  void serve();
  /// False: this is no answer to one of its questions.
  bool take(const order_news& news);

  /// Ends the check if nothing is left to ask. True: none runs.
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
  };

  [[nodiscard]] orders::rollback_facts facts() const;
  [[nodiscard]] bool is_from_before(const orders::intent& one) const;
  void note_first_page(const query& asked);
  void await_lists();
  void learn(const venues::order_report& closed, std::int64_t asked_ms);
  void failed(query asked, const venues::request_failed* why);

  gate_core& core_;
  ledger_writer& writer_;
  list_barrier lists_;
  stage stage_ = stage::by_time;
  std::int64_t streamed_ms_ = 0;         // the stream tells what happens from then on, by the exchange's clock
  std::vector<query> first_pages_;       // of the first pass; bounded as the check's questions are
  std::vector<std::string> instruments_; // whose closed orders it has read
  std::map<std::uint64_t, query> asked_; // by token; a few
  base::time_point paused_until_{};
  base::time_point begun_{};
  process::timer timer_;
};

} // namespace cafnode::session::gate
