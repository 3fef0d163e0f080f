#include "control/dashboard/tree_outline.hpp"

#include <algorithm>
#include <cctype>
#include <cstdint>
#include <string_view>
#include <utility>

namespace cafnode::control {

namespace {

enum class outline_rank : std::uint8_t { healthy, restarted, troubled, kept };

/// A row with all that is below it.
struct outline_branch {
  outline_branch* parent = nullptr;
  std::size_t depth = 0;
  std::pair<outline_rank, base::time_point> priority{};
  bool passes_filters = false;
  bool has_trouble = false;
  bool is_shown = false;
  std::size_t shown_children = 0;
  std::size_t folded_children = 0;
  std::size_t folded_troubled = 0;
};

bool is_in_trouble(const tree_row& row) {
  // A child that had nothing to run, or has finished its work, is stopped by design.
  const bool is_idle = row.state == supervision::child_state::stopped && row.reason == process::reason_code::normal;
  return (row.state != supervision::child_state::running && !is_idle) || row.gave_up || row.exhausted ||
         row.circuit != supervision::circuit_state::closed || row.zombies > 0 || !row.fault.empty();
}

bool path_contains(std::string_view path, std::string_view text) {
  const auto lower = [](unsigned char letter) { return std::tolower(letter); };
  const auto is_same = [lower](char left, char right) { return lower(left) == lower(right); };
  return text.empty() || std::search(path.begin(), path.end(), text.begin(), text.end(), is_same) != path.end();
}

outline_branch rank_row(const tree_row& row, const outline_request& request) {
  outline_branch branch;
  branch.has_trouble = is_in_trouble(row);
  if (branch.has_trouble)
    branch.priority.first = outline_rank::troubled;
  else if (row.restarts_total > 0 || row.restarts_in_window > 0)
    branch.priority = {outline_rank::restarted, row.since.steady};
  branch.passes_filters = path_contains(row.path, request.match) &&
                          (!request.only_troubled || branch.priority.first != outline_rank::healthy);
  if (row.path == request.keep)
    branch.priority.first = outline_rank::kept;
  return branch;
}

std::vector<outline_branch> rank_branches(const std::vector<tree_row>& rows, const outline_request& request) {
  std::vector<outline_branch> branches(rows.size());
  std::vector<std::size_t> ancestors;
  for (std::size_t index = 0; index < rows.size(); ++index) {
    while (!ancestors.empty() && rows[ancestors.back()].path != rows[index].supervisor)
      ancestors.pop_back();
    branches[index] = rank_row(rows[index], request);
    branches[index].parent = ancestors.empty() ? nullptr : &branches[ancestors.back()];
    branches[index].depth = ancestors.size();
    ancestors.push_back(index);
  }
  for (auto index = branches.size(); index-- > 0;) {
    const auto& branch = branches[index];
    if (branch.parent == nullptr || !branch.passes_filters)
      continue;
    branch.parent->priority = std::max(branch.parent->priority, branch.priority);
    branch.parent->has_trouble = branch.parent->has_trouble || branch.has_trouble;
    branch.parent->passes_filters = true;
  }
  return branches;
}

void choose_branches(std::vector<outline_branch>& branches, const outline_request& request) {
  std::vector<outline_branch*> queue;
  for (auto& branch : branches)
    if (branch.passes_filters)
      queue.push_back(&branch);
  // A supervisor ranks at least as high as its children and is less deep, so it is decided before them.
  std::ranges::stable_sort(queue, [](const outline_branch* left, const outline_branch* right) {
    return left->priority == right->priority ? left->depth < right->depth : left->priority > right->priority;
  });
  std::size_t shown = 0;
  for (auto* branch : queue) {
    auto* parent = branch->parent;
    branch->is_shown = shown < request.rows_max &&
                       (parent == nullptr || (parent->is_shown && parent->shown_children < request.siblings_max));
    shown += branch->is_shown ? 1U : 0U;
    if (parent == nullptr)
      continue;
    ++(branch->is_shown ? parent->shown_children : parent->folded_children);
    parent->folded_troubled += !branch->is_shown && branch->has_trouble ? 1U : 0U;
  }
}

} // namespace

tree_outline outline_tree(const std::vector<tree_row>& rows, const outline_request& request) {
  auto branches = rank_branches(rows, request);
  choose_branches(branches, request);
  tree_outline outline;
  outline.troubled = static_cast<std::size_t>(std::ranges::count_if(rows, is_in_trouble));
  for (std::size_t index = 0; index < rows.size(); ++index) {
    const auto& branch = branches[index];
    if (!branch.is_shown)
      continue;
    outline.rows.push_back(rows[index]);
    if (branch.folded_children > 0)
      outline.folds.push_back({rows[index].path, branch.folded_children, branch.folded_troubled});
  }
  return outline;
}

} // namespace cafnode::control
