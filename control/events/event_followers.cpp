#include "control/events/event_followers.hpp"

#include "runtime/base/invariant.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace cafnode::control {

namespace {

constexpr std::size_t queue_max = 4'096; // events that wait for one follower
constexpr std::size_t batch_max = 256;   // written before others get their turn on the control thread
constexpr std::size_t kept_max = 100'000;

bool matches(const observe::event& happened, std::string_view kinds) {
  for (auto rest = kinds; !rest.empty();) {
    const auto kind = rest.substr(0, rest.find(','));
    if (kind == happened.kind)
      return true;
    rest.remove_prefix(std::min(kind.size() + 1, rest.size()));
  }
  return kinds.empty();
}

std::string lost_line(std::uint64_t count) {
  return count == 0 ? std::string{} : fmt::format("{{\"lost\":{}}}\n", count);
}

/// The events after number `seen`, a batch of JSON lines at a time.
class event_lines final : public feed {
public:
  event_lines(std::shared_ptr<observe::event_subscription> queue, std::string kinds, std::uint64_t seen)
      : queue_{std::move(queue)}, kinds_{std::move(kinds)}, seen_{seen} {}

  std::optional<std::string> next() override {
    const auto batch = queue_->take(batch_max);
    if (batch.empty())
      return std::nullopt;
    std::string lines; // may stay empty; the hub then asks again in its next turn
    for (const auto& happened : batch)
      if (happened->seq > seen_ && matches(*happened, kinds_))
        lines += observe::to_json(*happened) + "\n";
    const auto lost = queue_->lost();
    return lines + lost_line(lost - std::exchange(lost_, lost));
  }

private:
  std::shared_ptr<observe::event_subscription> queue_;
  std::string kinds_;
  std::uint64_t seen_;
  std::uint64_t lost_ = 0; // reported already
};

} // namespace

matching_events events_matching(const observe::event_log& log, const event_filter& filter) {
  matching_events found{log.since(filter.since, kept_max), 0};
  auto& events = found.page.events;
  std::erase_if(events, [&filter](const observe::event_ptr& each) { return !matches(*each, filter.kind); });
  if (events.size() > filter.limit) {
    found.left_out = events.size() - filter.limit;
    const auto surplus = static_cast<std::ptrdiff_t>(found.left_out);
    const bool from_front = filter.kept == event_filter::end::newest;
    events.erase(from_front ? events.begin() : events.end() - surplus,
                 from_front ? events.begin() + surplus : events.end());
  }
  return found;
}

struct event_followers::follower final : outlet {
  [[nodiscard]] bool is_open() const override { return is_there; }

  /// The stream has a bound of its own, at which it drops its reader.
  [[nodiscard]] bool has_room() const override { return true; }

  void send(std::string lines) override { is_there = is_there && (lines.empty() || stream->write(lines)); }

  std::shared_ptr<net::http_stream> stream;
  subscription_hub::client_id id = 0;
  bool is_there = true;
};

event_followers::event_followers(std::shared_ptr<observe::event_log> log, post_function post)
    : event_followers{std::move(log), post ? std::make_shared<subscription_hub>(std::move(post)) : nullptr} {}

event_followers::event_followers(std::shared_ptr<observe::event_log> log, std::shared_ptr<subscription_hub> hub)
    : log_{std::move(log)}, hub_{std::move(hub)} {
  CAFNODE_INVARIANT(log_ != nullptr && hub_ != nullptr, "followers of events need a log and a thread");
}

bool event_followers::add(const std::shared_ptr<net::http_reply>& reply, event_filter filter) {
  forget_those_gone();
  // Subscribed before the past is read, so that nothing falls between the two; what comes twice is told by its number.
  auto subscription = log_->subscribe(queue_max, hub_->waker());
  if (!subscription)
    return false;
  const auto joined = std::make_shared<follower>();
  joined->stream = reply->stream(200, "application/x-ndjson");
  filter.kept = event_filter::end::newest;
  filter.limit = std::min(filter.since == 0 ? filter.limit : past_max, past_max);
  const matching_events past = events_matching(*log_, filter);
  joined->send(lost_line(filter.since == 0 ? 0 : past.left_out));
  for (const auto& happened : past.page.events)
    joined->send(observe::to_json(*happened) + "\n");
  joined->id = hub_->add(joined);
  hub_->subscribe(joined->id, "events",
                  std::make_unique<event_lines>(std::move(subscription), filter.kind, past.page.last_seq));
  followers_.push_back(joined);
  return true;
}

void event_followers::forget_those_gone() {
  std::erase_if(followers_, [this](const auto& each) {
    each->send("\n"); // means nothing to a reader of JSON lines, and tells whether there still is one
    if (!each->is_there)
      hub_->remove(each->id);
    return !each->is_there;
  });
}

} // namespace cafnode::control
