#include "runtime/net/ws_codec.hpp"

#include "runtime/base/json_text.hpp"
#include "runtime/net/memory_stream.hpp"

#include <boost/beast/websocket/stream.hpp>

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

namespace cafnode::net {

namespace http = boost::beast::http;
namespace websocket = boost::beast::websocket;

namespace {

constexpr std::size_t message_room_min = 1024;
constexpr std::size_t trusted_bytes_max = std::size_t{64} << 10U; // reserved on the word of a header alone
constexpr std::size_t masking_bytes = 1024;
constexpr std::size_t close_reason_bytes_max = 123;
constexpr std::uint16_t ws_bad_gateway = 1014;

using message_buffer = std::vector<char, base::wiping_allocator<char>>;

/// The reason, if these bytes end with a server's close frame of code 1014. IANA has registered that code after RFC
/// 6455, and Beast refuses it.
std::optional<std::string_view> bad_gateway_reason(std::string_view bytes) {
  const auto code_at = bytes.rfind("\x03\xf6");
  if (code_at == std::string_view::npos || code_at < 2 || bytes[code_at - 2] != '\x88' ||
      static_cast<unsigned char>(bytes[code_at - 1]) != bytes.size() - code_at)
    return std::nullopt;
  const auto reason = bytes.substr(code_at + 2);
  return base::is_utf8(reason) ? std::optional{reason} : std::nullopt;
}

} // namespace

struct ws_codec::state {
  explicit state(boost::asio::io_context& loop) : below{loop} {}

  [[nodiscard]] bool has_input() const noexcept { return was_pinged || has_message || ending; }

  /// Afterwards it has an input, or Beast waits for bytes.
  void read_ahead() {
    if (std::exchange(is_message_lent, false))
      wipe_message();
    while (!has_input()) {
      if (!below.room().empty() && unread.empty())
        return;
      if (!below.room().empty())
        pass_unread();
      else if (!is_reading && !is_closing)
        start_read();
      else // Beast's read and close wait for each other, after invalid text while closing
        end(websocket::error::bad_frame_payload);
    }
  }

  void wipe_message() {
    if (message.size() > kept_bytes_max)
      message = message_buffer{};
    else if (!message.empty())
      ::explicit_bzero(message.data(), message_bytes);
    message_bytes = 0;
  }

  void pass_unread() {
    const auto count = unread.copy(below.room().data(), below.room().size());
    unread = unread.substr(count);
    took(count);
  }

  void took(std::size_t count) {
    // A larger read goes to the message buffer, which may move, and has no close frame.
    const auto* start = below.room().data();
    last_read = start == message.data() + message_bytes ? std::string_view{} : std::string_view{start, count};
    below.took(count);
  }

  void start_read() {
    const auto room = std::clamp(stream.read_size_hint(message_room_min), message_room_min, trusted_bytes_max);
    message.resize(std::max(message.size(), message_bytes + room + frame_padding));
    is_reading = true;
    stream.async_read_some(boost::asio::buffer(message, message.size() - frame_padding) + message_bytes,
                           [this](const error_code& error, std::size_t count) { on_read(error, count); });
    below.run();
  }

  void on_read(const error_code& error, std::size_t count) {
    is_reading = false;
    if (is_closing)
      return;
    if (error)
      return end(error);
    message_bytes += count;
    has_message = stream.is_message_done();
  }

  void end(const error_code& error) {
    const auto end_with = [this](ws_input::kind kind, std::uint16_t code, std::string_view text) {
      ending_text = text;
      ending = ws_input{kind, ending_text, code};
    };
    if (const auto& peer = stream.reason(); !error || error == websocket::error::closed)
      return end_with(ws_input::kind::close, peer.code, {peer.reason.data(), peer.reason.size()});
    if (const auto reason = error == websocket::error::bad_close_code ? bad_gateway_reason(last_read) : std::nullopt)
      return end_with(ws_input::kind::close, ws_bad_gateway, *reason);
    if (error == websocket::error::message_too_big)
      return end_with(ws_input::kind::violation, ws_too_big, "a message beyond the limit");
    end_with(ws_input::kind::violation,
             error == websocket::error::bad_frame_payload ? ws_invalid_text : ws_protocol_error, error.message());
  }

