#include "actors/orders/early_stream.hpp"

#include "actors/orders/trading_thread.hpp"

#include <utility>

namespace cafnode::orders {

early_stream::cursor::cursor(std::shared_ptr<early_stream> stream, std::string key)
    : stream_{std::move(stream)}, counted_{stream_->readers_}, key_{std::move(key)} {
  read_ = stream_->published_;
}

shared_event early_stream::cursor::next() {
  const auto& events = stream_->events_;
  const auto dropped = stream_->published_ - events.size();
  for (read_ = std::max(read_, dropped); read_ < stream_->published_;)
    if (const auto& event = events[read_++ - dropped]; key_.empty() || event->order.key == key_)
      return event;
  return nullptr;
}

void early_stream::publish(order_event event) {
  auto shared = std::make_shared<const order_event>(std::move(event));
  events_.push_back(std::move(shared));
  ++published_;
  if (events_.size() > events_kept)
    events_.pop_front();
  if (wake_)
    wake_();
}

void early_stream::on_change(std::function<void()> wake) {
  on_trading_thread([&] { wake_ = std::move(wake); });
}

} // namespace cafnode::orders
