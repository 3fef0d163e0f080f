#include "runtime/cluster/links/side_stream.hpp"

#include "runtime/base/invariant.hpp"

#include <atomic>
#include <string>
#include <vector>

namespace cafnode::cluster {

namespace {

constexpr std::size_t frame_head_bytes = 3;

} // namespace

struct side_stream::reader {
  void take(std::string_view bytes) {
    unread.insert(unread.end(), bytes.begin(), bytes.end());
    content left{unread};
    while (left.size() >= frame_head_bytes) {
      const auto size = std::size_t{left[0]} << 8U | left[1];
      if (left.size() < frame_head_bytes + size)
        break;
      has_carried = true;
      heard(frame_kind{left[2]}, left.subspan(frame_head_bytes, size));
      left = left.subspan(frame_head_bytes + size);
    }
    unread.erase(unread.begin(), unread.end() - std::ssize(left));
  }

  on_frame heard;
  std::vector<unsigned char> unread; // less than a frame
  std::atomic<bool> has_carried{false};
  std::atomic<bool> has_ended{false};
};

side_stream::side_stream(std::shared_ptr<line> over, on_frame heard)
    : line_{std::move(over)}, reader_{std::make_shared<reader>()} {
  reader_->heard = std::move(heard);
  line_->start({[in = reader_](std::string_view bytes) { in->take(bytes); }, [in = reader_] { in->has_ended = true; }});
}

void side_stream::send(frame_kind kind, content bytes) const {
  CAFNODE_INVARIANT(bytes.size() <= frame_bytes_max, "a frame is longer than its length can say");
  thread_local std::string frame; // keeps its memory
  frame = {static_cast<char>(bytes.size() >> 8U), static_cast<char>(bytes.size() & 0xffU), static_cast<char>(kind)};
  frame.append(reinterpret_cast<const char*>(bytes.data()), bytes.size());
  line_->write(frame);
}

bool side_stream::has_ended() const noexcept {
  return reader_->has_ended;
}

bool side_stream::has_carried() const noexcept {
  return reader_->has_carried.exchange(false);
}

} // namespace cafnode::cluster
