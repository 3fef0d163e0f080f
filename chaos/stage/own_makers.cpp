#include "chaos/stage/own_makers.hpp"

#include "chaos/script/layout.hpp"
#include "chaos/script/stage_plan.hpp"

#include <fmt/format.h>

#include <functional>
#include <thread>

namespace cafnode::chaos {

namespace {

constexpr std::chrono::seconds maker_patience{30};
constexpr std::chrono::milliseconds maker_step{100};

/// Gives the last reason, or nothing once an attempt has none.
std::string retry(const std::function<std::string()>& attempt) {
  auto why = attempt();
  for (auto left = std::chrono::milliseconds{maker_patience}; !why.empty() && left.count() > 0; left -= maker_step) {
    std::this_thread::sleep_for(maker_step);
    why = attempt();
  }
  return why;
}

} // namespace

std::string own_makers::start() {
  const json_caller entry{hosts_.front().node};
  if (auto why = retry([&] { return create_exclusive_key(entry, stage_program, pool_name, secret_file_); });
      !why.empty())
    return "the maker's key was not made: " + why;
  return retry([&] {
    for (std::size_t place = 0; place < hosts_.size(); ++place)
      if (auto why = keep_running(place); !why.empty())
        return why;
    const bool is_ready = hosts_in_state(entry, stage_program, "holding").size() == 1 &&
                          hosts_in_state(entry, stage_program, "waiting").size() == hosts_.size() - 1;
    return is_ready ? std::string{}
                    : fmt::format("the maker did not start, which needs python3-websockets; see {}",
                                  hosts_.front().log.string());
  });
}

std::string own_makers::keep_running(std::size_t place) {
  auto& [node, log, runner] = hosts_[place];
  if (runner.is_running())
    return {};
  const auto gateway = json_caller{node, maker_step}.call("GET", "/api/v1/gateway");
  const auto url = gateway ? text_in(gateway.value(), "url") : std::string{};
  if (url.empty())
    return {};
  auto started = serve({programs_, std::string{stage_program}, secret_file_, url, {}, log});
  if (!started)
    return started.fault();
  runner = std::move(started).value();
  return {};
}

} // namespace cafnode::chaos
