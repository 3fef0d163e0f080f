#include "chaos/stage/process_stage.hpp"

#include "chaos/judge/standby_times.hpp"
#include "chaos/script/layout.hpp"
#include "chaos/stage/audit_file.hpp"
#include "chaos/stage/machine_time.hpp"

#include <boost/json.hpp>
#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace cafnode::chaos {

namespace {

constexpr std::size_t events_kept_max = 1'000'000;

} // namespace

// -- beginning and end ------------------------------------------------------------------------------------------------

base::result<std::unique_ptr<process_stage>, stage_failure> process_stage::open(process_options options) {
  std::unique_ptr<process_stage> made{new process_stage{std::move(options)}};
  if (auto why = made->set_up())
    return base::failure{std::move(*why)};
  return made;
}

std::optional<stage_failure> process_stage::set_up() {
  auto opened = own_house::open(*options_.own);
  if (!opened)
    return stage_failure{stage_failure::kind::broken, opened.fault()};
  house_.emplace(std::move(opened.value()));
  const fault_owner we{options_.run, node_hand::lease};
  lines_ = std::make_unique<exchange_lines>(api_address{house_->exchange()}, we);
  const auto clock = lines_->read_clock();
  if (!clock)
    return stage_failure{stage_failure::kind::unreachable,
                         fmt::format("no exchange-sim answers at {}", house_->exchange())};
  offset_us_ = clock->steady_us - clock->exchange_us;
  for (std::size_t place = 0; place < options_.own->stage.nodes; ++place)
    if (auto why = take_node(house_->node(place)))
      return why;
  desk_ = std::make_unique<exchange_desk>([this](const sim::http_call& call) { return lines_->ask(call); }, we);
  signs_.push_back(std::make_unique<life_sign>([this] { lines_->renew(); }));
  sight seen;
  for (auto& each : nodes_)
    each.window.look(seen, now_us());
  if (options_.own->stage.pool) {
    std::vector<api_address> addresses;
    while (addresses.size() < nodes_.size())
      addresses.push_back({house_->node(addresses.size())});
    pool_ = std::make_unique<pool_crowd>(
        addresses, *options_.own->stage.pool, options_.own->seed,
        [offset = offset_us_] { return machine_us() - offset; },
        pool_naming{.market = simulated(options_.own->stage.venue).markets.front()});
    connections_ = layout_of(options_.own->stage).connections;
    return std::nullopt;
  }
  for (const auto& one : seen.connections)
    connections_.push_back(one.name);
  // "c2" comes before "c10", as operations count them.
  std::ranges::sort(connections_, {}, [](const std::string& name) { return std::pair{name.size(), name}; });
  crowd_ = std::make_unique<crowd>(
      api_address{house_->node(0)}, connections_, [offset = offset_us_] { return machine_us() - offset; },
      fmt::format("{}-{:x}", options_.run, machine_us() / 1000),
      simulated(options_.own->stage.venue).markets.front()); // a process may have the number of an earlier one
  return std::nullopt;
}

std::optional<stage_failure> process_stage::take_node(const std::string& address) {
  const auto place = nodes_.size();
  nodes_.push_back({{api_address{address}, offset_us_, place != 0 || options_.own->stage.pool},
                    {api_address{address}, options_.run}});
  auto& node = nodes_.back();
  if (const auto why = node.hand.claim())
    return failure_of(*why, address);
  signs_.push_back(std::make_unique<life_sign>([&node] { static_cast<void>(node.hand.claim()); }));
  node.keeper.emplace(*house_, place, node.window);
  return std::nullopt;
}

/// What we have struck ends with our own processes.
process_stage::~process_stage() {
  signs_.clear(); // who lets go must not take hold again
  nodes_.clear();
  house_.reset();
  crowd_.reset();
  for (auto& one : pushes_)
    one.join();
}

// -- time and looks ---------------------------------------------------------------------------------------------------

std::int64_t process_stage::now_us() const {
  return machine_us() - offset_us_;
}

void process_stage::wait_until(std::int64_t at_us) {
  keep_going();
  auto until = at_us;
  for (const auto& each : nodes_)
    until = each.keeper ? std::min(until, each.keeper->due_us()) : until;
  if (const auto left = until - now_us(); left > 0)
    std::this_thread::sleep_for(std::chrono::microseconds{std::min(left, second_us / 10)});
}

/// A node of ours that ended comes back, and one that stands still goes on.
void process_stage::keep_going() {
  for (auto& each : nodes_)
    if (const auto found = each.keeper ? each.keeper->pass(now_us()) : std::nullopt)
      troubles_.push_back(*found);
  end_drains();
}

std::vector<told_event> process_stage::news() {
  std::vector<told_event> all;
  for (auto& each : nodes_)
    std::ranges::move(each.window.news(now_us()), std::back_inserter(all));
  std::ranges::stable_sort(all, {}, &told_event::at_us);
  if (events_.size() < events_kept_max)
    events_.insert(events_.end(), all.begin(), all.end());
  return all;
}

sight process_stage::look() {
  keep_going();
  sight seen;
  for (auto& each : nodes_)
    each.window.look(seen, now_us());
  seen.faults += desk_->active();
  if (options_.wants_metrics)
    first().window.look_at_metrics(seen, now_us());
  if (pool_) {
    lay_out_pool(options_.own->stage, seen);
    seen.orders_in_doubt += pool_->waiting();
    for (std::size_t place = 0; place < nodes_.size(); ++place)
      if (std::ranges::count(seen.nodes, nodes_[place].window.name()) != 0 &&
          pool_crowd::look(house_->node(place), seen))
        break;
  } else if (std::ranges::count(seen.nodes, first().window.name()) != 0 && looks_.is_due(now_us()))
    looks_.add({now_us(), first().window.orders(), seen.members});
  return seen;
}

// -- users and the end ------------------------------------------------------------------------------------------------

void process_stage::ask(std::size_t index, const user_operation& wanted) {
  pool_ ? pool_->ask(wanted) : crowd_->ask(index, wanted);
}

testimony process_stage::told() {
  testimony all;
  all.answers = crowd_->answers();
  all.events = events_;
  std::ranges::stable_sort(all.events, {}, &told_event::at_us); // nodes were asked one after the other
  all.looks = looks_.samples();
  all.looks.push_back({now_us(), first().window.orders()});
  all.troubles = troubles_;
  if (nodes_.size() > 1)
    excuse_standby(all, first().window.name());
  all.rest_us = now_us() - second_us;
  return all;
}

std::string process_stage::audit() {
  return latest_audit(house_->audit_file());
}

} // namespace cafnode::chaos
