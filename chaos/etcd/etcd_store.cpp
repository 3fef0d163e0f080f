#include "chaos/etcd/etcd_store.hpp"

#include <algorithm>

namespace cafnode::chaos {

namespace {

namespace etcd = consensus::etcd;
using kind = etcd::operation::kind;

bool covers(const std::string& key, const std::string& end, const std::string& other) {
  return end.empty() ? other == key : other >= key && other < end;
}

bool has_put(const std::vector<etcd::operation>& all) {
  return std::ranges::count(all, kind::put, &etcd::operation::does) != 0;
}

/// Empty: etcd takes it.
std::string why_invalid(const std::vector<etcd::operation>& all) {
  if (all.size() > etcd::transaction::operations_max)
    return "etcdserver: too many operations in txn request";
  for (const auto& one : all)
    for (const auto& other : all)
      if (one.does == kind::put && other.does != kind::get && &one != &other && covers(other.key, other.end, one.key))
        return "etcdserver: duplicate key given in txn request";
  return {};
}

etcd::outcome refusal(etcd::failure::kind is, std::string text) {
  return base::failure{etcd::failure{is, std::move(text)}};
}

} // namespace

bool etcd_store::holds(const etcd::condition& one) const {
  const auto found = keys_.find(one.key);
  if (found == keys_.end())
    return !one.value && one.revision == 0;
  return one.value ? found->second.value == *one.value : found->second.revision == one.revision;
}

etcd::outcome etcd_store::apply(const etcd::transaction& wanted) {
  using enum etcd::failure::kind;
  if (auto why = why_invalid(wanted.on_success) + why_invalid(wanted.on_failure); !why.empty())
    return refusal(unreachable, std::move(why));
  if (is_full && (has_put(wanted.on_success) || has_put(wanted.on_failure)))
    return refusal(full, "etcdserver: mvcc: database space exceeded");
  etcd::reply made{0, std::ranges::all_of(wanted.conditions, [this](const auto& each) { return holds(each); })};
  const auto& operations = made.has_succeeded ? wanted.on_success : wanted.on_failure;
  for (const auto& each : operations) {
    if (each.revision > revision_)
      return refusal(unreachable, "etcdserver: mvcc: required revision is a future revision");
    if (each.revision != 0 && each.revision < compacted_)
      return refusal(compacted, "etcdserver: mvcc: required revision has been compacted");
  }
  const auto changes_before = history_.size();
  for (const auto& each : operations)
    if (each.does == kind::get)
      std::ranges::move(read(each), std::back_inserter(made.values));
    else
      write(each, revision_ + 1);
  made.revision = revision_ += history_.size() != changes_before ? 1 : 0;
  return made;
}

std::vector<etcd::key_value> etcd_store::read(const etcd::operation& get) const {
  std::map<std::string, key_value> then{keys_.lower_bound(get.key),
                                        keys_.lower_bound(get.end.empty() ? get.key + '\0' : get.end)};
  for (auto each = history_.rbegin(); get.revision != 0 && each != history_.rend() && each->now.revision > get.revision;
       ++each)
    if (const auto& before = each->before; !before)
      then.erase(each->now.key);
    else if (covers(get.key, get.end, before->key))
      then[before->key] = *before;
  std::vector<key_value> found;
  for (auto& [key, each] : then)
    if (get.limit == 0 || std::ssize(found) < get.limit)
      found.push_back(std::move(each));
  return found;
}

void etcd_store::write(const etcd::operation& one, revision_number at) {
  if (one.does == kind::put) {
    const auto found = keys_.find(one.key);
    history_.push_back({{one.key, one.value, at}, found != keys_.end() ? std::optional{found->second} : std::nullopt});
    keys_[one.key] = history_.back().now;
    return;
  }
  for (auto each = keys_.lower_bound(one.key); each != keys_.end() && covers(one.key, one.end, each->first);
       each = keys_.erase(each))
    history_.push_back({{each->first, {}, at, true}, each->second});
}

std::vector<etcd::key_value> etcd_store::events(const std::string& key, const std::string& end,
                                                revision_number from) const {
  std::vector<key_value> found;
  const auto first = std::ranges::lower_bound(history_, from, {}, [](const change& each) { return each.now.revision; });
  for (auto each = first; each != history_.end(); ++each)
    if (covers(key, end, each->now.key))
      found.push_back(each->now);
  return found;
}

void etcd_store::compact() {
  compacted_ = revision_;
  while (!history_.empty() && history_.front().now.revision < compacted_)
    history_.pop_front();
}

} // namespace cafnode::chaos
