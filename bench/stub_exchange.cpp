#include "bench/stub_exchange.hpp"

#include "bench/contest.hpp"
#include "bench/order_exchange.hpp"
#include "bench/order_wire.hpp"
#include "runtime/base/descriptor.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <atomic>
#include <chrono>
#include <map>
#include <mutex>
#include <optional>
#include <string>
#include <sys/epoll.h>
#include <thread>

namespace cafnode::bench {

namespace {

using clock = std::chrono::steady_clock;

constexpr std::string_view test_request = R"({"params":{"type":"test_request"},"method":"heartbeat","jsonrpc":"2.0"})";
// As recorded, with the length of a real one.
constexpr std::string_view ticker_frame =
    R"({"jsonrpc":"2.0","method":"subscription","params":{"channel":"ticker.BTC-PERPETUAL.100ms","data":{)"
    R"("timestamp":1790133840887,"stats":{"volume_usd":96383940.0,"volume":1423.5,"price_change":-0.4213,)"
    R"("low":67010.5,"high":68420.0},"state":"open","settlement_price":67810.22,"open_interest":1002034570,)"
    R"("min_price":66402.5,"max_price":68425.0,"mark_price":67412.61,"last_price":67412.5,)"
    R"("instrument_name":"BTC-PERPETUAL","index_price":67414.3,"funding_8h":1.423e-5,)"
    R"("estimated_delivery_price":67414.3,"current_funding":0.0,"best_bid_price":67412.0,)"
    R"("best_bid_amount":42310.0,"best_ask_price":67412.5,"best_ask_amount":18760.0}}})";
constexpr double frames_per_second = 10;
constexpr double load_share_min = 0.8;    // of those, in a run of a second or more
constexpr std::size_t discarded_max = 10; // and one for each hundred rounds

/// Microseconds from a test_request to its answer; none if more than one public/test came.
///
/// A test_request has no id, and a client may send public/test of its own accord. So each question is followed by two
/// pings, one after the other: whatever the question caused arrives before the second pong. A round thus never leaves
/// an answer behind for the next one, and the client is idle when that starts.
std::optional<double> time_answer(order_wire& probe) {
  std::size_t answers = 0;
  const auto reply = [&](std::string_view request) {
    answers += asks_for("\"public/test\"", request) ? 1 : 0;
    probe.write(reply_to(request));
  };
  const auto asked = clock::now();
  auto answered = asked;
  probe.write(test_request);
  while (answers == 0) {
    const auto request = probe.read();
    answered = clock::now();
    reply(request);
  }
  for (int fence = 0; fence < 2; ++fence) {
    probe.ping();
    while (const auto request = probe.read_before_pong())
      reply(*request);
  }
  if (answers > 1)
    return std::nullopt;
  return std::chrono::duration<double, std::micro>(answered - asked).count();
}

} // namespace

struct stub_exchange::machinery {
  explicit machinery(bool logs_in) : ours_logs_in{logs_in} {
    watch(EPOLL_CTL_ADD, listener.get());
    serving = std::jthread{[this](const std::stop_token& end) { serve(end); }};
  }

  void watch(int change, int descriptor) const {
    epoll_event wanted{EPOLLIN, {.fd = descriptor}};
    ::epoll_ctl(events.get(), change, descriptor, &wanted);
  }

  void serve(const std::stop_token& end) {
    std::array<epoll_event, 64> ready{};
    while (!end.stop_requested()) {
      const int count = ::epoll_wait(events.get(), ready.data(), static_cast<int>(ready.size()), 1);
      const std::lock_guard guard{mutex};
      for (int i = 0; i < count; ++i)
        attend(ready[static_cast<std::size_t>(i)].data.fd);
      push();
    }
  }

  void attend(int descriptor) {
    try {
      if (descriptor == listener.get())
        welcome(std::make_shared<order_wire>(descriptor));
      else if (const auto found = served.find(descriptor); found != served.end())
        answer(found->second);
    } catch (const std::runtime_error&) { // it has ended; `measure` notices if that matters
      std::erase_if(loads, [descriptor](const auto& each) { return each->descriptor() == descriptor; });
      if (served.contains(descriptor))
        watch(EPOLL_CTL_DEL, descriptor);
      served.erase(descriptor);
    }
  }

  void welcome(const std::shared_ptr<order_wire>& newcomer) {
    peers.insert(newcomer->peer());
    if (newcomer->path() == "/probe/ours" && !ours_probe && !ours_logs_in)
      ours_probe = newcomer;
    if (newcomer->path() == "/probe/beast" && !beast_probe)
      beast_probe = newcomer;
    if (newcomer->path() == "/load/bare")
      loads.push_back(newcomer);
    adopt(newcomer);
  }

  void adopt(const std::shared_ptr<order_wire>& wire) {
    served[wire->descriptor()] = wire;
    watch(EPOLL_CTL_ADD, wire->descriptor());
  }

  void answer(const std::shared_ptr<order_wire>& wire) {
    while (const auto request = wire->try_read()) {
      if (wire->path() == "/load" && asks_for("/subscribe\"", *request))
        loads.push_back(wire);
      if (wire->path() == "/probe/ours" && !ours_probe && asks_for("get_open_orders", *request))
        ours_probe = wire;
      wire->write(reply_to(*request));
    }
  }

