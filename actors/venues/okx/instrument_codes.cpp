#include "actors/venues/okx/instrument_codes.hpp"

#include "actors/venues/okx/decode_frame.hpp"
#include "actors/venues/okx/decode_rest.hpp"

namespace cafnode::okx {

namespace {

constexpr const char* instruments_path = "/api/v5/public/instruments";

} // namespace

venues::rest::call instruments_call(const connection& link) {
  return {.path = instruments_path, .query = link.market_query(), .is_signed = false};
}

void instrument_codes::load(handler done) {
  is_loading_ = true;
  rest_.ask(instruments_call(rest_.link()), [this, done = std::move(done)](const rest_outcome& answer) {
    const auto failure = take(answer);
    is_loading_ = false;
    is_current_ = !failure;
    done(failure);
  });
}

void instrument_codes::refresh() {
  const auto now = rest_.link().now().steady;
  if (is_loading_ || (refreshed_at_ && now < *refreshed_at_ + refresh_gap))
    return;
  refreshed_at_ = now;
  load([this](const std::optional<venues::request_failed>& failure) {
    if (failure)
      rest_.link().out().emit(venues::upkeep_failed{failure->text});
  });
}

std::optional<venues::request_failed> instrument_codes::take(const rest_outcome& answer) {
  if (answer.failure)
    return answer.failure;
  std::vector<instrument_row> rows;
  if (!read_rows(*answer.result, rows))
    return rest_.unreadable(instruments_path, *answer.result);
  rest_.link().tell_notes(*answer.result);
  if (rows.empty())
    return venues::request_failed{0, 0, venues::disposition::unknown,
                                  std::string{instruments_path} + ": the list is empty"};
  entries_.clear();
  for (auto& one : rows)
    if (one.code > 0)
      entries_.try_emplace(std::move(one.rules.name), entry{one.code, std::move(one.rules.unusable)});
  return std::nullopt;
}

const instrument_codes::entry* instrument_codes::find(std::string_view instrument) const {
  const auto found = entries_.find(instrument);
  return found == entries_.end() ? nullptr : &found->second;
}

} // namespace cafnode::okx
