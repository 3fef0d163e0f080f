#include "chaos/script/watch.hpp"

#include "chaos/script/layout.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::chaos {

namespace {

std::string span_text(std::int64_t us) {
  return us < 10'000      ? fmt::format("{:.1f} ms", static_cast<double>(us) / 1e3)
         : us < 1'000'000 ? fmt::format("{} ms", us / 1000)
                          : fmt::format("{:.2f} s", static_cast<double>(us) / 1e6);
}

} // namespace

std::int64_t watch::span_us() const noexcept {
  return std::chrono::microseconds{wanted_->span}.count();
}

void watch::decide(bool good, std::int64_t at_us, std::string found) {
  result_ = good ? finding::passed : finding::failed;
  at_us_ = std::max(at_us, from_us_);
  found_ = std::move(found);
}

void watch::take(const told_event& happened, const scene& now) {
  if (is_decided() || happened.at_us < since_us_)
    return;
  if (wanted_->what.subject == looks_at::node && !is_of_role(wanted_->what) && happened.what.kind == "node_changed")
    was_otherwise_ = was_otherwise_ || means_view(wanted_->what, happened.node + ">" + happened.what.subject);
  if (wanted_->what.subject == looks_at::event)
    count(happened);
  else
    weigh(now.holds(wanted_->what), happened.at_us, now);
}

void watch::look(const scene& now, std::int64_t at_us) {
  if (!is_decided() && wanted_->what.subject != looks_at::event)
    weigh(now.holds(wanted_->what), at_us, now);
}

void watch::count(const told_event& happened) {
  const auto& what = wanted_->what;
  if (!is_meant(what, happened.what))
    return;
  if (what.name == "reconciled" && happened.at_us < from_us_)
    return; // the runner's own doing: it finds a connection's socket by making it reconcile
  ++times_;
  const auto came =
      fmt::format("{}: {} {}", span_text(std::max<std::int64_t>(0, happened.at_us - from_us_)), happened.what.subject,
                  what.name == "takeover" ? takeover_text(happened.what) : happened.what.cause);
  if (wanted_->when == bound::never_within || (wanted_->when == bound::throughout && times_ > *what.at_most))
    decide(false, happened.at_us, fmt::format("it came after {}", came));
  else if (wanted_->when == bound::within && times_ >= *what.at_least)
    decide(true, happened.at_us, fmt::format("after {}", came));
}

void watch::weigh(bool holds, std::int64_t at_us, const scene& now) {
  const auto after = span_text(std::max<std::int64_t>(0, at_us - from_us_));
  if (wanted_->when == bound::never_within && holds)
    decide(false, at_us, fmt::format("it was so after {}", after));
  else if (wanted_->when == bound::throughout && !holds)
    decide(false, at_us, fmt::format("after {}: {}", after, now.found(wanted_->what)));
  else if (wanted_->when == bound::within && holds && was_otherwise_)
    decide(true, at_us, fmt::format("after {}", after));
  was_otherwise_ = was_otherwise_ || !holds;
}

/// The time is over.
void watch::end(const scene& now) {
  const auto& what = wanted_->what;
  const bool is_event = what.subject == looks_at::event;
  if (!is_event && wanted_->when != bound::within) // a short time may have had neither a look nor an event
    weigh(now.holds(what), due_us(), now);
  if (is_decided())
    return;
  if (!had_subject_) {
    decide(false, due_us(), no_subject_text(what));
    result_ = finding::broken;
  } else if (wanted_->when != bound::within)
    decide(true, due_us(), is_event && times_ > 0 ? fmt::format("it came {} times", times_) : "");
  else if (is_event)
    decide(false, due_us(), times_ == 0 ? "it never came" : fmt::format("it came {} times only", times_));
  else
    decide(now.holds(what), due_us(), now.holds(what) ? "it was so all the time" : now.found(what));
}

void watch::pass(const scene& now, std::int64_t until_us) {
  had_subject_ = had_subject_ || now.has_subject(wanted_->what);
  if (!is_decided() && until_us >= due_us())
    end(now);
}

void watch::tell(recorded_check& check, std::int64_t began_us) const {
  check.result = result_;
  check.found = found_;
  check.from_us = from_us_ - began_us;
  check.at_us = is_decided() ? at_us_ - began_us : 0;
  if (wanted_->when == bound::within)
    check.most_us = span_us();
}

} // namespace cafnode::chaos
