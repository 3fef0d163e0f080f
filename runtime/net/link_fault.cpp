#include "runtime/net/link_fault.hpp"

#include <boost/asio/error.hpp>
#include <fmt/format.h>

#include <cerrno>

namespace cafnode::net {

namespace asio = boost::asio;

std::string_view to_string(close_cause cause) noexcept {
  switch (cause) {
  case close_cause::by_us:
    return "by_us";
  case close_cause::by_peer:
    return "by_peer";
  case close_cause::reset:
    return "reset";
  case close_cause::resolve_failed:
    return "resolve_failed";
  case close_cause::refused:
    return "refused";
  case close_cause::tls_failed:
    return "tls_failed";
  case close_cause::upgrade_refused:
    return "upgrade_refused";
  case close_cause::timed_out:
    return "timed_out";
  case close_cause::protocol_error:
    return "protocol_error";
  case close_cause::frame_too_big:
    return "frame_too_big";
  case close_cause::queue_full:
    return "queue_full";
  case close_cause::proxy_failed:
    return "proxy_failed";
  case close_cause::proxy_refused:
    return "proxy_refused";
  }
  return "unknown";
}

bool is_tls_fault(const boost::system::error_code& error, const tls_session* tls) {
  return tls != nullptr && error == boost::system::error_code{EPROTO, boost::system::system_category()};
}

close_info judge_link_error(const boost::system::error_code& error, const std::string& where, const std::string& doing,
                            const tls_session* tls) {
  if (is_tls_fault(error, tls))
    return {close_cause::tls_failed, 0, {}, fmt::format("TLS with {} failed, {}: {}", where, doing, tls->fault())};
  if (error == asio::error::eof)
    return {close_cause::reset, 0, {}, fmt::format("{} ended the connection without a close frame, {}", where, doing)};
  return {close_cause::reset, 0, {}, fmt::format("the connection to {} broke, {}: {}", where, doing, error.message())};
}

} // namespace cafnode::net
