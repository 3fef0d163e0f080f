#pragma once

#include "runtime/observe/event.hpp"

#include <deque>
#include <string>
#include <string_view>
#include <utility>

namespace cafnode::egress {

struct queued_event {
  observe::event event;
  bool is_alert = false;
};

/// Events that wait to be published outside the board's lock. The oldest make room.
class event_queue {
public:
  static constexpr std::size_t events_max = 4'096;

  /// `name` is a proxy's id or a group's name. The time is set when the event is published.
  void add(std::string_view kind, std::string_view name, std::string cause, observe::field_list fields,
           bool is_alert = false) {
    observe::event made;
    made.kind = kind;
    made.subject = "egress/" + std::string{name};
    made.cause = std::move(cause);
    made.fields = std::move(fields);
    events_.push_back({std::move(made), is_alert});
    if (events_.size() > events_max)
      events_.pop_front();
  }

  [[nodiscard]] std::deque<queued_event> take() { return std::exchange(events_, {}); }

private:
  std::deque<queued_event> events_;
};

} // namespace cafnode::egress
