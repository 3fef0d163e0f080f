#pragma once

#include "runtime/base/json_text.hpp"
#include "runtime/base/numeric_text.hpp"
#include "runtime/base/plain_text.hpp"

#include <array>
#include <charconv>
#include <concepts>
#include <cstring>
#include <string>
#include <utility>

namespace cafnode::gateway {

/// Writes a tick or an order, whose names are constants: `<<` escapes nothing. A usual message fits into the buffer,
/// and so costs no call into a library for each piece.
class json_buffer {
public:
  [[gnu::always_inline]] json_buffer& operator<<(std::string_view text) {
    if (has_room(text.size()))
      std::memcpy(&buffer_[std::exchange(used_, used_ + text.size())], text.data(), text.size());
    else
      spill(text);
    return *this;
  }

  json_buffer& operator<<(std::integral auto number) {
    char* at = room_for_number();
    return written_to(std::to_chars(at, at + base::numeric_chars_max, number).ptr);
  }

  json_buffer& operator<<(base::numeric number) {
    char* at = room_for_number();
    *at = '"';
    at = base::write_numeric(at + 1, number);
    *at = '"';
    return written_to(at + 1);
  }

  /// Any bytes, as a JSON string.
  [[gnu::noinline]] json_buffer& quoted(std::string_view text) {
    if (base::plain_start_of(text).size() == text.size())
      return *this << "\"" << text << "\"";
    return *this << base::json_string(text);
  }

  json_buffer& truth(bool is_true) { return is_true ? *this << "true" : *this << "false"; }

  /// Valid until more is written.
  [[nodiscard]] std::string_view view() {
    if (spilled_.empty())
      return {buffer_.data(), used_};
    spill({});
    return spilled_;
  }

  [[nodiscard]] std::string take() {
    spill({});
    return std::move(spilled_);
  }

private:
  [[nodiscard]] bool has_room(std::size_t bytes) const noexcept { return bytes < buffer_.size() - used_; }

  [[gnu::noinline]] void spill(std::string_view more) {
    spilled_.append(buffer_.data(), std::exchange(used_, 0)).append(more);
  }

  char* room_for_number() {
    if (!has_room(base::numeric_chars_max + 2)) // in quotes
      spill({});
    return &buffer_[used_];
  }

  json_buffer& written_to(const char* end) noexcept {
    used_ = static_cast<std::size_t>(end - buffer_.data());
    return *this;
  }

  std::string spilled_;
  std::size_t used_ = 0;
  std::array<char, 512> buffer_{};
};

} // namespace cafnode::gateway
