#pragma once

#include "runtime/net/dialer.hpp"
#include "runtime/net/ws_link.hpp"
#include "runtime/net/ws_stream.hpp"

#include <memory>
#include <optional>
#include <string>
#include <string_view>

namespace cafnode::net {

/// The state behind a ws_link. Its asynchronous steps keep it alive, so that a link can be destroyed at any stage; the
/// handler is let go first. Includes Beast: only for this folder's own .cpp files.
class link_core final : public ws_stream_owner, public std::enable_shared_from_this<link_core> {
public:
  link_core(boost::asio::io_context& io, dial_options options, link_limits limits, ws_link_handler& handler);

  [[nodiscard]] std::string_view frame() const noexcept { return frame_; }

  [[nodiscard]] std::size_t queued_bytes() const noexcept { return ws_ ? ws_->queued_bytes() : 0; }

  [[nodiscard]] std::uint64_t bytes_received() const noexcept { return ws_ ? ws_->bytes_received() : 0; }

  [[nodiscard]] std::chrono::microseconds upgrade_time() const noexcept { return upgrade_time_; }

  [[nodiscard]] std::int64_t upgrade_date_ms() const noexcept { return upgrade_date_ms_; }

  [[nodiscard]] std::string where() const;

  void open();
  void proven();
  void acquit();

  void discard_unsent() noexcept { discards_unsent_ = true; }

  void read_next();
  void read_backlog();
  bool send(std::string_view text, std::uint64_t mark);
  void close(std::uint16_t code, std::string_view reason);

  /// The owner has gone: drops the connection and calls nobody any more.
  void abandon();

private:
  using time_point = std::chrono::steady_clock::time_point;

  enum class phase {
    idle,
    dialing,
    upgrading,
    open,
    broken, // nothing can be written any more; what the peer sent before is still read
    closing,
    closed,
  };

  void on_dialed(dialer::outcome dialed);
  void on_answer() override;
  [[nodiscard]] bool declined();
  void on_message(std::string_view message, bool is_text) override;
  void on_ping() override;
  void on_ended(const ws_ending& how) override;
  bool may_write(std::uint64_t mark) override;
  void on_write_failed() override;
  [[nodiscard]] close_info judge_break() const;
  [[nodiscard]] close_info judge_full(std::size_t more) const;
  void arm(time_point at);
  void on_timer();
  void drop();
  void finish(close_info info);
  [[nodiscard]] close_info judge(const ws_ending& how, const std::string& doing) const;

  boost::asio::io_context& io_;
  dial_options options_;
  link_limits limits_;
  ws_link_handler* handler_; // none once the owner has gone or heard the last call
  phase phase_ = phase::idle;
  bool reading_ = false;
  bool discards_unsent_ = false;
  std::chrono::milliseconds allowed_{}; // what the deadline left for this address
  time_point upgrade_asked_at_{};
  std::chrono::microseconds upgrade_time_{};
  std::int64_t upgrade_date_ms_ = 0;
  std::shared_ptr<dialer> dialer_;
  std::unique_ptr<address_trial> trial_; // once there is a connection
  handshake_gate::place place_;          // until the upgrade is done
  std::unique_ptr<upgrade_head> answer_; // likewise
  std::optional<ws_stream> ws_;
  std::unique_ptr<steady_timer> timer_; // only while there is something to time
  std::string_view frame_;
};

} // namespace cafnode::net
