#include "apps/ctl/order_commands.hpp"
#include "apps/ctl/order_views.hpp"
#include "apps/ctl/output.hpp"
#include "apps/ctl/show.hpp"
#include "control/generated/received.hpp"
#include "runtime/base/standard_output.hpp"
#include "runtime/terminal/screen.hpp"

#include <fmt/format.h>

#include <charconv>
#include <optional>
#include <string>
#include <utility>

namespace cafnode::ctl {

namespace {

std::int64_t number_of(const std::string& text) {
  std::int64_t number = 0;
  std::from_chars(text.data(), text.data() + text.size(), number);
  return number;
}

/// Reads fills by their numbers, so that each is shown once, whatever happens to the node meanwhile.
class fill_reader {
public:
  fill_reader(const options& chosen, const fill_filter& filter)
      : chosen_{chosen},
        node_{chosen.where, chosen.timeout},
        count_{filter.count},
        own_{filter.own ? "own&" : ""},
        after_{filter.after} {}

  /// Shows those behind the last one that was shown.
  std::optional<ctl_fault> read() {
    while (true) {
      const response<api::fill_page> page =
          node_.get("/api/v1/fills?" + own_ + (after_.empty() ? fmt::format("limit={}", count_) : "after=" + after_));
      if (!page)
        return page.fault();
      take(page.value());
      if (!is_given(page.body().next()))
        return std::nullopt;
    }
  }

private:
  void take(received<api::fill_page> page) {
    if (page.missed().get() && page.last().get() < number_of(after_))
      base::write_error(
          fmt::format("cafctl: there is no fill with number {}: the latest has number {}\n", after_, page.last()));
    else if (page.missed().get() && page.first().get() <= number_of(after_))
      base::write_error(fmt::format("cafctl: some fills after number {} are missing at this node\n", after_));
    else if (page.missed().get())
      base::write_error(fmt::format("cafctl: some fills after number {} are no longer kept: the node has {} to {}\n",
                                    after_, page.first(), page.last()));
    if (page.own_last().get() != 0 && !std::exchange(has_told_of_own_, true))
      base::write_error("cafctl: these are the fills of pools; --own shows those of this node's own connections\n");
    std::string lines;
    for (const auto each : page.fills()) {
      lines += chosen_.as_json ? json_line(each.json()) : fill_line(each, chosen_.how);
      after_ = text_of(each.number());
    }
    put(lines);
    if (page.fills().empty() && (after_.empty() || page.missed().get()))
      after_ = text_of(page.last());
  }

  const options& chosen_;
  client node_;
  std::uint32_t count_;
  std::string own_;
  bool has_told_of_own_ = false;
  std::string after_; // empty: begin with the latest
};

} // namespace

exit_code tail_fills(const options& chosen, const fill_filter& filter) {
  constexpr std::chrono::milliseconds pause{500};
  fill_reader fills{chosen, filter};
  if (const auto fault = fills.read())
    return fail(chosen, *fault);
  bool is_away = false;
  for (screen_watch screen; filter.follow;) {
    screen.wait(pause);
    const auto fault = fills.read();
    if (fault && !is_away) // told once: the numbers go on where they were when it is back
      static_cast<void>(fail(chosen, *fault));
    if (!fault && is_away)
      base::write_error("cafctl: the node answers again\n");
    is_away = fault.has_value();
  }
  return exit_code::ok;
}

} // namespace cafnode::ctl
