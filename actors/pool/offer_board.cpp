#include "actors/pool/offer_board.hpp"

namespace cafnode::pool {

std::uint64_t offer_board::want(std::vector<pool_offer> offers) {
  const std::lock_guard guard{mutex_};
  wanted_ = std::make_shared<const wanted_offers>(wanted_offers{generation_ + 1, std::move(offers)});
  return ++generation_;
}

void offer_board::note_client_id(const pool_offer& offer) {
  const std::lock_guard guard{mutex_};
  wanted_ = std::make_shared<const wanted_offers>(wanted_offers{generation_, with_ids_of(wanted_->offers, {offer})});
}

std::shared_ptr<const offer_board::wanted_offers> offer_board::wanted() const {
  const std::lock_guard guard{mutex_};
  return wanted_;
}

void offer_board::note_changed(std::optional<std::set<std::string>> pools) {
  const std::lock_guard guard{mutex_};
  changed_ = std::move(pools);
}

bool offer_board::is_changed(const std::string& pool) const {
  const std::lock_guard guard{mutex_};
  return !changed_ || changed_->contains(pool);
}

void offer_board::show(offer_progress progress) {
  const std::lock_guard guard{mutex_};
  progress_ = std::move(progress);
}

offer_progress offer_board::progress() const {
  const std::lock_guard guard{mutex_};
  return progress_;
}

} // namespace cafnode::pool
