#include "runtime/net/send_queue.hpp"

#include "runtime/base/invariant.hpp"

#include <algorithm>
#include <cstring>

namespace cafnode::net {

namespace {

constexpr std::size_t queue_block_bytes = 2048;

} // namespace

std::size_t send_queue::capacity() const noexcept {
  std::size_t sum = 0;
  for (const auto& each : blocks_)
    sum += each.text.capacity();
  return sum;
}

std::string_view send_queue::front() const {
  CAFNODE_INVARIANT(!empty(), "the front of an empty send queue was asked for");
  const auto& first = blocks_.front();
  const std::size_t begin = next_ == 0 ? 0 : first.ends[next_ - 1].at;
  return std::string_view{first.text}.substr(begin, first.ends[next_].at - begin);
}

bool send_queue::push(std::string_view text, std::uint64_t mark) {
  if (text.size() > bytes_max_ - bytes_ || messages_ == messages_max)
    return false;
  if (blocks_.empty() || blocks_.back().text.size() + text.size() > blocks_.back().text.capacity()) {
    if (empty())
      blocks_.clear();
    blocks_.emplace_back().text.reserve(std::max(text.size(), queue_block_bytes));
  }
  auto& last = blocks_.back();
  last.text.append(text);
  last.ends.push_back({last.text.size(), mark});
  bytes_ += text.size();
  ++messages_;
  return true;
}

void send_queue::pop() {
  const auto written = front();
  auto& first = blocks_.front();
  bytes_ -= written.size();
  ::explicit_bzero(first.text.data() + (written.data() - first.text.data()), written.size());
  --messages_;
  if (++next_ < first.ends.size())
    return;
  next_ = 0;
  first.text.clear();
  first.ends.clear();
  if (!empty() || first.text.capacity() + first.ends.capacity() * sizeof(message_end) > kept_bytes_max)
    blocks_.pop_front();
}

} // namespace cafnode::net
