#include "runtime/net/ws_frame.hpp"

#include "runtime/base/json_text.hpp"
#include "runtime/net/ws_link.hpp"

#include <algorithm>
#include <array>
#include <cstring>
#include <utility>

namespace cafnode::net {

namespace {

constexpr unsigned final_bit = 0x80;
constexpr unsigned reserved_bits = 0x70;
constexpr unsigned opcode_bits = 0x0f;
constexpr unsigned mask_bit = 0x80;
constexpr std::size_t short_length_max = 125; // also the longest payload of a control frame
constexpr std::size_t two_bytes_follow = 126;
constexpr std::size_t eight_bytes_follow = 127;
constexpr std::size_t close_code_bytes = 2;
constexpr std::size_t mask_bytes = 4;
constexpr std::size_t read_bytes_min = 2048;
constexpr std::size_t trusted_bytes_max = std::size_t{64} << 10U; // reserved on the word of a header alone

/// The bytes that a length takes behind the first two of a header.
std::size_t extended_bytes_for(std::uint64_t length) noexcept {
  return length <= short_length_max ? 0 : length <= 0xffff ? 2 : 8;
}

std::uint64_t read_big_endian(std::string_view bytes) noexcept {
  std::uint64_t value = 0;
  for (const char each : bytes)
    value = value << 8U | static_cast<unsigned char>(each);
  return value;
}

/// Masks or unmasks a payload with the key that stands right before it.
void apply_mask(char* payload, std::size_t size) noexcept {
  const char* key = payload - mask_bytes;
  std::uint32_t half = 0;
  std::memcpy(&half, key, mask_bytes);
  const auto whole = std::uint64_t{half} << 32U | half;
  std::size_t at = 0;
  for (std::uint64_t word = 0; at + sizeof word <= size; at += sizeof word) {
    std::memcpy(&word, payload + at, sizeof word);
    word ^= whole;
    std::memcpy(payload + at, &word, sizeof word);
  }
  for (; at < size; ++at)
    payload[at] = static_cast<char>(payload[at] ^ key[at % mask_bytes]);
}

ws_input violated(std::string_view how, std::uint16_t code = ws_protocol_error) noexcept {
  return {ws_input::kind::violation, how, code};
}

/// 1012 to 1014 were registered with IANA after RFC 6455. Codes from 5000 on are undefined, and pass.
bool is_close_code(std::uint16_t code) noexcept {
  return (code >= 1000 && code <= 1003) || (code >= 1007 && code <= 1014) || code >= 3000;
}

ws_input read_close(std::string_view payload) {
  if (payload.empty())
    return {ws_input::kind::close};
  const auto code = static_cast<std::uint16_t>(read_big_endian(payload.substr(0, close_code_bytes)));
  if (payload.size() < close_code_bytes || !is_close_code(code))
    return violated("a close code that does not exist");
  payload.remove_prefix(close_code_bytes);
  if (!base::is_utf8(payload))
    return violated("a close reason that is not UTF-8");
  return {ws_input::kind::close, payload, code};
}

} // namespace

void append_frame(base::wiped_text& out, ws_opcode opcode, std::string_view payload,
                  std::optional<std::uint32_t> mask) {
  const auto extended = extended_bytes_for(payload.size());
  const auto length = extended == 0 ? payload.size() : extended == 2 ? two_bytes_follow : eight_bytes_follow;
  std::array<char, 2 + 8 + mask_bytes> head{static_cast<char>(final_bit | static_cast<unsigned>(opcode)),
                                            static_cast<char>((mask ? mask_bit : 0U) | length)};
  std::size_t filled = 2;
  for (auto left = extended; left > 0; --left)
    head[filled++] = static_cast<char>(payload.size() >> (8 * (left - 1)));
  if (mask) {
    std::memcpy(&head[filled], &*mask, mask_bytes);
    filled += mask_bytes;
  }
  out.append(head.data(), filled).append(payload);
  if (mask)
    apply_mask(out.data() + out.size() - payload.size(), payload.size());
}

std::string close_payload(std::uint16_t code, std::string_view reason) {
  if (code == 0)
    return {};
  reason = reason.substr(0, short_length_max - close_code_bytes);
  while (!base::is_utf8(reason))
    reason.remove_suffix(1);
  return std::string{static_cast<char>(code >> 8U), static_cast<char>(code)}.append(reason);
}

/// What the first two bytes of a frame say.
struct ws_reader::header {
  unsigned char first;
  unsigned char second;

  [[nodiscard]] ws_opcode opcode() const noexcept { return static_cast<ws_opcode>(first & opcode_bits); }

  [[nodiscard]] bool is_final() const noexcept { return (first & final_bit) != 0; }

  [[nodiscard]] bool is_control() const noexcept { return opcode() >= ws_opcode::close; }

  [[nodiscard]] bool is_masked() const noexcept { return (second & mask_bit) != 0; }

