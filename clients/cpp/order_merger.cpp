#include "clients/cpp/order_merger.hpp"

#include <tuple>
#include <utility>

namespace cafnode::strategy {

namespace {

/// Begins the ID of an order that a node has found at the exchange.
constexpr std::string_view unnamed_prefix = "unnamed::";

/// Adds what the news lacks, since it is about an order that was only found, or is behind in its fills.
void complete(order& news, const order& old) {
  if (news.id.starts_with(unnamed_prefix)) {
    news.id = old.id;
    if (news.amount.is_zero()) // only its fills were found
      std::tie(news.amount, news.price) = std::tie(old.amount, old.price);
  }
  news.fired |= old.fired;
  if (news.label.empty())
    news.label = old.label;
  if (news.filled < old.filled)
    std::tie(news.filled, news.average_price) = std::tie(old.filled, old.average_price);
}

} // namespace

bool differs(const order& one, const order& other) noexcept {
  const auto substance = [](const order& of) {
    return std::tie(of.id, of.status, of.amount, of.price, of.filled, of.in_doubt, of.cancelling, of.trigger_price,
                    of.fired);
  };
  return substance(one) != substance(other);
}

bool order_merger::is_older(const known_order& news, const known_order& before) noexcept {
  if (!news.version || !before.version)
    return false;
  // An owner that is cut off tells what its successor does, and may be ahead of that one's numbered events.
  const auto terms_epoch = before.terms_epoch != 0 ? before.terms_epoch : before.version->epoch;
  return *news.version < *before.version || (before.is_ahead && news.version->epoch > terms_epoch &&
                                             !news.state.in_doubt && news.state.updated_ms < before.state.updated_ms);
}

order_merger::known_order order_merger::merged(const known_order& before, known_order news) {
  const auto& old = before.state;
  auto& state = news.state;
  const bool is_found = state.id.starts_with(unnamed_prefix);
  complete(state, old);
  if (!old.is_open()) {
    known_order ended{old};
    ended.state.filled = state.filled;
    ended.state.fired = state.fired;
    if (!state.average_price.value_or(number{}).is_zero())
      ended.state.average_price = state.average_price;
    return ended;
  }
  if (!state.is_open())
    return {std::move(state)};
  const bool is_logged_cancel = state.cancelling && !news.is_ahead;
  state.cancelling |= old.cancelling;
  if (is_older(news, before)) {
    auto kept = before;
    kept.state.cancelling = state.cancelling;
    return kept;
  }
  if (state.status == order_status::pending)
    state.status = old.status;
  // A new owner shows what the log has until it has asked the exchange, and does not ask before it cancels.
  if (before.is_ahead && (state.in_doubt || is_found || is_logged_cancel)) {
    std::tie(state.amount, state.price, state.updated_ms) = std::tie(old.amount, old.price, old.updated_ms);
    state.trigger_price = old.trigger_price;
    news.is_ahead = true;
    news.terms_epoch = before.terms_epoch != 0 ? before.terms_epoch : before.version.value_or(order_version{}).epoch;
  }
  return news;
}

order order_merger::take(order news, std::optional<order_version> version, bool is_early) {
  const auto order_id = news.order_id;
  const bool is_in_doubt = news.in_doubt;
  const auto* before = find(order_id);
  known_order known{std::move(news), version, is_early};
  if (before != nullptr)
    known = merged(*before, std::move(known));
  if (before != nullptr && !before->is_logged && !is_early) // this ends the doubt, even if its terms are older
    known.state.in_doubt = is_in_doubt && known.state.is_open();
  known.is_logged = !is_early || (before != nullptr && before->is_logged);
  if (known.state.is_open())
    return (open_[order_id] = std::move(known)).state;
  open_.erase(order_id);
  return (ended_[order_id] = std::move(known)).state;
}

bool order_merger::is_new_fill(const std::string& order_id, const std::string& trade_id) {
  return !std::exchange(fills_[{order_id, trade_id}], true);
}

const order_merger::known_order* order_merger::find(const std::string& order_id) const {
  const auto open = open_.find(order_id);
  return open != open_.end() ? &open->second : ended_.find(order_id);
}

const order* order_merger::shown(const std::string& order_id) const {
  const auto* known = find(order_id);
  return known != nullptr ? &known->state : nullptr;
}

bool order_merger::is_ahead(const std::string& order_id) const {
  const auto open = open_.find(order_id);
  return open != open_.end() && open->second.is_ahead;
}

std::optional<order> order_merger::doubt_if_unlogged(const std::string& order_id) {
  const auto open = open_.find(order_id);
  if (open == open_.end() || open->second.is_logged || std::exchange(open->second.state.in_doubt, true))
    return std::nullopt;
  return open->second.state;
}

} // namespace cafnode::strategy
