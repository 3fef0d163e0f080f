#include "runtime/cluster/beats/beat_thread.hpp"

#include "runtime/cluster/beats/beat_port.hpp"
#include "runtime/cluster/beats/urgent_mutex.hpp"

#include <algorithm>
#include <array>
#include <atomic>
#include <ctime>
#include <mutex>
#include <poll.h>
#include <pthread.h>
#include <sched.h>
#include <sys/eventfd.h>
#include <thread>
#include <utility>

namespace cafnode::cluster {

namespace {

using std::chrono::microseconds;

constexpr int priority = 40; // below 50, where the kernel's own threads begin
constexpr microseconds least_real_time{8'000};
constexpr microseconds least_ordinary{150'000}; // other programs keep an ordinary thread waiting for as long
constexpr std::uint64_t second_us = 1'000'000;

/// Wakes a thread before its time.
class beat_bell {
public:
  void ring() const noexcept { ::eventfd_write(bell_.get(), 1); }

  /// True: it was rung before `until_us`.
  [[nodiscard]] bool wait(std::uint64_t until_us) const noexcept {
    const auto now_us = steady_us();
    const auto left_us = until_us > now_us ? until_us - now_us : 0;
    const timespec left{static_cast<time_t>(left_us / second_us), static_cast<long>(left_us % second_us) * 1000};
    pollfd rung{bell_.get(), POLLIN, 0};
    if (::ppoll(&rung, 1, &left, nullptr) != 1)
      return false;
    eventfd_t ignored = 0;
    ::eventfd_read(bell_.get(), &ignored);
    return true;
  }

private:
  base::descriptor bell_{::eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK)};
};

class udp_beats final : public beat_thread {
public:
  udp_beats(std::unique_ptr<beat_port> port, std::uint64_t life_id, on_news news)
      : port_{std::move(port)}, table_{life_id, {false, least_ordinary}}, news_{std::move(news)}, thread_{[this] {
          run();
        }} {
    const sched_param wanted{priority};
    is_real_time_ = ::pthread_setschedparam(thread_.native_handle(), SCHED_FIFO, &wanted) == 0;
    ::pthread_setname_np(thread_.native_handle(), "heartbeats");
    const std::lock_guard guard{mutex_};
    if (is_real_time_)
      table_.promise({true, least_real_time});
  }

  ~udp_beats() override {
    ends_ = true;
    bell_.ring();
    thread_.join();
  }

  void begin(beat_partner about) override {
    const auto where = read_place(about.address);
    if (!where)
      return;
    const beat_seal seal{about.key};
    const std::lock_guard guard{mutex_};
    if (const auto seat = table_.begin(about.link, about.life_id, seal))
      places_[*seat] = *where;
  }

  void end(link_number link) override {
    const std::lock_guard guard{mutex_};
    table_.end(link);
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

  [[nodiscard]] beat_figures figures() const override {
    return {is_real_time_, std::max(late_us_.load(), late_before_us_.load()), sent_, heard_, refused_};
  }

private:
  void run() {
    auto next_us = steady_us();
    auto second = next_us / second_us;
    microseconds span = beat_table::slow;
    while (!ends_) {
      next_us += static_cast<std::uint64_t>(span.count());
      while (!ends_ && bell_.wait(next_us))
        turn(steady_us(), {}, false);
      const auto now_us = steady_us();
      const auto late = static_cast<std::uint32_t>(now_us - std::min(now_us, next_us));
      late_us_ = std::max(late_us_.load(), late);
      if (late > span.count())
        next_us = now_us; // what was missed is not made up for
      const bool is_new_second = now_us / second_us != std::exchange(second, now_us / second_us);
      span = turn(now_us, span, is_new_second);
      if (is_new_second && second % 5 == 0)
        late_before_us_ = late_us_.exchange(0);
    }
  }

  microseconds turn(std::uint64_t now_us, microseconds span, bool tells_all) {
    std::unique_lock guard{mutex_};
    port_->hear([this](auto datagram, auto came_us) { ++(table_.hear(datagram, came_us) ? heard_ : refused_); });
    table_.turn(now_us, span, tells_all);
    const auto pace = table_.pace();
    std::size_t count = 0;
    for (const auto& each : table_.to_send())
      leaving_[count++] = {each.datagram.text(), &places_[each.seat]};
    sent_ += port_->send(std::span{leaving_}.first(count));
    const auto told = table_.to_tell();
    guard.unlock(); // only this thread makes news, and the next are made after these were told
    for (const auto& each : told)
      news_(each);
    return pace;
  }

  std::unique_ptr<beat_port> port_;
  beat_bell bell_;
  std::atomic<bool> ends_{false};
  std::atomic<bool> is_real_time_{false};
  std::atomic<std::uint32_t> late_us_{0}, late_before_us_{0};
  std::atomic<std::uint64_t> sent_{0}, heard_{0}, refused_{0};
  urgent_mutex mutex_; // of the table and the places
  beat_table table_;
  std::array<beat_place, beat_table::partners_max> places_{};         // by seat
  std::array<beat_port::parcel, beat_table::partners_max> leaving_{}; // in one turn
  on_news news_;
  std::thread thread_; // last: it uses all of the above
};

} // namespace

base::result<std::unique_ptr<beat_thread>, std::string>
make_beat_thread(const std::string& address, std::uint16_t port, std::uint64_t life_id, beat_thread::on_news news) {
  auto own = beat_port::open(address, port);
  if (!own)
    return base::failure{own.fault()};
  return std::unique_ptr<beat_thread>{std::make_unique<udp_beats>(std::move(own).value(), life_id, std::move(news))};
}

} // namespace cafnode::cluster
