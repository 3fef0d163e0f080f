#include "actors/session/gate/list_barrier.hpp"

#include "actors/orders/answer_worth.hpp"
#include "actors/orders/instrument_book.hpp"
#include "actors/risk/closing_rules.hpp"
#include "actors/risk/risk_board.hpp"
#include "actors/session/asked_again.hpp"
#include "actors/session/gate/marker_sender.hpp"

#include <algorithm>

namespace cafnode::session::gate {

namespace {

constexpr std::int64_t marker_margin_ms = 100; // the exchange's clock is known no better
constexpr std::int64_t marker_again_ms = 10'000;
constexpr std::int64_t look_pause_min_ms = 100;
constexpr std::int64_t look_pause_max_ms = 4'000;
/// The connection takes no orders meanwhile, not even those that reduce, and an exchange may refuse every marker.
constexpr std::int64_t witness_patience_ms = 120'000;

/// A halt waits for what the lists show, to cancel it. So this must not wait for the halt's end.
bool may_send_markers(const session_context& context) {
  return context.config.care.proof.sends_markers && context.outside.instruments && !are_markers_halted(context);
}

/// Where lists spend the weight of the whole address, the pause doubles the wait: a lag must leave enough weight for
/// the search that follows it.
std::int64_t look_pause_ms(const orders::care_limits& limits, std::int64_t waited_ms) {
  return limits.list_gap.count() != 0 ? std::clamp(waited_ms, look_pause_min_ms, 2 * look_pause_max_ms)
                                      : std::clamp(waited_ms / 8, look_pause_min_ms, look_pause_max_ms);
}

/// The instrument that a block names for a family may have expired since, so this one is tried first.
void add_latest_to_end(std::vector<std::string>& to, const session_context& context, const std::string& family) {
  const auto table = context.outside.instruments ? context.outside.instruments->table() : nullptr;
  if (!table)
    return;
  const auto end_of = [](const venues::instrument_rules& rules) {
    return rules.expires_ms != 0 ? rules.expires_ms : INT64_MAX;
  };
  const venues::instrument_rules* latest = nullptr;
  for (const auto& rules : table->all())
    if (rules.name.starts_with(family) && !rules.is_spread && rules.unusable.empty() &&
        rules.state != venues::instrument_state::over && (latest == nullptr || end_of(rules) > end_of(*latest)))
      latest = &rules;
  if (latest != nullptr)
    to.insert(to.begin(), latest->name);
}

} // namespace

bool are_markers_halted(const session_context& context) {
  const auto& outside = context.outside;
  return outside.risk &&
         risk::bars_markers(*outside.risk->rules(), outside.tenure ? outside.tenure->pool : context.config.name);
}

list_barrier::state list_barrier::advance(std::span<const std::string> instruments, std::int64_t until_ms,
                                          std::optional<std::int64_t> look_after_ms) {
  const auto& proof = core_.context.config.care.proof;
  if (done_ >= instruments.size() || outcome_ == state::timed_out || !proof.needs_marker)
    return outcome_;
  until_ms_ = until_ms;
  const auto now_ms = core_.context.exchange.ms(core_.now());
  if (const auto early_ms = until_ms + marker_margin_ms - now_ms; early_ms > 0 || !core_.may_decide()) {
    marker_timer_ =
        core_.self.after(std::chrono::milliseconds{std::max(early_ms, look_pause_min_ms)}, [this] { wake_(); });
    return state::waiting;
  }
  began_ms_ = began_ms_ != 0 ? began_ms_ : now_ms;
  if (now_ms - began_ms_ > witness_patience_ms) {
    outcome_ = state::timed_out;
    return outcome_;
  }
  send_markers(instruments.subspan(done_), now_ms);
  for (; done_ < instruments.size(); ++done_) {
    const auto marked = marked_ms_.find(instruments[done_]);
    if (marked == marked_ms_.end())
      return state::waiting;
    if (marked->second == 0)
      continue;
    look(marked->first, std::max({until_ms + look_after_ms.value_or(proof.lag_max_ms / 2),
                                  marked->second + look_pause_min_ms, next_look_ms_}));
    return state::waiting;
  }
  return outcome_;
}

void list_barrier::send_markers(std::span<const std::string> instruments, std::int64_t now_ms) {
  for (const auto& instrument : instruments) {
    const auto marked = marked_ms_.find(instrument);
    if (marked != marked_ms_.end() && (marked->second == 0 || now_ms - marked->second < marker_again_ms))
      continue;
    if (!may_send_markers(core_.context)) {
      if (marked_ms_.try_emplace(instrument, 0).second) // one that has left is still waited for
        outcome_ = state::unmarked;
      continue;
    }
    const auto how = send_marker(instrument);
    if (how && *how != orders::marking::withheld)
      marked_ms_[instrument] = *how == orders::marking::sent ? now_ms : 0;
    else // the instrument's rules or its price may come yet
      marker_timer_ =
          core_.self.after(std::chrono::milliseconds{look_pause_min_ms * (how ? 5 : 1)}, [this] { wake_(); });
  }
}

/// A wide list needs no marker only if all its instruments have ended.
std::optional<orders::marking> list_barrier::send_marker(const std::string& list) {
  std::vector<std::string> instruments;
  std::ranges::copy_if(members_, std::back_inserter(instruments), [&](const std::string& instrument) {
    return core_.context.config.care.wide_lists.includes(list, instrument);
  });
  for (const auto& family : families_)
    if (core_.context.config.care.wide_lists.of(family) == list)
      add_latest_to_end(instruments, core_.context, family);
  if (instruments.empty())
    instruments.push_back(list);
  std::optional<orders::marking> how = orders::marking::needless;
  for (std::size_t tried = 0; tried < instruments.size() && how == orders::marking::needless; ++tried) {
    orders::errand task;
    task.what.ask.instrument = instruments[turn_ % instruments.size()];
    how = markers_.try_to_send(task);
    turn_ += how ? 1 : 0;
  }
  return how;
}

void list_barrier::look(const std::string& instrument, std::int64_t due_ms) {
  if (token_ != 0)
    return;
  const auto at = core_.now();
  const auto credits = core_.context.config.query_credits;
  const base::duration early = std::chrono::milliseconds{due_ms - core_.context.exchange.ms(at)};
  if (early.count() > 0 || core_.policy.admit_query(credits, at.steady) != gate_verdict::pass) {
    look_timer_ =
        core_.self.after(early.count() > 0 ? early : core_.policy.query_wait(credits, at.steady), [this] { wake_(); });
    return;
  }
  asked_.kind = orders::question_kind::closed_orders;
  asked_.instrument = instrument;
  token_ = core_.ask(asked_);
}

bool list_barrier::take(const order_news& news) {
  if (token_ == 0 || news.token != token_)
    return false;
  token_ = 0;
  const auto* failed = std::get_if<venues::request_failed>(&news.what);
  const auto* page = std::get_if<venues::orders_listed>(&news.what);
  const bool is_through = page != nullptr ? orders::worth_of(asked_, *page).shown_ms >= until_ms_
                                          : failed != nullptr && orders::is_final_refusal(failed->disposition);
  const auto now_ms = core_.context.exchange.ms(core_.now());
  next_look_ms_ = is_through ? 0 : now_ms + look_pause_ms(core_.context.config.care, now_ms - began_ms_);
  was_refused_ |= is_through && page == nullptr;
  done_ += is_through ? 1 : 0;
  look_timer_ = core_.self.after({}, [this] { wake_(); });
  return true;
}

} // namespace cafnode::session::gate
