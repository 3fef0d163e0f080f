#pragma once

#include "gateway/market/topic.hpp"

#include <functional>
#include <map>
#include <optional>

namespace cafnode::gateway {

/// Joins the feeds of two connections that overlap: after a switch it holds back what the old one has delivered
/// already. Books go by their change ID, trades by their number, all else by the exchange's timestamp. Pure.
class overlap_filter {
public:
  /// False: the update is not to be published. It may be cut down to what is new, or become a snapshot.
  [[nodiscard]] bool admit(const topic_name& name, market_update& update);

  /// From now on updates come from another connection, which began before this moment.
  void switch_feed();

  /// The published book is wrong: the next one that is as new replaces it.
  void note_gap(const topic_name& name);

  void forget_if(const std::function<bool(const topic_name&)>& is_gone);

private:
  /// How far a topic has been published.
  struct position {
    std::uint64_t sequence = 0;
    std::size_t frame_hash = 0; // of a channel that is passed on
    bool is_overlapping = false;
    bool has_gap = false;
    std::optional<order_book> book{}; // of the new connection, until that has caught up
  };

  static bool catch_up(position& at, topic_kind kind, market_update& update);
  static bool catch_up_book(position& at, market_update& update);

  std::map<topic_name, position> positions_;
};

} // namespace cafnode::gateway
