#include "clients/cpp/order_table.hpp"

namespace cafnode::strategy {

bool order_progress::has_reached(const order& response) const noexcept {
  if (!latest || filled < response.filled)
    return false;
  return !latest->is_open() || (latest->price == response.price && latest->amount == response.amount &&
                                (latest->fired || latest->trigger_price == response.trigger_price) &&
                                (response.status == order_status::pending || response.status == latest->status) &&
                                (latest->cancelling || !response.cancelling));
}

std::string order_table::name_in_table(const order& one) const {
  return one.key.empty() ? one.order_id : shows_all_keys_ ? one.id + "@" + one.key : one.id;
}

void order_table::note(const order& one) {
  if (one.is_open())
    open_[name_in_table(one)] = one;
  else
    open_.erase(name_in_table(one));
}

void order_table::replace_all(std::vector<order> open) {
  open_.clear();
  merger_.forget_open();
  for (auto& each : open) {
    const auto shown = merger_.take(std::move(each), std::nullopt, false);
    note(shown);
    recent_[shown.id] = {shown, shown.filled};
  }
}

void order_table::take(order news, std::optional<order_version> version, bool is_early, std::optional<fill> with,
                       std::vector<event>& into) {
  const auto* known = merger_.shown(news.order_id);
  const auto before = known != nullptr ? std::optional{*known} : std::nullopt;
  auto shown = merger_.take(std::move(news), version, is_early);
  if (before && before->id != shown.id)
    open_.erase(name_in_table(*before));
  if (shown.is_open() || (before && before->is_open()))
    note(shown);
  const auto* earlier = recent_.find(shown.id);
  const auto filled = earlier != nullptr ? earlier->filled : before ? before->filled : number{};
  recent_.erase(shown.id);
  recent_[shown.id] = {shown, filled + (with ? with->amount : number{})};
  const bool is_news = with || !before || differs(*before, shown);
  if (with) {
    with->id = shown.id;
    into.emplace_back(std::move(*with));
  }
  if (is_news)
    into.emplace_back(std::move(shown));
}

void order_table::doubt_unlogged(std::vector<event>& into) {
  for (auto& each : open_)
    if (auto doubted = merger_.doubt_if_unlogged(each.second.order_id))
      into.emplace_back(each.second = std::move(*doubted));
}

void order_table::end_if_unlogged(const std::string& id, std::vector<event>& into) {
  const auto found = open_.find(id);
  if (found == open_.end() || !merger_.is_ahead(found->second.order_id))
    return;
  auto lost = found->second;
  lost.status = order_status::cancelled;
  lost.in_doubt = lost.cancelling = false;
  lost.reason = "lost";
  lost.text = "its node was lost before the log had it";
  take(std::move(lost), std::nullopt, false, std::nullopt, into);
}

void order_table::name(fill& one) const {
  if (const auto* known = merger_.shown(one.order_id))
    one.id = known->id;
}

order_progress order_table::progress_of(const std::string& id) const {
  if (const auto* recent = recent_.find(id))
    return *recent;
  const auto open = open_.find(id);
  return open != open_.end() ? order_progress{open->second, open->second.filled} : order_progress{};
}

} // namespace cafnode::strategy
