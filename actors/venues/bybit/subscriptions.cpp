#include "actors/venues/bybit/subscriptions.hpp"

#include "actors/venues/bybit/encode.hpp"

namespace cafnode::bybit {

void subscriptions::on_answer(const frame_head& head) {
  answered(head.request_id(), head.is_ok(), head.message,
           head.message.find("already subscribed") != std::string_view::npos);
}

void subscriptions::send_request(bool subscribes, venues::request_id id, std::span<const std::string> names) {
  link().send(private_lane, write_topics(subscribes ? "subscribe" : "unsubscribe", id, names));
}

std::string subscriptions::instrument_of(std::string_view name) const {
  return std::string{name.substr(name.rfind('.') + 1)};
}

/// A spot ticker has its bid and ask from a book.
std::vector<std::string> subscriptions::helpers_of(std::string_view name) const {
  if (link().config().own.bybit.category != venues::bybit_category::spot || kind_of_topic(name) != topic_kind::ticker)
    return {};
  return {"orderbook.1." + instrument_of(name)};
}

std::string_view subscriptions::why_too_many(std::size_t, std::size_t bytes) const {
  return bytes > topic_bytes_max
             ? "the channels of one connection have more than 21000 characters: spread them over several"
             : "";
}

} // namespace cafnode::bybit