  memory_stream below;
  websocket::stream<memory_stream&, false> stream{below};
  base::wiped_text unread; // came with the handshake
  std::string_view last_read;
  message_buffer message;
  message_buffer kept_message;
  std::size_t message_bytes = 0;
  std::optional<ws_input> ending;
  std::string ending_text;
  bool is_reading = false;
  bool is_closing = false;
  bool was_pinged = false;
  bool has_message = false;
  bool is_message_lent = false;
};

ws_codec::ws_codec(boost::asio::io_context& loop, std::size_t message_bytes_max)
    : state_{std::make_unique<state>(loop)} {
  auto& stream = state_->stream;
  stream.read_message_max(message_bytes_max);
  stream.auto_fragment(false);
  stream.write_buffer_bytes(masking_bytes);
  stream.control_callback([codec = state_.get()](websocket::frame_type type, boost::beast::string_view /*payload*/) {
    codec->was_pinged = codec->was_pinged || type == websocket::frame_type::ping;
  });
}

ws_codec::~ws_codec() = default;

// -- the handshake ----------------------------------------------------------------------------------------------------

/// The HTTP server has read and checked the request (`why_no_websocket`).
base::wiped_text ws_codec::accept(std::string_view key, std::string_view protocol) {
  websocket::request_type request{http::verb::get, "/", 11};
  request.set(http::field::host, "caf-node");
  request.set(http::field::upgrade, "websocket");
  request.set(http::field::connection, "upgrade");
  request.set(http::field::sec_websocket_version, "13");
  request.set(http::field::sec_websocket_key, key);
  state_->stream.set_option(
      websocket::stream_base::decorator([protocol = std::string{protocol}](websocket::response_type& response) {
        response.set(http::field::server, "caf-node");
        if (!protocol.empty())
          response.set(http::field::sec_websocket_protocol, protocol);
      }));
  error_code error;
  state_->stream.accept(request, error);
  if (error)
    state_->end(error);
  return state_->below.take_written();
}

base::wiped_text ws_codec::request_upgrade(std::string_view host, std::string_view path) {
  state_->stream.set_option(websocket::stream_base::decorator(
      [](websocket::request_type& request) { request.set(http::field::user_agent, "caf-node"); }));
  state_->stream.async_handshake(host, path, [](const error_code& /*shown_by_is_open*/) {});
  state_->below.run();
  state_->below.wipe_after_writing();
  return state_->below.take_written();
}

/// Beast gets only what it checks. It would wait for a body that a 101 announces, and refuses long heads.
bool ws_codec::complete_upgrade(std::string_view accept, std::string_view first_frames) {
  state_->unread = "HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\nConnection: upgrade\r\n";
  state_->unread.append("Sec-WebSocket-Accept: ").append(accept).append("\r\n\r\n");
  while (!state_->unread.empty() && !room().empty())
    state_->pass_unread();
  state_->unread = first_frames;
  return state_->stream.is_open();
}

// -- reading ----------------------------------------------------------------------------------------------------------

bool ws_codec::needs_bytes() {
  state_->read_ahead();
  return !state_->has_input();
}

std::span<char> ws_codec::room() const noexcept {
  return state_->below.room();
}

void ws_codec::took(std::size_t count) {
  if (count > 0)
    state_->took(count);
}

ws_input ws_codec::next() {
  if (needs_bytes())
    return {};
  if (state_->ending)
    return *state_->ending;
  if (std::exchange(state_->was_pinged, false))
    return {ws_input::kind::ping};
  state_->has_message = false;
  state_->is_message_lent = true;
  return {state_->stream.got_text() ? ws_input::kind::text : ws_input::kind::binary,
          {state_->message.data(), state_->message_bytes}};
}

void ws_codec::keep_message() {
  if (state_->is_message_lent)
    state_->kept_message = std::exchange(state_->message, {});
}

std::size_t ws_codec::capacity() const noexcept {
  return state_->message.size();
}

// -- writing ----------------------------------------------------------------------------------------------------------

void ws_codec::write_text(base::wiped_text& out, std::string_view text) {
  error_code closed; // the reading side reports why
  state_->below.gather(out, [&] { state_->stream.write(boost::asio::buffer(text), closed); });
}

void ws_codec::write_ping(base::wiped_text& out) {
  error_code closed;
  if (state_->stream.is_open())
    state_->below.gather(out, [&] { state_->stream.ping({}, closed); });
}

void ws_codec::write_replies(base::wiped_text& out) {
  out += state_->below.take_written();
}

void ws_codec::write_close(base::wiped_text& out, std::uint16_t code, std::string_view reason) {
  reason = reason.substr(0, close_reason_bytes_max);
  while (!base::is_utf8(reason))
    reason.remove_suffix(1);
  if (state_->stream.is_open()) {
    websocket::close_reason ours{code};
    ours.reason.assign(reason.begin(), reason.end());
    state_->is_closing = true;
    state_->stream.async_close(ours, [codec = state_.get()](const error_code& error) { codec->end(error); });
    state_->below.run();
  }
  write_replies(out);
}

} // namespace cafnode::net
