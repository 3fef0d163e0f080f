#include "actors/session/obstacle_watch.hpp"

#include "actors/orders/account_positions.hpp"
#include "actors/session/session_context.hpp"
#include "runtime/base/points.hpp"

#include <utility>

namespace cafnode::session {

obstacle_watch::obstacle_watch(process::process_base& client, session_context& context, const client_path& path,
                               const std::unique_ptr<machine_runner>& runner)
    : client_{client}, context_{context}, path_{path}, runner_{runner} {
  context_.outside.record->set_own_orders(context_.config.has_orders && !context_.outside.tenure);
}

void obstacle_watch::follow(phase now_in) {
  timer_.cancel();
  if (now_in != phase::live || !context_.config.has_orders || CAFNODE_MUTANT(obstacles_unwatched))
    return;
  shown_ = context_.outside.record->view().obstacle;
  agreed_at_ = client_.now().steady;
  look();
}

void obstacle_watch::look() {
  timer_ = client_.after(look_every, [this] { look(); });
  const auto now = client_.now().steady;
  auto found = find_obstacle(now);
  if (found.empty() != shown_.empty() && now - agreed_at_ < settles_after)
    return;
  agreed_at_ = now;
  if (found != shown_)
    context_.outside.record->set_obstacle(shown_ = std::move(found));
}

void obstacle_watch::note_refusal(const venues::request_failed& failed) {
  using enum venues::disposition;
  if (failed.breaks_a_rule || (failed.disposition != pause && failed.disposition != fatal))
    return;
  ++refusals_;
  refusal_ = failed.text.substr(0, 120);
  refused_at_ = client_.now().steady;
}

std::string obstacle_watch::find_obstacle(base::time_point now) const {
  if (path_.is_banned())
    return "the exchange has banned its address: see `cafctl egress ls`";
  if (auto why = runner_ ? runner_->machine().why_no_orders(now) : std::string{}; !why.empty())
    return why;
  // One refusal may be about its request alone. A connection that asks nothing more must not stay blocked.
  constexpr std::chrono::seconds refusal_counts_for{20};
  if (refusals_ > 1 && now - refused_at_ < refusal_counts_for)
    return "the exchange refuses its requests: " + refusal_;
  if (const auto& budget = context_.outside.budget; budget && budget->is_held(now))
    return "requests that got no answer hold this node's whole quota for orders";
  // An idle gate asks for them, and clears its flag, only every few seconds. An order would make it ask at once.
  constexpr std::chrono::seconds positions_asked_within{10};
  const auto& tenure = context_.outside.tenure; // another node would have the same doubt, so it is no obstacle here
  if (context_.awaits_positions && (!tenure || tenure->account_doubt.empty()) && context_.positions->lacks_baseline() &&
      now - context_.outside.record->view().since.steady >= positions_asked_within)
    return "the exchange has not told the account's positions yet";
  const auto trouble = context_.orders->records().trouble();
  return trouble.empty() ? trouble : "orders cannot be written down: " + trouble;
}

} // namespace cafnode::session
