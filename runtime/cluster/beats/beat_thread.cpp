#include "runtime/cluster/beats/beat_thread.hpp"

#include "runtime/cluster/beats/beat_dispatcher.hpp"
#include "runtime/cluster/beats/triple_buffer.hpp"
#include "runtime/cluster/beats/urgent_thread.hpp"

#include <algorithm>
#include <array>
#include <atomic>
#include <mutex>
#include <pthread.h>
#include <sys/mman.h>
#include <thread>
#include <utility>
#include <variant>

namespace cafnode::cluster {

namespace {

using std::chrono::microseconds;

constexpr std::uint64_t second_us = 1'000'000;
constexpr std::size_t commands_max = 256;

struct begin_link {
  link_number link = 0;
  std::uint64_t life_id = 0;
  beat_seal seal;
  beat_place place;
};

struct end_link {
  link_number link = 0;
};

struct set_rate {
  link_number link = 0;
  beat_rate rate = beat_rate::by_distance;
};

struct hear_carried {
  datagram_copy beat;
  std::uint64_t came_us = 0;
};

using beat_command = std::variant<end_link, begin_link, set_rate, hear_carried>;

/// The real-time thread owns the table. It takes no lock and allocates nothing: other threads reach it through a ring
/// and a triple buffer, and it reaches them through the dispatcher.
class udp_beats final : public beat_thread {
public:
  udp_beats(std::unique_ptr<beat_port> port, beat_options options)
      : port_{std::move(port)},
        options_{std::move(options)},
        dispatcher_{options_},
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
    if (const auto where = read_place(about.address))
      submit(begin_link{about.link, about.life_id, beat_seal{about.key}, *where});
  }

  void end(link_number link) override {
    dispatcher_.set_carrier(link, {});
    submit(end_link{link});
  }

  void fall_back_on(link_number link, carrier stream) override { dispatcher_.set_carrier(link, std::move(stream)); }

  void carried(std::span<const unsigned char> beat) override {
    submit(hear_carried{datagram_copy::of(beat), steady_us()});
  }

  void rate(link_number link, beat_rate wanted) override { submit(set_rate{link, wanted}); }

  void say(const beat_role& role) override {
    const std::lock_guard guard{callers_mutex_};
    role_.write(role);
    if (is_news(role, std::exchange(said_, role)))
      bell_.ring();
  }

  void wait_at_least(microseconds least) override {
    wished_us_ = static_cast<std::uint32_t>(least.count());
    bell_.ring();
  }

  void send(const std::string& address, std::span<const unsigned char> datagram) override {
    if (const auto where = read_place(address))
      port_->send_one({datagram, &*where});
  }

  [[nodiscard]] beat_figures figures() const override {
    const std::lock_guard guard{callers_mutex_};
    auto all = published_.read();
    all.least_us = std::max(all.least_us, wished_us_.load());
    return all;
  }

private:
  struct destination {
    link_number link = 0;
    beat_place place;
  };

  /// Takes effect with the next turn. A full ring is emptied by the turn that the bell brings about.
  void submit(const beat_command& command) {
    const std::lock_guard guard{callers_mutex_};
    while (!commands_.push(command)) {
      bell_.ring();
      std::this_thread::yield();
    }
    if (commands_.is_half_full())
      bell_.ring();
  }

  // -- on the real-time thread ----------------------------------------------------------------------------------------

  void apply(const begin_link& command) {
    if (const auto seat = table_.begin(command.link, command.life_id, command.seal))
      destinations_[*seat] = {command.link, command.place};
  }

  void apply(const end_link& command) { table_.end(command.link); }

  void apply(const set_rate& command) { table_.rate(command.link, command.rate); }

  void apply(const hear_carried& command) {
    figures_.heard += table_.hear(command.beat.view(), command.came_us, beat_way::stream) ? 1 : 0;
  }

  void settle_in() {
    ::pthread_setname_np(::pthread_self(), "heartbeats");
    figures_.is_real_time = run_ahead();
    figures_.is_locked = keep_in_memory(this, sizeof *this) && keep_in_memory(port_.get(), sizeof *port_);
    host_ = punctuality{figures_.is_real_time};
    promise();
    publish(steady_us());
  }

