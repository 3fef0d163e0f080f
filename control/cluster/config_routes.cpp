#include "control/push/config_routes.hpp"

#include "control/generated/queries.hpp"
#include "control/request_reader.hpp"

#include <algorithm>
#include <array>

namespace cafnode::control {

/// The routes of the cluster's configuration read and answer as those of a node's own do.
void ask_cluster_config(api_call& call) {
  using route = std::pair<std::string_view, void (*)(api_call&)>;
  constexpr std::array routes{route{"/config", get_config},
                              route{"/history", get_config_history},
                              route{"/version", get_config_version},
                              route{"/diff", get_config_diff},
                              route{"/plan", post_config_plan},
                              route{"/apply", post_config_apply},
                              route{"/rollback", post_config_rollback}};
  constexpr std::uint64_t wait_ms_max = 60'000;
  if (!call.actions.cluster_config)
    return call.fail(in_no_cluster());
  const auto wait = read_count(call.request, api::ask_cluster_config::wait_ms, wait_ms_max, 0, wait_ms_max);
  if (!wait)
    return call.fail(wait.fault());
  control_actions of_cluster;
  of_cluster.config = [&call, &wait](config_wish wanted, std::chrono::milliseconds deadline,
                                     completion<config_answer> finish) {
    const auto in_time = std::min(std::chrono::milliseconds{wait.value()}, deadline * 9 / 10);
    call.actions.cluster_config(std::move(wanted), in_time, deadline, std::move(finish));
  };
  const auto* found =
      std::ranges::find_if(routes, [&call](const route& each) { return call.request.path.ends_with(each.first); });
  api_call redirected{call.views, of_cluster, call.followers, std::move(call.request), call.reply, {}};
  found->second(redirected);
}

} // namespace cafnode::control
