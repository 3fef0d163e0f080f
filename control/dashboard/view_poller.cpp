#include "control/dashboard/view_poller.hpp"

#include <algorithm>
#include <utility>

namespace cafnode::control {

namespace {

constexpr base::duration poll_budget_max = std::chrono::milliseconds{5};
constexpr int poll_share_divisor = 5;

} // namespace

view_poller::view_poller(std::shared_ptr<const base::clock_source> clock, read_function read,
                         std::function<void()> on_change)
    : clock_{std::move(clock)}, read_{std::move(read)}, on_change_{std::move(on_change)} {}

base::result<std::shared_ptr<const watched_view>, api_fault> view_poller::watch(const view_request& wanted,
                                                                                bool is_essential) {
  std::erase_if(entries_, [](const auto& each) { return each.second.expired(); });
  if (const auto found = entries_.find(wanted); found != entries_.end()) {
    const auto shared = found->second.lock();
    return std::shared_ptr<const watched_view>{shared, &shared->view};
  }
  if (entries_.size() >= views_max && !is_essential)
    return base::failure{api_fault{503, "too_many_views", "this node follows too many different views",
                                   "close a page, or open it at another node"}};
  auto opened = watched_view::open(wanted);
  if (!opened)
    return base::failure{opened.fault()};
  const auto made = std::make_shared<entry>(entry{std::move(opened).value(), clock_->now().steady});
  entries_.emplace(wanted, made);
  return std::shared_ptr<const watched_view>{made, &made->view};
}

void view_poller::poll() {
  const auto now = clock_->now().steady;
  budget_ = std::min(poll_budget_max, budget_ + (now - std::exchange(budget_at_, now)) / poll_share_divisor);
  while (budget_ > base::duration::zero()) {
    const auto next = most_overdue(now);
    if (!next)
      return;
    start(next);
  }
}

std::shared_ptr<view_poller::entry> view_poller::most_overdue(base::time_point now) const {
  std::shared_ptr<entry> best;
  for (const auto& [wanted, weak] : entries_) {
    auto each = weak.lock();
    if (!each || each->is_reading || each->due > now || (best && best->due <= each->due))
      continue;
    if (const auto busy = reading_.find(wanted.node); busy == reading_.end() || busy->second < reads_per_node_max)
      best = std::move(each);
  }
  return best;
}

void view_poller::start(const std::shared_ptr<entry>& watched) {
  const auto began = clock_->now().steady;
  const auto& node = watched->view.node();
  watched->is_reading = true;
  watched->due = began + interval;
  ++reading_[node];
  read_(node, watched->view.next_request(),
        [self = weak_from_this(), weak = std::weak_ptr{watched}, node](const net::http_response& response) {
          if (const auto alive = self.lock())
            alive->finish(weak, node, response);
        });
  budget_ -= clock_->now().steady - began;
}

void view_poller::finish(const std::weak_ptr<entry>& watched, const std::string& node,
                         const net::http_response& response) {
  if (--reading_[node] == 0)
    reading_.erase(node);
  const auto still = watched.lock();
  if (!still)
    return;
  const auto began = clock_->now();
  still->is_reading = false;
  still->view.absorb(response, began.wall);
  budget_ -= clock_->now().steady - began.steady;
  on_change_();
}

} // namespace cafnode::control