  void promise() {
    auto timing = host_.timing();
    figures_.least_us = static_cast<std::uint32_t>(timing.least.count());
    promised_us_ = wished_us_;
    timing.least = std::max(timing.least, microseconds{promised_us_});
    timing.interval = options_.interval;
    table_.promise(timing);
  }

  void publish(std::uint64_t now_us) {
    figures_.lateness_us = static_cast<std::uint32_t>(std::min<std::int64_t>(host_.worst().count(), UINT32_MAX));
    figures_.alarms = table_.alarms(now_us);
    published_.write(figures_);
  }

  void run() {
    settle_in();
    has_settled_ = true;
    has_settled_.notify_one();
    auto next_us = steady_us();
    auto second = next_us / second_us;
    for (microseconds span = beat_table::fastest; !ends_;) {
      next_us += static_cast<std::uint64_t>(span.count());
      while (!ends_ && bell_.wait(next_us))
        turn(steady_us(), {}, {}, false);
      const auto now_us = steady_us();
      microseconds late{now_us - std::min(now_us, next_us)};
      // A stall of this host may have begun early in the sleep, and that time is no silence of a near partner.
      if (late > beat_table::fastest && span > beat_table::fastest && span <= beat_table::fast)
        late += std::exchange(span, beat_table::fastest) - beat_table::fastest;
      if (late > span)
        next_us = now_us; // what was missed is not made up for
      span = turn(now_us, span, late, now_us / second_us != std::exchange(second, now_us / second_us));
    }
  }

  /// Gives how long to wait for the next one.
  microseconds turn(std::uint64_t now_us, microseconds span, microseconds late, bool tells_all) {
    if (host_.woke(span, late) || promised_us_ != wished_us_)
      promise();
    commands_.drain(
        [this](const beat_command& command) { std::visit([this](const auto& each) { this->apply(each); }, command); });
    table_.say(role_.read());
    port_->hear([this](auto datagram, auto came_us) { hear(datagram, came_us); });
    table_.turn(now_us, span, std::exchange(has_dropped_news_, false) || tells_all);
    send_due();
    for (const auto& each : table_.to_tell())
      has_dropped_news_ = !dispatcher_.post_news(each) || has_dropped_news_;
    publish(now_us);
    dispatcher_.flush();
    return host_.is_tested() ? table_.pace() : beat_table::fastest;
  }

  void hear(std::span<const unsigned char> datagram, std::uint64_t came_us) {
    const bool is_taken = table_.hear(datagram, came_us);
    ++(is_taken ? figures_.heard : figures_.refused);
    if (!is_taken)
      dispatcher_.post_stranger(datagram);
  }

  void send_due() {
    std::size_t count = 0;
    for (const auto& each : table_.to_send()) {
      const auto& to = destinations_[each.seat];
      if (each.way == beat_way::datagram)
        leaving_[count++] = {each.datagram, &to.place};
      else
        dispatcher_.post_stream_beat(to.link, each.datagram);
    }
    figures_.sent += port_->send(std::span{leaving_}.first(count));
  }

  std::unique_ptr<beat_port> port_;
  const beat_options options_;
  beat_dispatcher dispatcher_;
  beat_bell bell_;
  std::atomic<bool> ends_{false};
  std::atomic<bool> has_settled_{false};
  std::atomic<std::uint32_t> wished_us_{0};

  mutable std::mutex callers_mutex_; // makes all other threads one, for the next four
  spsc_ring<beat_command, commands_max> commands_;
  triple_buffer<beat_role> role_;
  mutable triple_buffer<beat_figures> published_;
  beat_role said_;

  // The real-time thread's own.
  beat_figures figures_;
  punctuality host_{false};
  std::uint32_t promised_us_ = 0;
  bool has_dropped_news_ = false; // then the next turn tells of everybody again
  beat_table table_;
  std::array<destination, beat_table::partners_max> destinations_{};  // by seat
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
