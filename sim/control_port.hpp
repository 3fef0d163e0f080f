#pragma once

#include "runtime/base/secret.hpp"
#include "sim/audit_buffer.hpp"
#include "sim/host/exchange_front.hpp"
#include "sim/line/line.hpp"
#include "sim/wire/listener.hpp"
#include "sim/wire/tls_identity.hpp"

#include <cstdint>
#include <map>
#include <memory>
#include <optional>

namespace cafnode::sim {

/// Who can reach the control API, and what it serves beside the exchange's own routes.
struct control_options {
  std::string address = "127.0.0.1";
  base::secret token;                  // every call has to show it; empty: only calls for loopback are served
  tls_server tls;                      // null: plain
  const audit_buffer* audit = nullptr; // for GET /audit; outlives the port
};

/// The port of the control API: HTTP, one JSON answer a call. There are 64 places for callers.
class control_port final : public line_events {
public:
  explicit control_port(exchange_front& front) noexcept : front_{front} {}

  [[nodiscard]] std::optional<listen_fault> start(boost::asio::io_context& io, std::uint16_t port,
                                                  control_options options);
  void stop();

  [[nodiscard]] std::uint16_t port() const { return listener_ ? listener_->port() : std::uint16_t{0}; }

private:
  static constexpr std::size_t callers_max = 64;

  void on_call(line& from, http_call call) override;
  void on_message(line& from, std::string_view text) override;
  void on_oversized(line& from) override;
  void on_too_slow(line& from) override;
  void on_closed(line& from, const close_report& why) override;
  [[nodiscard]] control_answer answer(http_call call);
  [[nodiscard]] control_answer audit_page(std::string_view query) const;
  void on_accept(boost::asio::ip::tcp::socket socket);

  exchange_front& front_;
  control_options options_;
  std::shared_ptr<listener> listener_;
  std::map<std::uint64_t, std::shared_ptr<line>> callers_; // oldest first
  std::uint64_t next_caller_ = 1;
};

} // namespace cafnode::sim
