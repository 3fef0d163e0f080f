#include "runtime/net/ws_outbox.hpp"

namespace cafnode::net {

namespace {

constexpr std::size_t control_bytes_max = 1024;

} // namespace

void ws_outbox::add_ping() {
  if (control_frames_.size() <= control_bytes_max)
    codec_.write_ping(control_frames_);
}

void ws_outbox::add_pongs() {
  if (control_frames_.size() > control_bytes_max) // only the latest ping needs an answer (RFC 6455, 5.5.3)
    control_frames_.clear();
  codec_.write_replies(control_frames_);
}

void ws_outbox::add_last_reply() {
  queue_ = send_queue{bytes_max_};
  close_.reset();
  codec_.write_replies(control_frames_);
}

void ws_outbox::batch_message(std::string_view text) {
  codec_.write_text(batch_, text);
  batched_message_bytes_ += text.size();
}

void ws_outbox::batch_waiting(const std::function<bool(std::uint64_t)>& may_write) {
  batch_ += control_frames_;
  control_frames_.clear();
  for (; !queue_.empty() && batch_.size() < batch_bytes; queue_.pop())
    if (queue_.front_mark() == 0 || may_write(queue_.front_mark()))
      batch_message(queue_.front());
  if (queue_.empty() && close_) {
    codec_.write_close(batch_, close_->first, close_->second);
    close_.reset();
  }
}

void ws_outbox::clear_batch() noexcept {
  if (batch_.capacity() > send_queue::kept_bytes_max)
    base::wiped_text{}.swap(batch_);
  ::explicit_bzero(batch_.data(), batch_.size()); // a mask hides no secret
  batch_.clear();
  written_ = batched_message_bytes_ = 0;
}

void ws_outbox::clear() noexcept {
  queue_ = send_queue{bytes_max_};
  clear_batch();
}

} // namespace cafnode::net
