#include "chaos/script/fault_book.hpp"

#include "chaos/plan/catalogue.hpp"

#include <algorithm>
#include <limits>

namespace cafnode::chaos {

std::int64_t fault_book::add(const std::string& step, const fault_order& order, const begun_fault& begun,
                             std::int64_t began_us) {
  const auto* kind = find_fault_kind(order.type);
  const auto lasts_us = std::chrono::microseconds{order.lasts}.count();
  const bool is_open = begun.id != 0;
  const bool has_end = !is_open || lasts_us > 0 || (kind != nullptr && kind->course == course_of::back);
  const auto until_us = begun.at_us + (is_open ? lasts_us : 0);
  recorded_fault noted;
  noted.step = step;
  noted.what = order;
  noted.hits = begun.hits;
  noted.from_us = begun.at_us - began_us;
  noted.to_us = is_open ? -1 : noted.from_us;
  if (is_open)
    open_.push_back(
        {begun.id, record_->faults.size(), has_end ? until_us : std::numeric_limits<std::int64_t>::max(), began_us});
  record_->faults.push_back(std::move(noted));
  return has_end ? until_us : begun.at_us;
}

void fault_book::add_trouble(const std::string& step, const fault_order& order, std::string why, std::int64_t at_us) {
  recorded_fault noted;
  noted.step = step;
  noted.what = order;
  noted.from_us = noted.to_us = at_us;
  noted.trouble = std::move(why);
  record_->faults.push_back(std::move(noted));
}

void fault_book::await_restart() {
  const auto place = record_->faults.size() - 1;
  down_[place] = record_->faults[place].hits;
  record_->faults[place].to_us = -1;
}

void fault_book::node_is_up(const std::string& node, std::int64_t at_us) {
  for (auto& [place, nodes] : down_)
    if (auto& noted = record_->faults[place]; at_us > noted.from_us && std::erase(nodes, node) != 0 && nodes.empty())
      noted.to_us = at_us;
}

void fault_book::pass(std::int64_t now_us) {
  std::erase_if(open_, [&](const open_fault& one) {
    if (one.until_us > now_us)
      return false;
    if (!down_.contains(one.place))
      record_->faults[one.place].to_us = one.until_us - one.began_us;
    return true;
  });
}

std::vector<std::uint64_t> fault_book::under_way() const {
  std::vector<std::uint64_t> ids;
  for (auto one = open_.rbegin(); one != open_.rend(); ++one)
    ids.push_back(one->id);
  return ids;
}

void fault_book::heal(std::uint64_t id, std::int64_t now_us, const std::string& trouble) {
  const auto found = std::ranges::find(open_, id, &open_fault::id);
  if (found == open_.end())
    return;
  auto& noted = record_->faults[found->place];
  if (!down_.contains(found->place))
    noted.to_us = now_us - found->began_us;
  noted.trouble = trouble;
  open_.erase(found);
}

} // namespace cafnode::chaos
