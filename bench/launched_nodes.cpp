#include "bench/launched_nodes.hpp"

#include "bench/contest.hpp"
#include "chaos/stage/api_rows.hpp"
#include "chaos/stage/audit_file.hpp"
#include "chaos/stage/fault_hands.hpp"
#include "chaos/stage/machine_time.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <thread>

namespace cafnode::bench {

namespace {

chaos::own_house launch_or_throw(chaos::house_plan plan) {
  auto opened = chaos::own_house::open(std::move(plan));
  require(opened.has_value(), opened ? "" : opened.fault());
  return std::move(opened).value();
}

} // namespace

launched_nodes::launched_nodes(const chaos::script_stage& wanted, const std::string& folder,
                               std::function<void(conf::node_config&)> adjust)
    : launcher_{launch_or_throw({wanted, 1, std::filesystem::read_symlink("/proc/self/exe").parent_path(),
                                 std::filesystem::absolute(folder), std::move(adjust)})},
      last_events_(wanted.nodes) {
  const auto reading = chaos::exchange_lines{chaos::api_address{launcher_.exchange()}, {}}.read_clock();
  require(reading.has_value(), "exchange-sim does not answer");
  clock_offset_us_ = reading->steady_us - reading->exchange_us;
}

std::size_t launched_nodes::index_of(const std::string& node) {
  constexpr std::string_view prefix = "node-";
  require(node.starts_with(prefix), fmt::format("'{}' is not the name of a node", node));
  return std::stoul(node.substr(prefix.size())) - 1;
}

std::int64_t launched_nodes::now_us() const {
  return chaos::machine_us() - clock_offset_us_;
}

void launched_nodes::wait_until(std::int64_t at_us) const {
  std::this_thread::sleep_for(std::chrono::microseconds{std::min(at_us - now_us(), chaos::log_second / 10)});
}

std::vector<chaos::told_event> launched_nodes::news() {
  std::vector<chaos::told_event> all;
  for (std::size_t index = 0; index < last_events_.size(); ++index) {
    const auto target = fmt::format("/api/v1/events?limit=10000&since={}", last_events_[index]);
    const auto page = chaos::json_caller{address_of(index)}.call("GET", target);
    if (!page)
      continue;
    for (const auto& each : chaos::list_in(page.value(), "events"))
      all.push_back(chaos::event_of(each, fmt::format("node-{}", index + 1), clock_offset_us_));
    last_events_[index] = chaos::number_in(page.value(), "last_seq");
  }
  std::ranges::stable_sort(all, {}, &chaos::told_event::at_us);
  return all;
}

std::string launched_nodes::audit() const {
  return chaos::latest_audit(launcher_.audit_file());
}

void launched_nodes::kill(const std::string& node) {
  auto& child = launcher_.node_program(index_of(node));
  require(child.is_running(), node + " had ended before it was killed");
  child.kill();
}

void launched_nodes::restart(const std::string& node) {
  const auto trouble = launcher_.start_node(index_of(node));
  require(trouble.empty(), trouble);
  last_events_[index_of(node)] = 0;
}

} // namespace cafnode::bench
