#include "runtime/cluster/beats/beat_dispatcher.hpp"

#include <pthread.h>
#include <utility>

namespace cafnode::cluster {

beat_dispatcher::beat_dispatcher(beat_options options)
    : options_{std::move(options)}, thread_{&beat_dispatcher::run, this} {}

beat_dispatcher::~beat_dispatcher() {
  ends_ = true;
  bell_.ring();
  thread_.join();
}

void beat_dispatcher::set_carrier(link_number link, detector::carrier stream) {
  const std::lock_guard guard{carriers_mutex_};
  if (stream)
    carriers_[link] = std::move(stream);
  else
    carriers_.erase(link);
}

bool beat_dispatcher::post_news(const beat_news& news) noexcept {
  has_posted_ = true;
  return news_.push(news);
}

void beat_dispatcher::post_stranger(std::span<const unsigned char> datagram) noexcept {
  if (options_.on_stranger && strangers_.push(datagram_copy::of(datagram)))
    has_posted_ = true;
}

void beat_dispatcher::post_stream_beat(link_number link, const beat_datagram& beat) noexcept {
  if (stream_beats_.push({link, beat}))
    has_posted_ = true;
}

void beat_dispatcher::flush() noexcept {
  if (std::exchange(has_posted_, false))
    bell_.ring();
}

void beat_dispatcher::carry(const stream_beat& due) {
  const std::lock_guard guard{carriers_mutex_};
  if (const auto found = carriers_.find(due.link); found != carriers_.end())
    found->second(due.beat);
}

void beat_dispatcher::run() {
  constexpr std::uint64_t idle_us = 60'000'000;
  ::pthread_setname_np(::pthread_self(), "beat-dispatch");
  while (!ends_) {
    static_cast<void>(bell_.wait(steady_us() + idle_us));
    stream_beats_.drain([this](const stream_beat& due) { carry(due); });
    news_.drain([this](const beat_news& news) { options_.on_news(news); });
    strangers_.drain([this](const datagram_copy& datagram) { options_.on_stranger(datagram.view()); });
  }
}

} // namespace cafnode::cluster
