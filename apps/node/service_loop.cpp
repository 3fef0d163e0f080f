#include "apps/node/service_loop.hpp"

#include "apps/assembly/node_assembly.hpp"
#include "apps/node/asker.hpp"
#include "apps/node/notify_socket.hpp"
#include "apps/node/sight.hpp"
#include "apps/node/watchdog.hpp"
#include "control/view_json.hpp"
#include "runtime/cluster/master/master_board.hpp"
#include "runtime/observe/log.hpp"
#include "supervisors/management.hpp"
#include "supervisors/words.hpp"

#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>
#include <fmt/format.h>

#include <algorithm>
#include <ctime>
#include <memory>
#include <thread>

namespace cafnode::node {

namespace {

const observe::channel watchdog_log{"supervision"};

constexpr std::chrono::milliseconds report_interval_min{10};
constexpr std::chrono::milliseconds report_interval_max{1000};
constexpr int probes_per_timeout = 4;
constexpr std::chrono::seconds stop_margin{5}; // a stop takes drain_timeout and two seconds

std::string status_message(const control::node_views& views) {
  auto message = fmt::format("STATUS={}", to_string(control::health_of(views)));
  if (views.master)
    message += fmt::format(", {}", word_of(views.master->latest().role));
  return message;
}

/// systemd compares this with its own CLOCK_MONOTONIC, to tell this reload from an earlier one.
std::string reloading_message() {
  timespec now{};
  ::clock_gettime(CLOCK_MONOTONIC, &now);
  return fmt::format("RELOADING=1\nMONOTONIC_USEC={}", std::int64_t{now.tv_sec} * 1'000'000 + now.tv_nsec / 1'000);
}

/// What the threads on a probe's way share. One probe is under way at a time, so a stuck thread gathers no queue.
struct service_state {
  notify_socket manager;
  std::atomic<bool> is_probing{false};
  std::atomic<bool> is_stopping{false};
  std::string last_status; // the control thread's
};

void probe_io_threads(const std::shared_ptr<service_state>& state, host::io_engine& engine, std::size_t index) {
  if (state->is_stopping)
    return;
  if (index < engine.size())
    return boost::asio::post(engine.unit(index).context(),
                             [state, &engine, index] { probe_io_threads(state, engine, index + 1); });
  state->manager.try_send("WATCHDOG=1");
  state->is_probing = false;
}

void start_probe(const std::shared_ptr<service_state>& state, host::actor_host& host, const caf::actor& root,
                 std::chrono::milliseconds timeout) {
  if (state->is_probing.exchange(true))
    return;
  ask_once<supervision::children_count>(host.system(), root, "the root supervisor", supervision::count_children{},
                                        timeout, [state, engine = &host.engine()](const auto& answer) {
                                          if (answer)
                                            probe_io_threads(state, *engine, 0);
                                          else
                                            state->is_probing = false;
                                        });
}

void start_reports(const std::shared_ptr<service_state>& state, const service_parts& node) {
  const auto timeout = watchdog_timeout();
  const auto interval = timeout ? std::clamp(*timeout / probes_per_timeout, report_interval_min, report_interval_max)
                                : report_interval_max;
  node.control.repeat(
      [state, timeout, interval, host = &node.host, root = node.root, views = node.sight.views]() -> base::duration {
        if (state->is_stopping)
          return interval;
        if (auto status = status_message(views); status != state->last_status && state->manager.try_send(status))
          state->last_status = std::move(status);
        if (timeout)
          start_probe(state, *host, root, *timeout);
        return interval;
      });
}

watchdog::inputs watchdog_inputs(const service_parts& node, ending_bell& bell) {
  watchdog::inputs inputs{&node.host.system(), &node.sight.tree->stalls(), assembled_node::progress_within};
  auto& engine = node.host.engine();
  for (std::size_t index = 0; index < engine.size(); ++index)
    inputs.threads[&engine.unit(index)] = fmt::format("the thread io.{}", index);
  inputs.threads[&node.host.aside()] = "the thread caf-aside";
  inputs.is_root = [region = node.sight.views.facts.region](std::string_view label) {
    return assembled_node::is_root(label, region);
  };
  inputs.alert = [&sight = node.sight](const std::string& subject, const std::string& sentence) {
    const std::string kind{supervision::to_string(supervision::transition::child_stalled)};
    watchdog_log.error(kind, {observe::kv("actor", subject), observe::kv("cause", sentence)});
    sight.told->alert({0, sight.views.clock->now(), kind, subject, sentence, {}, {}});
  };
  inputs.end_node = [&bell] { bell.ring(news::tree_gone, base::clock::now()); };
  return inputs;
}

} // namespace

news serve_until_end(const service_parts& node, ending_bell& bell, const std::function<void()>& reload) {
  const auto state = std::make_shared<service_state>();
  state->manager.send("READY=1");
  if (state->manager.is_open())
    start_reports(state, node);
  watchdog watch{watchdog_inputs(node, bell)};
  watch.start();
  auto what = bell.wait();
  for (; what == news::reload; what = bell.wait()) {
    state->manager.send(reloading_message());
    reload();
    state->manager.send("READY=1");
  }
  state->is_stopping = true;
  const std::chrono::microseconds stop_within = node.drain.load() + stop_margin;
  state->manager.send(fmt::format("STOPPING=1\nSTATUS=draining\nEXTEND_TIMEOUT_USEC={}", stop_within.count()));
  return what;
}

std::chrono::milliseconds wait_while(const std::function<bool()>& is_busy, std::chrono::milliseconds within) {
  constexpr std::chrono::milliseconds look_every{10};
  std::chrono::milliseconds waited{};
  for (; waited < within && is_busy(); waited += look_every)
    std::this_thread::sleep_for(look_every);
  return std::min(waited, within);
}

} // namespace cafnode::node
