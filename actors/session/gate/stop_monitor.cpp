#include "actors/session/gate/stop_monitor.hpp"

#include <fmt/format.h>

#include <utility>

namespace cafnode::session::gate {

void stop_monitor::note_cancel_all(const orders::order_filter& filter) {
  if (!filter.with_protective)
    return;
  if (cancels_.size() == cancels_kept)
    cancels_.pop_front();
  cancels_.push_back({filter, core_.book().last_number()});
}

void stop_monitor::look_up(const std::string& name, bool is_after_close) {
  if (is_after_close && core_.context.config.traits.streams_stop_ends)
    return;
  const auto* stop = core_.find_live(core_.book().number_of(name));
  if (stop == nullptr || stop->has_fired || stop->latest().standing != orders::standing::open || stop->latest().edit)
    return;
  writer_.doubt(std::string{stop->latest().report.label},
                is_after_close ? "its position was closed, so the exchange may have cancelled it"
                               : "the market has passed its trigger, and no news has come");
  core_.attend();
}

void stop_monitor::look() {
  std::vector<std::uint64_t> revived;
  for (const auto& cancel : cancels_)
    for (const auto& [number, order] : core_.book().live())
      if (number <= cancel.last_order && order.is_wanted && order.asked.trigger && cancel.filter.matches(order))
        revived.push_back(number);
  for (const auto number : revived)
    core_.apply(orders::command::unwanted{number, {}});
  auto before = std::exchange(looks_, {});
  for (const auto& [number, one] : core_.book().live()) {
    const bool rests = one.has_fired && one.is_wanted && one.asked.is_protective && one.asked.trigger &&
                       one.asked.trigger->kind == venues::stop_kind::stop_loss &&
                       one.latest().standing == orders::standing::open;
    if (rests && looks_.emplace(number, before[number] + 1).first->second == 2)
      core_.raise_as_owner({one.latest().report.label, one.latest().report.order_id},
                           fmt::format("a protective stop has fired, and {} {} of it still rest: the position is "
                                       "unguarded; close it, or flatten",
                                       one.remainder().to_string(), one.asked.instrument));
  }
}

} // namespace cafnode::session::gate