  /// Spreads the frames evenly: each millisecond a part of the connections gets one. Makes up for a second at most.
  void push() {
    const auto now = clock::now();
    const std::chrono::duration<double> passed = now - std::exchange(pushed_at, now);
    const double per_second = static_cast<double>(loads.size()) * frames_per_second;
    frames_due = std::min(frames_due + passed.count() * per_second, per_second);
    while (frames_due >= 1) {
      loads[pushed++ % loads.size()]->write(ticker_frame);
      frames_due -= 1;
    }
  }

  /// Takes the probes from the serving thread, or gives them back. Returns how many load connections there are.
  std::size_t set_timing(bool is_timing) {
    const std::lock_guard guard{mutex};
    for (const auto& probe : {ours_probe, beast_probe}) {
      if (!is_timing) {
        adopt(probe);
        continue;
      }
      watch(EPOLL_CTL_DEL, probe->descriptor());
      served.erase(probe->descriptor());
    }
    return loads.size();
  }

  bool ours_logs_in;
  std::set<std::string> peers;
  std::uint16_t port = 0;
  base::descriptor listener{listen_on_loopback(port)};
  base::descriptor events{::epoll_create1(EPOLL_CLOEXEC)};
  std::mutex mutex;
  std::map<int, std::shared_ptr<order_wire>> served; // by descriptor
  std::shared_ptr<order_wire> ours_probe;
  std::shared_ptr<order_wire> beast_probe;
  std::vector<std::shared_ptr<order_wire>> loads;
  clock::time_point pushed_at = clock::now();
  double frames_due = 0;
  std::atomic<std::size_t> pushed{0};
  std::jthread serving; // last: it uses all of the above
};

stub_exchange::stub_exchange(bool ours_logs_in) : machinery_{std::make_unique<machinery>(ours_logs_in)} {}

stub_exchange::~stub_exchange() = default;

std::uint16_t stub_exchange::port() const noexcept {
  return machinery_->port;
}

std::set<std::string> stub_exchange::peers() const {
  const std::lock_guard guard{machinery_->mutex};
  return machinery_->peers;
}

bool stub_exchange::wait_for(std::size_t loads) {
  for (int tries = 0; tries < 6000; ++tries) {
    {
      const std::lock_guard guard{machinery_->mutex};
      if (machinery_->ours_probe && machinery_->beast_probe && machinery_->loads.size() >= loads)
        return true;
    }
    std::this_thread::sleep_for(std::chrono::milliseconds{10});
  }
  return false;
}

stub_exchange::samples stub_exchange::measure(std::size_t rounds, std::size_t warm_up) {
  auto& all = *machinery_;
  const auto loads = all.set_timing(true);
  const std::size_t pushed_before = all.pushed;
  const auto began = clock::now();
  samples measured;
  std::optional<double> ours_us;
  std::optional<double> beast_us;
  const std::vector<std::function<void()>> seats{[&] { ours_us = time_answer(*all.ours_probe); },
                                                 [&] { beast_us = time_answer(*all.beast_probe); }};
  for (std::size_t round = 0; measured.ours_us.size() < rounds; ++round) {
    progress("rounds", measured.ours_us.size(), rounds);
    run_in_drawn_order(seats);
    if (!ours_us || !beast_us) {
      require(++measured.discarded <= discarded_max + rounds / 100, "a client sends more answers than it is asked for");
    } else if (round >= warm_up) {
      measured.ours_us.push_back(*ours_us);
      measured.beast_us.push_back(*beast_us);
    }
  }
  const std::chrono::duration<double> took = clock::now() - began;
  measured.load_frames_per_s = static_cast<double>(all.pushed - pushed_before) / took.count();
  require(all.set_timing(false) == loads, "a connection of the load has ended");
  const double wanted = static_cast<double>(loads) * frames_per_second;
  require(took.count() < 1 || measured.load_frames_per_s >= load_share_min * wanted,
          fmt::format("the load was {:.0f} frames per second instead of {:.0f}", measured.load_frames_per_s, wanted));
  return measured;
}

stub_exchange::samples stub_exchange::measure_in_blocks(std::size_t rounds, std::chrono::microseconds pause) {
  constexpr std::size_t block = 220, warm_up = 20;
  auto& all = *machinery_;
  all.set_timing(true);
  samples measured;
  const auto ask = [&](order_wire& probe, std::vector<double>& into) {
    std::this_thread::sleep_for(pause);
    for (std::size_t round = 0; round < block; ++round)
      if (const auto us = time_answer(probe); !us)
        require(++measured.discarded <= discarded_max, "a client sends more answers than it is asked for");
      else if (round >= warm_up)
        into.push_back(*us);
  };
  while (measured.ours_us.size() < rounds)
    run_in_drawn_order(
        {[&] { ask(*all.ours_probe, measured.ours_us); }, [&] { ask(*all.beast_probe, measured.beast_us); }});
  all.set_timing(false);
  return measured;
}

} // namespace cafnode::bench
