#include "chaos/strategies/stream_reader.hpp"

#include <fmt/format.h>

namespace cafnode::chaos {

stream_reader::stream_reader(strategy_history& history, std::string name, std::string key, std::uint64_t stream,
                             std::uint64_t after)
    : history_{history}, place_{history.readings.size()}, stream_id_{stream}, number_{after} {
  history.readings.push_back({std::move(name), std::move(key), after});
}

void stream_reader::read(const std::shared_ptr<const orders::order_stream>& stream, const std::string& node,
                         std::int64_t at_us) {
  constexpr std::size_t page_size = 7;
  auto& log = reading();
  if (!stream || !log.trouble.empty())
    return;
  const bool resumes = last_ && last_ != stream;
  last_ = stream;
  if (stream->id() != stream_id_) { // no run recovers its log
    log.trouble = fmt::format("{} has the stream {}, not {}", node, stream->id(), stream_id_);
    return;
  }
  if (resumes)
    ++history_.teeth[stream->last(log.key) < number_ ? "stream_awaited" : "stream_resumed"];
  while (stream->last(log.key) > number_) {
    const auto page = stream->after(log.key, number_, page_size);
    if (!page || page->empty()) { // no run has more events than are kept
      log.trouble = fmt::format("{} does not have the events after {}", node, number_);
      return;
    }
    for (const auto& each : *page)
      log.events.push_back({each, at_us, node});
    number_ += page->size();
  }
}

} // namespace cafnode::chaos
