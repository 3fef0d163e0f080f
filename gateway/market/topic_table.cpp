#include "gateway/market/topic_table.hpp"

#include <algorithm>

namespace cafnode::gateway {

std::shared_ptr<topic> topic_table::want(const topic_name& name, base::time_point now, bool is_essential) {
  auto found = rows_.find(name);
  if (found == rows_.end()) {
    if (rows_.size() >= topics_max) {
      const auto oldest = std::ranges::min_element(rows_, {}, [](const auto& each) {
        return std::pair{each.second.kept->has_readers(), each.second.wanted_at};
      });
      if (!oldest->second.kept->has_readers())
        rows_.erase(oldest);
      else if (!is_essential)
        return nullptr;
    }
    found = rows_.emplace(name, row{std::make_shared<topic>(exchange_, name), now}).first;
    ++version_;
  }
  found->second.wanted_at = now;
  return found->second.kept;
}

topic* topic_table::find(const topic_name& name) const {
  const auto found = rows_.find(name);
  return found == rows_.end() ? nullptr : found->second.kept.get();
}

void topic_table::for_each(const std::function<void(topic&)>& visit) const {
  for (const auto& [name, each] : rows_)
    visit(*each.kept);
}

void topic_table::tend(base::moment now) {
  for (auto& [name, each] : rows_) {
    if (each.kept->has_readers())
      each.wanted_at = now.steady;
    if (const auto since = each.kept->stale_since();
        name.kind == topic_kind::book && since && now.steady - *since >= stale_book_max)
      each.kept->clear_book(base::to_unix_ms(now.wall));
  }
  version_ += std::erase_if(rows_, [&now](const auto& each) { return now.steady - each.second.wanted_at > linger; });
}

void topic_table::set_stale(std::string_view why, base::time_point now) const {
  for (const auto& [name, each] : rows_)
    if (!each.kept->is_unknown())
      each.kept->set_stale(why, now);
}

} // namespace cafnode::gateway
