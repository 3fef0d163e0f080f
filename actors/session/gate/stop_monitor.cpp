#include "actors/session/gate/stop_monitor.hpp"

#include <fmt/format.h>

#include <utility>

namespace cafnode::session::gate {

void stop_monitor::look() {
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
