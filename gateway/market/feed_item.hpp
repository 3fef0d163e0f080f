#pragma once

#include "actors/venues/event.hpp"
#include "gateway/market/topic.hpp"

#include <vector>

namespace cafnode::gateway {

/// What a connection has heard of one topic.
struct feed_item {
  enum class kind : std::uint8_t {
    update,
    gap,    // a book is wrong until its next snapshot
    clock,  // the first answer that tells the exchange's time, in `update.at_ms`
    missing // the exchange has no such channel; `name.name` is the channel
  };

  kind what = kind::update;
  topic_name name{};
  market_update update{};
  std::string why{}; // it is missing, if the exchange has it
};

/// Adds what `happened` says of topics, if anything. `items` has those of one frame only: its trades become one item.
void add_feed_items(std::vector<feed_item>& items, const venues::event& happened, std::string_view frame,
                    base::moment now);

} // namespace cafnode::gateway
