#pragma once

#include "actors/pool/pool_offer.hpp"

#include <atomic>
#include <memory>
#include <mutex>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace cafnode::pool {

/// How far the pools of a node have come with the offers that its configuration wants.
struct offer_progress {
  std::uint64_t generation = 0; // the latest that they have looked at
  bool is_taken = false;        // false: it waits for `hindrance` to end
  std::string hindrance{};      // why no pool can change on this node now; empty: any can
  std::string unwell{};         // what is left to do for it on this node; empty: nothing

  friend bool operator==(const offer_progress&, const offer_progress&) = default;
};

/// Between a node's configuration and its pools. It outlives the processes of both. Any thread.
class offer_board {
public:
  struct wanted_offers {
    std::uint64_t generation = 0; // 0: the pools of this node have not been set up
    std::vector<pool_offer> offers;
  };

  /// Gives their generation. Tell the pools `offers_changed`, or they notice at their next tick.
  std::uint64_t want(std::vector<pool_offer> offers);
  /// The source of a client id holds another one. Ignored if the pool has another source by now.
  void note_client_id(const pool_offer& offer);

  [[nodiscard]] std::shared_ptr<const wanted_offers> wanted() const;

  [[nodiscard]] std::uint64_t generation() const noexcept { return generation_; }

  /// The pools that the node's latest change of configuration can affect; none: all of them.
  void note_changed(std::optional<std::set<std::string>> pools);
  [[nodiscard]] bool is_changed(const std::string& pool) const;

  void show(offer_progress progress);
  [[nodiscard]] offer_progress progress() const;

private:
  mutable std::mutex mutex_;
  std::shared_ptr<const wanted_offers> wanted_ = std::make_shared<const wanted_offers>();
  std::atomic<std::uint64_t> generation_{0};
  offer_progress progress_;
  std::optional<std::set<std::string>> changed_;
};

} // namespace cafnode::pool
