#include "runtime/cluster/beats/beat_thread.hpp"

#include "runtime/cluster/beats/beat_bell.hpp"
#include "runtime/cluster/beats/beat_port.hpp"
#include "runtime/cluster/beats/urgent_mutex.hpp"
#include "runtime/cluster/beats/urgent_thread.hpp"

#include <algorithm>
#include <array>
#include <atomic>
#include <mutex>
#include <pthread.h>
#include <sys/mman.h>
#include <thread>
#include <utility>

namespace cafnode::cluster {

namespace {

using std::chrono::microseconds;

constexpr std::uint64_t second_us = 1'000'000;

class udp_beats final : public beat_thread {
public:
  udp_beats(std::unique_ptr<beat_port> port, beat_options options)
      : port_{std::move(port)},
        options_{std::move(options)},
        table_{options_.life_id, {}},
        thread_{&udp_beats::run, this} {
    has_settled_.wait(false); // its figures are true from the beginning
  }

  ~udp_beats() override {
    ends_ = true;
    bell_.ring();
    thread_.join();
    ::munlock(this, sizeof *this);
    ::munlock(port_.get(), sizeof *port_);
  }

  void begin(beat_partner about) override {
    const auto where = read_place(about.address);
    if (!where)
      return;
    const beat_seal seal{about.key};
    const std::lock_guard guard{mutex_};
    if (const auto seat = table_.begin(about.link, about.life_id, seal))
      ways_[*seat] = {*where, {}};
  }

  void end(link_number link) override {
    const std::lock_guard guard{mutex_};
    if (const auto seat = table_.seat_of(link))
      ways_[*seat] = {};
    table_.end(link);
  }

  void fall_back_on(link_number link, carrier stream) override {
    const std::lock_guard guard{mutex_};
    if (const auto seat = table_.seat_of(link))
      ways_[*seat].stream = std::move(stream);
  }

  void carried(std::span<const unsigned char> beat) override {
    const std::lock_guard guard{mutex_};
    figures_.heard += table_.hear(beat, steady_us(), beat_way::stream) ? 1 : 0;
  }

  void rate(link_number link, beat_rate wanted) override {
    const std::lock_guard guard{mutex_};
    table_.rate(link, wanted);
  }

  void say(const beat_role& role) override {
    std::unique_lock guard{mutex_};
    const bool is_urgent = table_.say(role);
    guard.unlock();
    if (is_urgent)
      bell_.ring();
  }

  void wait_at_least(microseconds least) override {
    const std::lock_guard guard{mutex_};
    wished_ = least;
    promise();
  }

  void send(const std::string& address, std::span<const unsigned char> datagram) override {
    const auto where = read_place(address);
    const std::lock_guard guard{mutex_};
    if (where)
      port_->send(std::array{beat_port::parcel{datagram, &*where}});
  }

  [[nodiscard]] beat_figures figures() const override {
    const std::lock_guard guard{mutex_};
    auto all = figures_;
    all.lateness_us = static_cast<std::uint32_t>(std::min<std::int64_t>(host_.worst().count(), UINT32_MAX));
    all.alarms = table_.alarms(steady_us());
    return all;
  }

private:
  struct ways {
    beat_place place;
    carrier stream; // may be empty
  };

  void settle_in() {
    ::pthread_setname_np(::pthread_self(), "heartbeats");
    const std::lock_guard guard{mutex_};
    figures_.is_real_time = run_ahead();
    figures_.is_locked = keep_in_memory(this, sizeof *this) && keep_in_memory(port_.get(), sizeof *port_);
    host_ = punctuality{figures_.is_real_time};
    promise();
  }

  void promise() {
    auto timing = host_.timing();
    timing.least = std::max(timing.least, wished_);
    figures_.least_us = static_cast<std::uint32_t>(timing.least.count());
    table_.promise(timing);
  }

  void run() {
    settle_in();
    has_settled_ = true;
    has_settled_.notify_one();
    auto next_us = steady_us();
    auto second = next_us / second_us;
    for (microseconds span = beat_table::fast; !ends_;) {
      next_us += static_cast<std::uint64_t>(span.count());
      while (!ends_ && bell_.wait(next_us))
        turn(steady_us(), {}, {}, false);
      const auto now_us = steady_us();
      const microseconds late{now_us - std::min(now_us, next_us)};
      if (late > span)
        next_us = now_us; // what was missed is not made up for
      span = turn(now_us, span, late, now_us / second_us != std::exchange(second, now_us / second_us));
    }
  }

  /// Gives how long to wait for the next one.
  microseconds turn(std::uint64_t now_us, microseconds span, microseconds late, bool tells_all) {
    std::unique_lock guard{mutex_};
    if (host_.woke(span, late))
      promise();
    port_->hear([this](auto datagram, auto came_us) { hear(datagram, came_us); });
    table_.turn(now_us, span, tells_all);
    send_due();
    const auto pace = host_.is_tested() ? table_.pace() : beat_table::fast;
    const auto told = table_.to_tell();
    guard.unlock(); // only this thread makes news, and the next are made after these were told
    for (const auto& each : told)
      options_.on_news(each);
    return pace;
  }

  void hear(std::span<const unsigned char> datagram, std::uint64_t came_us) {
    const bool is_taken = table_.hear(datagram, came_us);
    ++(is_taken ? figures_.heard : figures_.refused);
    if (!is_taken && options_.on_stranger)
      options_.on_stranger(datagram);
  }

  void send_due() {
    std::size_t count = 0;
    for (const auto& each : table_.to_send()) {
      const auto& to = ways_[each.seat];
      if (each.way == beat_way::datagram)
        leaving_[count++] = {each.datagram, &to.place};
      else if (to.stream)
        to.stream(each.datagram);
    }
    figures_.sent += port_->send(std::span{leaving_}.first(count));
  }

  std::unique_ptr<beat_port> port_;
  const beat_options options_;
  beat_bell bell_;
  std::atomic<bool> ends_{false};
  std::atomic<bool> has_settled_{false};
  mutable urgent_mutex mutex_; // of the port, and of all that follows
  beat_figures figures_;
  punctuality host_{false};
  microseconds wished_{};
  beat_table table_;
  std::array<ways, beat_table::partners_max> ways_{};                 // by seat
  std::array<beat_port::parcel, beat_table::partners_max> leaving_{}; // in one turn
  std::thread thread_;                                                // last: it uses all of the above
};

} // namespace

base::result<std::unique_ptr<beat_thread>, std::string> make_beat_thread(beat_options options) {
  auto own = beat_port::open(options.address, options.port);
  if (!own)
    return base::failure{own.fault()};
  return std::unique_ptr<beat_thread>{std::make_unique<udp_beats>(std::move(own).value(), std::move(options))};
}

} // namespace cafnode::cluster
