#include "actors/pool/state/claim_editor.hpp"

namespace cafnode::pool {

namespace {

constexpr int evictions_at_once = 4;

std::string claim_key(const std::string& pool, const std::string& id) {
  return pool + "/" + id;
}

/// "big" of "big::2"; empty: the id is not that of a part.
std::string whole_of(const std::string& id) {
  const auto sign = id.rfind(own_id_sign);
  return sign != std::string::npos && id.find_first_not_of("0123456789", sign + own_id_sign.size()) == std::string::npos
             ? id.substr(0, sign)
             : std::string{};
}

} // namespace

bool claim_editor::claim(const std::string& pool, const std::string& id, claim_row as) {
  // A request that was under way while the parts of its order were forgotten.
  const auto* whole = !whole_of(id).empty() ? tables_.claim_of(pool, whole_of(id)) : nullptr;
  if (whole != nullptr && whole->parts.empty())
    return false;
  if (!tables_.claims.try_emplace(claim_key(pool, id), std::move(as)).second)
    return false;
  auto& ages = tables_.claim_order;
  const auto added = claim_key(pool, id);
  ages.add(added);
  for (int looks = 0; looks < evictions_at_once; ++looks)
    if (auto key = ages.take_overdue_of_user(added); key && !forget(*key, &claim_editor::evict_of_user))
      ages.put_back_of_user(std::move(*key));
  for (int looks = 0; looks < evictions_at_once; ++looks)
    if (auto key = ages.of_cluster().take_overdue(); key && !forget(*key, &claim_editor::evict_of_cluster))
      ages.of_cluster().put_back(std::move(*key));
  return true;
}

bool claim_editor::forget(const std::string& key, eviction evict) {
  const auto slash = key.find('/');
  if (!(this->*evict)(key.substr(0, slash), key.substr(slash + 1)))
    return false;
  tables_.claims.erase(key);
  return true;
}

bool claim_editor::evict_of_user(const std::string& pool, const std::string& id) {
  if (is_unsettled_(pool, id) || has_unsettled_part(pool, id))
    return false;
  forget_parts(pool, id);
  return true;
}

bool claim_editor::evict_of_cluster(const std::string& pool, const std::string& id) {
  const auto whole = whole_of(id);
  if (is_unsettled_(pool, id) || has_unsettled_part(pool, whole))
    return false;
  tables_.claims.erase(claim_key(pool, id)); // it is out of its queue already
  forget_parts(pool, whole);
  return true;
}

bool claim_editor::has_unsettled_part(const std::string& pool, const std::string& whole) const {
  const auto* row = tables_.claim_of(pool, whole);
  for (std::size_t part = 0; row != nullptr && part < row->parts.size(); ++part)
    if (is_unsettled_(pool, part_id(whole, part)))
      return true;
  return false;
}

void claim_editor::forget_parts(const std::string& pool, const std::string& whole) {
  auto* row = row_of(tables_.claims, claim_key(pool, whole));
  if (row == nullptr || row->parts.empty())
    return;
  for (std::size_t part = 0; part < row->parts.size(); ++part)
    if (const auto key = claim_key(pool, part_id(whole, part)); tables_.claims.erase(key) != 0)
      tables_.claim_order.of_cluster().erase(key);
  *row = claim_row{row->parts.front().connection};
}

} // namespace cafnode::pool
