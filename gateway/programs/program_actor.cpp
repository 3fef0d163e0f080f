#include "gateway/programs/program_actor.hpp"

#include "actors/risk/holder_fence.hpp"
#include "trading/strategy_service.hpp"

#include <ranges>

namespace cafnode::gateway {

namespace {

constexpr std::chrono::milliseconds look_every{200};
constexpr std::chrono::seconds record_again_after{2};

} // namespace

caf::behavior program_actor::behave() {
  if (auto* offer = registry_->find(key_)) { // otherwise its supervisor is about to be stopped
    offer->actor = this;
    look();
  }
  return {};
}

program_offer* program_actor::offer() const {
  auto* offer = registry_->find(key_);
  return offer != nullptr && offer->actor == this ? offer : nullptr;
}

void program_actor::look() {
  const auto* own = offer();
  if (own == nullptr || stopping_)
    return;
  timer_ = after(look_every, [this] { look(); });
  if (own->copy.empty())
    registry_->start_copy(key_);
  if (own->is_stopping)
    return;
  if (std::exchange(copy_, own->copy) != own->copy) {
    in_line_by_ = now().steady + starts_within;
    recorded_at_ = now().steady;
  }
  follow_rules(*own);
}

void program_actor::follow_rules(const program_offer& offer) {
  const auto& strategies = registry_->strategies();
  const auto rules = strategies.board()->rules();
  const auto* line = risk::entry_of(rules->lines(), key_);
  const auto* lease = risk::lease_of_copy(*rules, key_, offer.copy);
  const auto at = now().steady;
  if (lease != nullptr)
    in_line_by_ = at + stalled_after;
  else if (!strategies.is_current())
    in_line_by_ = std::max(in_line_by_, at + stalled_after);
  if (line == nullptr || !strategies.is_current())
    return;
  const auto is_recorded = [&offer](const risk::program_host& host) {
    return host.is_offered && host.copy == offer.copy;
  };
  if (at - recorded_at_ >= record_again_after && std::ranges::none_of(line->hosts | std::views::values, is_recorded)) {
    recorded_at_ = at;
    registry_->record_offer(key_);
  }
  if (lease != nullptr && lease->number == line->lease && !line->why_recalled.empty())
    registry_->stop_copy(key_, stop_grace, line->why_recalled);
  else if (at >= in_line_by_)
    stop(process::make_reason(process::reason_code::stuck, "the program neither holds its key nor waits for it"));
}

void program_actor::note_exit(const exit_report& report) {
  if (stopping_)
    return stop(*stopping_);
  if (report.copy == copy_ && !report.was_asked)
    return stop(process::make_reason(process::reason_code::crashed, "the program has ended with " + report.exit.how));
  guarded([this] { look(); }); // a recall is no failure, so its next copy starts at once
}

void program_actor::release() {
  if (stopping_)
    stop(*stopping_);
}

void program_actor::on_stop(const caf::error& reason) {
  const auto* own = offer();
  if (own == nullptr || own->copy.empty())
    return stop(reason);
  stopping_ = reason;
  registry_->stop_copy(key_, stop_grace);
}

void program_actor::on_end(const caf::error& /*reason*/) {
  if (auto* own = offer()) {
    own->actor = nullptr;
    registry_->stop_copy(key_, {});
  }
}

} // namespace cafnode::gateway
