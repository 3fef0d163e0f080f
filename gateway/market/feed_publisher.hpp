#pragma once

#include "gateway/market/feed_item.hpp"
#include "gateway/market/feed_watch.hpp"
#include "gateway/market/overlap_filter.hpp"
#include "gateway/market/source_spec.hpp"
#include "gateway/market/topic_table.hpp"

#include <map>
#include <optional>
#include <set>

namespace cafnode::gateway {

/// Says which channels a table of topics needs, and publishes there what comes of them. Pure.
class feed_publisher {
public:
  /// `topics` outlives it.
  explicit feed_publisher(topic_table& topics) : topics_{topics}, watch_{topics} {}

  /// Whether the connection's channels differ from what the topics need.
  [[nodiscard]] bool has_changes() const noexcept { return subscribed_ != topics_.version(); }

  /// All channels that the connection is to have from now on; none: no change is due.
  [[nodiscard]] std::optional<std::vector<std::string>> take_changes(const source_spec& spec, base::moment now);

  /// Those that `take_changes` gave last.
  [[nodiscard]] std::vector<std::string> channels() const;

  /// Gives the topic that got an update, or null.
  const topic* publish(feed_item&& item, base::time_point now);

  /// From now on items come from a successor with the same channels.
  void switch_feed();

  /// Has the topics that no longer hold subscribed anew; see feed_watch::look. True: another connection is needed.
  [[nodiscard]] bool repair(base::time_point now, bool may_check);

  /// The connection is gone; the next one begins with nothing.
  void reset();

private:
  topic_table& topics_;
  overlap_filter overlap_;
  feed_watch watch_;
  std::map<std::string, topic_name> channels_;
  std::optional<std::uint64_t> subscribed_; // the version of the topics
  std::set<topic_name> renewed_;            // are left out once, so that they are subscribed anew
  base::time_point subscribe_from_{};
};

} // namespace cafnode::gateway
