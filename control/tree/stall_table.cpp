#include "control/tree/stall_table.hpp"

#include <fmt/format.h>

#include <utility>

namespace cafnode::control {

namespace {

bool ends_a_stall(supervision::transition what) {
  using enum supervision::transition;
  return what == child_ended || what == child_stopped || what == child_start_failed || what == child_fenced;
}

} // namespace

void stall_table::take(const supervision::event& happened) {
  const bool has_stalled = happened.what == supervision::transition::child_stalled;
  if (!has_stalled && !ends_a_stall(happened.what))
    return;
  const auto path = happened.supervisor + "/" + happened.child;
  const std::lock_guard lock{mutex_};
  if (has_stalled) {
    children_[path] = happened.incarnation;
    return;
  }
  // A supervisor that was given up says nothing more about its children.
  std::erase_if(children_, [&, below = path + "/"](const auto& child) {
    return (child.first == path && child.second == happened.incarnation) || child.first.starts_with(below);
  });
}

void stall_table::set_unsupervised(std::vector<std::string> roots, std::vector<std::string> threads) {
  const std::lock_guard lock{mutex_};
  roots_ = std::move(roots);
  threads_ = std::move(threads);
}

std::vector<std::string> stall_table::sentences() const {
  const std::lock_guard lock{mutex_};
  auto all = threads_;
  all.insert(all.end(), roots_.begin(), roots_.end());
  auto child = children_.begin();
  for (std::size_t named = 0; named < named_max && child != children_.end(); ++named, ++child)
    all.push_back(child->first + " stands still, and is being replaced");
  if (children_.size() > named_max)
    all.push_back(fmt::format("{} more actors stand still", children_.size() - named_max));
  return all;
}

std::size_t stall_table::stalled_children() const {
  const std::lock_guard lock{mutex_};
  return children_.size();
}

bool stall_table::has_stuck_thread() const {
  const std::lock_guard lock{mutex_};
  return !threads_.empty();
}

} // namespace cafnode::control
