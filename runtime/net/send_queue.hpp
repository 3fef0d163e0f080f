#pragma once

#include "runtime/base/wiped_text.hpp"

#include <cstddef>
#include <cstdint>
#include <list>
#include <string_view>
#include <vector>

namespace cafnode::net {

/// Messages that wait to be written, in order, within a bound on their bytes. Small messages share a block, and the
/// last block is kept, so the steady path allocates nothing. What was written is wiped, for it may have been a secret.
/// Pure: it knows no socket.
class send_queue {
public:
  explicit send_queue(std::size_t bytes_max) : bytes_max_{bytes_max} {}

  /// Bytes accepted and not yet popped.
  [[nodiscard]] std::size_t bytes() const noexcept { return bytes_; }

  [[nodiscard]] bool empty() const noexcept { return messages_ == 0; }

  /// The oldest message. It stays where it is until pop().
  [[nodiscard]] std::string_view front() const;

  /// What it was pushed with.
  [[nodiscard]] std::uint64_t front_mark() const { return blocks_.front().ends[next_].mark; }

  /// Copies `text` behind the others; false, and nothing taken, where that would exceed a bound.
  [[nodiscard]] bool push(std::string_view text, std::uint64_t mark = 0);

  /// Drops the oldest message, which has been written.
  void pop();

  /// Messages that may wait, since even empty ones take room.
  static constexpr std::size_t messages_max = std::size_t{1} << 16U;

  /// What an empty queue may keep of its memory.
  static constexpr std::size_t kept_bytes_max = 4096;

  /// Memory held, for tests.
  [[nodiscard]] std::size_t capacity() const noexcept;

private:
  struct message_end {
    std::size_t at;
    std::uint64_t mark;
  };

  struct block {
    base::wiped_text text;
    std::vector<message_end> ends;
  };

  std::size_t bytes_max_;
  std::size_t bytes_ = 0;
  std::size_t messages_ = 0;
  std::list<block> blocks_; // none grows, so a long queue takes little more than its bytes
  std::size_t next_ = 0;    // index of the oldest message in the first block
};

} // namespace cafnode::net
