#include "apps/node/egress_events.hpp"

#include "actors/egress/views.hpp"
#include "runtime/observe/log.hpp"

#include <algorithm>

namespace cafnode::node {

std::function<void(observe::event, bool)> egress_publisher(std::shared_ptr<control::telemetry> told) {
  static const observe::channel egress_log{"egress"};
  return [to = std::move(told)](observe::event happened, bool is_alert) {
    auto fields = happened.fields;
    fields.push_back(observe::kv("cause", happened.cause));
    const bool is_error = is_alert && happened.kind != egress::happened::recovered;
    const bool is_warning =
        happened.kind == egress::happened::list_failed || std::ranges::count(fields, observe::kv("to", "ejected")) != 0;
    const auto level = is_error ? observe::level::error : is_warning ? observe::level::warn : observe::level::info;
    if (observe::channel::enabled(level))
      egress_log.write(level, happened.kind, std::move(fields));
    to->publish_beside_log(happened);
    if (is_alert)
      to->alert(std::move(happened));
  };
}

} // namespace cafnode::node
