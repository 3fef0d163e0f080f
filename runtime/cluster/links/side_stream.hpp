#pragma once

#include "runtime/cluster/links/line.hpp"

#include <cstdint>
#include <memory>
#include <span>

namespace cafnode::cluster {

/// Append, never renumber: nodes of other versions read it.
enum class frame_kind : std::uint8_t {
  ping = 1, // shows that the stream carries
  beat = 2,
  log = 3 // a consensus::packet
};

/// The second stream of a link, for what must not wait behind the messages of actors. A frame is two bytes of length,
/// one of kind, and its content. Any thread.
class side_stream {
public:
  static constexpr std::size_t frame_bytes_max = 0xffff;

  using content = std::span<const unsigned char>;

  /// On the thread of the line; `kind` may be one that this version does not know.
  using on_frame = std::function<void(frame_kind kind, content bytes)>;

  side_stream(std::shared_ptr<line> over, on_frame heard);

  /// `bytes` are frame_bytes_max at most.
  void send(frame_kind kind, content bytes = {}) const;

  void cut() const noexcept { line_->cut(); }

  [[nodiscard]] bool has_ended() const noexcept;

  /// Whether a frame came since the last call.
  [[nodiscard]] bool has_carried() const noexcept;

private:
  struct reader;

  std::shared_ptr<line> line_;
  std::shared_ptr<reader> reader_;
};

} // namespace cafnode::cluster
