#pragma once

#include "actors/orders/trading_thread.hpp"
#include "actors/session/rate_budget.hpp"

#include <memory>
#include <string>
#include <utility>

namespace cafnode::session {

/// The slot that one request holds in its account's endpoint_budget. If it ends unsettled, the request counts as lost.
class rate_slot {
public:
  rate_slot() = default;

  /// For a slot that was just taken.
  rate_slot(std::shared_ptr<rate_budget> budget, const charge& what)
      : budget_{std::move(budget)}, endpoint_{what.endpoint}, instrument_{what.instrument} {}

  rate_slot(rate_slot&&) noexcept = default;
  rate_slot(const rate_slot&) = delete;
  rate_slot& operator=(const rate_slot&) = delete;

  rate_slot& operator=(rate_slot&& other) noexcept {
    std::swap(budget_, other.budget_);
    std::swap(endpoint_, other.endpoint_);
    std::swap(instrument_, other.instrument_);
    std::swap(deadline_, other.deadline_);
    return *this;
  }

  /// An actor's memory is freed on any thread.
  ~rate_slot() {
    if (budget_)
      orders::post_to_trading_thread(
          [budget = budget_, endpoint = endpoint_, instrument = instrument_, until = deadline_] {
            budget->free_lost_slot({endpoint, instrument}, {}, until);
          });
  }

  /// The exchange refuses the request after that time. Cancels set none: a lost one must not hold back the next.
  void set_deadline(base::time_point at) noexcept { deadline_ = at; }

  [[nodiscard]] bool is_of_batch() const noexcept {
    return budget_ && (endpoint_ & venues::endpoint_cancel_batch) != 0;
  }

  /// The exchange has counted the request, or never will.
  void answered(base::time_point now) {
    if (const auto budget = std::exchange(budget_, nullptr))
      budget->free_slot({endpoint_, instrument_}, true, now);
  }

  /// It got no answer, and may still be on its way.
  void lost(base::time_point now) {
    if (const auto budget = std::exchange(budget_, nullptr))
      budget->free_lost_slot({endpoint_, instrument_}, now, deadline_);
  }

  /// It is lost if `failure` is one that the exchange has not told, and answered otherwise. Null: it did not fail.
  void settle(const venues::request_failed* failure, base::time_point now) {
    if (failure != nullptr && failure->disposition == venues::disposition::unknown && failure->code == 0)
      lost(now);
    else
      answered(now);
  }

  void unsent(base::time_point now) {
    if (const auto budget = std::exchange(budget_, nullptr))
      budget->free_slot({endpoint_, instrument_}, false, now);
  }

private:
  std::shared_ptr<rate_budget> budget_; // null: it holds none
  std::uint8_t endpoint_ = 0;
  std::string instrument_;
  base::time_point deadline_{};
};

} // namespace cafnode::session
