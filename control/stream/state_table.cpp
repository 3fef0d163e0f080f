#include "control/stream/state_table.hpp"

#include "control/generated/dashboard.hpp"

namespace cafnode::control {

namespace {

class table_feed final : public feed {
public:
  table_feed(std::shared_ptr<const state_table> table, std::string id) : table_{std::move(table)}, id_{std::move(id)} {}

  std::optional<std::string> next() override {
    if (seen_ == table_->version())
      return std::nullopt;
    return table_->message_since(std::exchange(seen_, table_->version()), id_);
  }

private:
  std::shared_ptr<const state_table> table_;
  std::string id_;
  std::uint64_t seen_ = 0;
};

} // namespace

void state_table::replace(rows wanted) {
  const auto next = version_ + 1;
  bool has_changed = version_ == 0;
  for (auto at = rows_.begin(); at != rows_.end();) {
    if (wanted.contains(at->first)) {
      ++at;
      continue;
    }
    removals_.emplace_back(next, at->first);
    at = rows_.erase(at);
    has_changed = true;
  }
  for (auto& [key, json] : wanted)
    if (auto& kept = rows_[key]; kept.json != json) {
      kept = {std::move(json), next};
      has_changed = true;
    }
  for (; removals_.size() > removals_max; removals_.pop_front())
    deltas_from_ = removals_.front().first;
  if (has_changed)
    version_ = next;
}

std::string state_table::message_since(std::uint64_t seen, std::string_view id) const {
  const bool is_snapshot = seen < deltas_from_;
  api::map<api::any> changed;
  for (const auto& [key, each] : rows_)
    if (is_snapshot || each.version > seen)
      changed.add(key, api::verbatim{each.json});
  api::list<api::text> removed;
  for (const auto& [version, key] : removals_)
    if (!is_snapshot && version > seen && !rows_.contains(key))
      removed.add(key);
  return api::to_json(api::stream_rows{.type = is_snapshot ? "snapshot" : "delta",
                                       .id = id,
                                       .rows = changed,
                                       .removed = api::only_if(!is_snapshot, std::move(removed))});
}

std::unique_ptr<feed> follow_table(std::shared_ptr<const state_table> table, std::string id) {
  return std::make_unique<table_feed>(std::move(table), std::move(id));
}

} // namespace cafnode::control
