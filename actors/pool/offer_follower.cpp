#include "actors/pool/offer_follower.hpp"

#include "actors/pool/pool_progress.hpp"

#include <fmt/format.h>

namespace cafnode::pool {

offer_follower::offer_follower(keeper_context& context, tenancy& sessions)
    : at_{context},
      sessions_{sessions},
      board_{context.inputs.board->offers()},
      progress_{context.inputs.generation, true} {
  take(at_.offers);
  for (const auto& each : at_.offers)
    board_.note_client_id(each);
}

std::vector<pool_spec> offer_follower::specs() const {
  std::vector<pool_spec> all;
  for (const auto& each : at_.offers)
    all.push_back(each.spec);
  return all;
}

command::enrol offer_follower::enrol() {
  is_enrolled_ = true;
  return {at_.inputs.region, at_.inputs.host, specs()};
}

bool offer_follower::use_client_id(const pool_offer& offer) {
  const auto* running = find_offer(at_.offers, offer.spec.name);
  if (running == nullptr || !has_same_login(*running, offer))
    return false;
  board_.note_client_id(offer);
  take(with_ids_of(at_.offers, {offer}));
  return true;
}

std::string offer_follower::hindrance() const {
  return is_enrolled_ ? why_no_live_change(at_.picture) : "";
}

void offer_follower::take_wanted() {
  if (board_.generation() == progress_.generation && (progress_.is_taken || !progress_.hindrance.empty()))
    return;
  const auto wanted = board_.wanted();
  progress_ = {wanted->generation, false, hindrance()};
  is_shown_ = false;
  if (!progress_.hindrance.empty())
    return;
  progress_.is_taken = true;
  progress_.unwell = "its change has only begun";
  old_connections_.clear();
  for (const auto& [name, row] : at_.tables().connections)
    if (!row.node.empty())
      old_connections_.insert(name);
  take(wanted->offers);
}

void offer_follower::take(std::vector<pool_offer> offers) {
  const auto before = specs();
  at_.offers = std::move(offers);
  if (auto now = specs();
      is_enrolled_ && !std::ranges::equal(before, now, {}, &pool_spec::version, &pool_spec::version))
    announced_ = at_.out.push(command::offer{std::move(now)});
  sessions_.follow_offers();
  at_.picture.offered.clear();
  at_.picture.restore_within.clear();
  at_.picture.venues.clear();
  for (const auto& each : at_.offers) {
    at_.picture.offered.push_back(each.spec.name);
    at_.picture.restore_within[each.spec.name] = each.each.exchange->orders.restore_within;
    at_.picture.venues[each.spec.name] = venue_terms_of(each);
  }
}

/// Without a master nothing can follow from an offer, so it is not waited for.
std::string offer_follower::unwell() const {
  if (at_.has_lease() && at_.out.committed() < announced_)
    return "the log has not taken this node's pools yet";
  if (!sessions_.unwell().empty())
    return sessions_.unwell();
  for (const auto& [name, row] : at_.tables().connections)
    if (row.node == at_.inputs.node && row.is_starting && row.cause == move_cause::first &&
        !old_connections_.contains(name) && board_.is_changed(row.pool))
      return fmt::format("{} is not live yet{}{}", name, row.said.trouble.empty() ? "" : ": ", row.said.trouble);
  return {};
}

void offer_follower::show_progress() {
  if (auto now = progress_.unwell.empty() ? "" : unwell(); now != progress_.unwell) {
    progress_.unwell = std::move(now);
    is_shown_ = false;
  }
  if (!std::exchange(is_shown_, true))
    board_.show(progress_);
}

void offer_follower::tick() {
  if (auto now = hindrance(); now != progress_.hindrance) {
    progress_.hindrance = std::move(now);
    is_shown_ = false;
  }
  sessions_.review_soon();
}

} // namespace cafnode::pool