  [[nodiscard]] std::size_t short_length() const noexcept { return second & ~mask_bit; }

  [[nodiscard]] std::size_t extended_bytes() const noexcept {
    return short_length() <= short_length_max ? 0 : short_length() == two_bytes_follow ? 2 : 8;
  }
};

std::size_t ws_reader::capacity() const noexcept {
  return bytes_.empty() ? 0 : bytes_.size() - frame_padding;
}

std::span<char> ws_reader::room() {
  if (at_ != message_bytes_)
    compact();
  const auto announced = std::min(at_ + wanted_, end_ + trusted_bytes_max);
  if (const auto needed = std::max(announced, end_ + read_bytes_min); needed > capacity())
    bytes_.resize(needed + frame_padding);
  return {bytes_.data() + end_, capacity() - end_};
}

void ws_reader::take(std::string_view bytes) {
  while (!bytes.empty()) {
    const auto into = room();
    const auto count = bytes.copy(into.data(), into.size());
    took(count);
    bytes.remove_prefix(count);
  }
}

/// Moves the unfinished message and the unread bytes to the front.
void ws_reader::compact() noexcept {
  char* front = bytes_.data();
  if (message_at_ != 0)
    std::memmove(front, front + message_at_, message_bytes_);
  std::memmove(front + message_bytes_, front + at_, end_ - at_);
  const auto freed = at_ - message_bytes_;
  at_ -= freed;
  end_ -= freed;
  ::explicit_bzero(front + end_, freed);
  message_at_ = wiped_ = 0;
}

void ws_reader::release() noexcept {
  if (unfinished_ || at_ == wiped_)
    return;
  ::explicit_bzero(bytes_.data() + wiped_, at_ - wiped_);
  wiped_ = at_;
  if (at_ != end_)
    return;
  wiped_ = at_ = end_ = 0;
  if (capacity() > kept_bytes_max)
    decltype(bytes_){}.swap(bytes_);
}

ws_input ws_reader::next() {
  if (needs_bytes())
    return {};
  char* frame = bytes_.data() + at_;
  const header head{static_cast<unsigned char>(frame[0]), static_cast<unsigned char>(frame[1])};
  if (const auto start = check_start(head); start.what == ws_input::kind::violation)
    return start;
  const auto extended = head.extended_bytes();
  const auto header_bytes = header_bytes_min + extended + (head.is_masked() ? mask_bytes : 0);
  wanted_ = header_bytes;
  if (needs_bytes())
    return {};
  const auto length = extended == 0 ? head.short_length() : read_big_endian({frame + header_bytes_min, extended});
  if (extended != extended_bytes_for(length))
    return violated("a length that is not in its shortest form");
  if (!head.is_control() && length > std::min(message_bytes_max_, bytes_.max_size()) - message_bytes_)
    return violated("a message beyond the limit", ws_too_big);
  wanted_ += length;
  if (needs_bytes())
    return {};
  at_ += std::exchange(wanted_, header_bytes_min);
  if (head.is_masked())
    apply_mask(frame + header_bytes, length);
  const std::string_view payload{frame + header_bytes, length};
  if (!head.is_control())
    return add_to_message(head, payload);
  if (head.opcode() == ws_opcode::close)
    return read_close(payload);
  return head.opcode() == ws_opcode::ping ? ws_input{ws_input::kind::ping, payload} : ws_input{};
}

ws_input ws_reader::check_start(const header& head) const {
  if ((head.first & reserved_bits) != 0)
    return violated("a frame with a reserved bit");
  if (head.opcode() > (head.is_control() ? ws_opcode::pong : ws_opcode::binary))
    return violated("a frame with an unknown opcode");
  if (head.is_masked() != (role_ == ws_role::server))
    return violated(head.is_masked() ? "a masked frame" : "a frame without a mask");
  if (head.is_control() && (!head.is_final() || head.extended_bytes() != 0))
    return violated("a control frame that is fragmented or too long");
  if (!head.is_control() && (head.opcode() == ws_opcode::continuation) != unfinished_.has_value())
    return violated(unfinished_ ? "a new message before the last one ended" : "a continuation of no message");
  return {};
}

ws_input ws_reader::add_to_message(const header& head, std::string_view payload) {
  if (unfinished_) {
    std::memmove(bytes_.data() + message_at_ + message_bytes_, payload.data(), payload.size());
  } else {
    unfinished_ = head.opcode();
    message_at_ = at_ - payload.size();
  }
  message_bytes_ += payload.size();
  if (!head.is_final())
    return {};
  const std::string_view message{bytes_.data() + std::exchange(message_at_, 0), std::exchange(message_bytes_, 0)};
  if (std::exchange(unfinished_, std::nullopt) == ws_opcode::binary)
    return {ws_input::kind::binary, message};
  if (!base::is_utf8(message))
    return violated("a text that is not UTF-8", ws_invalid_text);
  return {ws_input::kind::text, message};
}

} // namespace cafnode::net
