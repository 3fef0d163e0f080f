#include "runtime/net/ws_codec.hpp"
#include "tests/runtime/net/ws_peer.hpp"

#include <boost/asio/io_context.hpp>
#include <doctest/doctest.h>

#include <array>

using namespace cafnode;
using namespace std::string_literals;
using net::ws_role;
using test::server_frame;

namespace {

using input_kind = net::ws_input::kind;
using transcript = std::vector<std::string>;

constexpr std::size_t message_limit = 1'000'000;

/// A codec whose handshake is done.
struct open_codec {
  explicit open_codec(ws_role role = ws_role::client) {
    if (role == ws_role::server)
      REQUIRE(codec.accept(test::sample_ws_key, "").find("s3pPLMBiTxaQ9kYGzzhZRbK+xOo=") != std::string::npos);
    else
      REQUIRE(codec.complete_upgrade(test::key_answer_for(codec.request_upgrade("localhost", "/")), ""));
  }

  /// Takes from `unread`, in pieces, until there is an input.
  net::ws_input next(std::size_t piece = SIZE_MAX) {
    while (codec.needs_bytes() && !unread.empty()) {
      const auto count = unread.copy(codec.room().data(), std::min(piece, codec.room().size()));
      unread.remove_prefix(count);
      codec.took(count);
    }
    return codec.next();
  }

  net::ws_input read(std::string_view bytes) {
    unread = bytes;
    return next();
  }

  boost::asio::io_context loop;
  net::ws_codec codec{loop, message_limit};
  std::string_view unread;
};

transcript read_in_pieces(std::string_view bytes, std::size_t piece, ws_role role = ws_role::client) {
  open_codec reader{role};
  reader.unread = bytes;
  transcript all;
  for (auto input = reader.next(piece); input.what != input_kind::nothing; input = reader.next(piece)) {
    if (input.what == input_kind::violation || input.what == input_kind::close)
      return {(input.what == input_kind::close ? "close " : "violation ") + std::to_string(input.code)};
    all.emplace_back(input.what == input_kind::ping ? "ping" : input.payload);
  }
  return all;
}

std::string framed(std::string_view text, ws_role role) {
  base::wiped_text frame;
  open_codec{role}.codec.write_text(frame, text);
  return {frame.data(), frame.size()};
}

std::string close_frame_with(std::string_view reason) {
  base::wiped_text frame;
  open_codec{ws_role::server}.codec.write_close(frame, 1000, reason);
  return {frame.data(), frame.size()};
}

} // namespace

TEST_CASE("a client opens only for the answer to its own key") {
  for (const auto& answer : {"s3pPLMBiTxaQ9kYGzzhZRbK+xOo="s, "a\rb"s, std::string(20'000, 'x')}) {
    boost::asio::io_context loop;
    net::ws_codec codec{loop, message_limit};
    CHECK(codec.request_upgrade("localhost", "/ws").starts_with("GET /ws HTTP/1.1\r\n"));
    CHECK_FALSE(codec.complete_upgrade(answer, ""));
  }
}

TEST_CASE("frames are written and read as in the examples of RFC 6455, 5.7") {
  CHECK(framed("Hello", ws_role::server) == "\x81\x05Hello");
  CHECK(read_in_pieces("\x81\x85\x37\xfa\x21\x3d\x7f\x9f\x4d\x51\x58", 1, ws_role::server) == transcript{"Hello"});
}

TEST_CASE("a message of any length is one frame, and is read however it is cut") {
  for (const std::size_t size : {0, 1, 8, 9, 125, 126, 1024, 1025, 2047, 65535, 65536}) {
    const std::string text(size, 'x');
    CHECK(framed(text, ws_role::server) == server_frame(text));
    const auto masked = framed(text, ws_role::client);
    CHECK(masked.size() == test::client_frame(text).size());
    for (const std::size_t piece : {1, 13, 200'000})
      CHECK(read_in_pieces(masked + masked, piece, ws_role::server) == transcript{text, text});
  }
}

TEST_CASE("fragments are joined around control frames, also in the middle of a character") {
  const auto bytes = server_frame("first") + server_frame("5 \xe2", 0x01) + server_frame("there?", 0x89) +
                     server_frame("", 0x00) + server_frame("unasked", 0x8a) + server_frame("\x82\xac", 0x80) +
                     server_frame("last");
  for (std::size_t piece = 1; piece <= bytes.size(); ++piece)
    CHECK(read_in_pieces(bytes, piece) == transcript{"first", "ping", "5 \xe2\x82\xac", "last"});
}

TEST_CASE("each violation of the framing has its close code") {
  for (const auto& bytes :
       {server_frame("x", 0x91), server_frame("x", 0x87), server_frame("x", 0x8b), server_frame("x", 0x80),
        server_frame("x", 0x01) + server_frame("y"), server_frame("x", 0x0a), server_frame(std::string(126, 'x'), 0x89),
        test::client_frame("x"), "\x81\x7e\0\x7d"s, "\x81\x7f\0\0\0\0\0\0\xff\xff"s, server_frame("x", 0x88),
        server_frame("\x03\xe8\xff", 0x88)})
    CHECK(read_in_pieces(bytes, 1) == transcript{"violation 1002"});
  for (const std::uint16_t code : std::array<std::uint16_t, 6>{999, 1004, 1005, 1006, 1015, 2999})
    CHECK(read_in_pieces(server_frame(test::close_payload(code), 0x88), 1) == transcript{"violation 1002"});
  CHECK(read_in_pieces(server_frame("x"), 1, ws_role::server) == transcript{"violation 1002"});
  CHECK(read_in_pieces(server_frame("\xed\xa0\x80"), 1) == transcript{"violation 1007"});
  CHECK(read_in_pieces(server_frame("x", 0x01) + "\x80\x7f" + std::string(8, '\xff'), 1) ==
        transcript{"violation 1009"});
}

TEST_CASE("a long close reason is cut between two characters") {
  CHECK(close_frame_with(std::string(200, 'x')).size() == 2 + 125);
  CHECK(close_frame_with(std::string(122, 'x') + "\xc3\xa4").substr(2) == "\x03\xe8" + std::string(122, 'x'));
}

TEST_CASE("a close in the middle of a message ends, whatever the rest of that message is") {
  for (const auto& [rest, ending] : {std::pair{"ok", input_kind::close}, {"\xff\xff", input_kind::violation}}) {
    open_codec reader;
    CHECK(reader.read("\x81\x02").what == input_kind::nothing);
    base::wiped_text frame;
    reader.codec.write_close(frame, 1000, "");
    CHECK(reader.read(rest + server_frame("", 0x88)).what == ending);
  }
}

TEST_CASE_FIXTURE(open_codec, "a codec gives back what a big message took") {
  CHECK(read(server_frame(std::string(message_limit, 'x'))).payload.size() == message_limit);
  CHECK(codec.needs_bytes());
  CHECK(codec.capacity() <= net::ws_codec::kept_bytes_max);
}

TEST_CASE_FIXTURE(open_codec, "neither endless empty fragments nor the start of a message make a codec big") {
  for (int count = 0; count < 10'000; ++count)
    REQUIRE(read(server_frame("", count == 0 ? 0x01 : 0x00)).what == input_kind::nothing);
  CHECK(codec.capacity() <= net::ws_codec::kept_bytes_max);
  CHECK(read(server_frame(std::string(message_limit, 'x'), 0x80).substr(0, 20)).what == input_kind::nothing);
  CHECK(codec.capacity() < message_limit / 10);
}

TEST_CASE("the bytes behind a message may be read") {
  for (const std::size_t size : {0, 1023, 1024, 1025, 2048, 4092}) {
    open_codec reader;
    const auto message = reader.read(server_frame(std::string(size, 'x'))).payload;
    CHECK(std::string(message.data(), size + net::frame_padding).find('\0') == size); // a sanitizer would see
  }
}

TEST_CASE_FIXTURE(open_codec, "a message that was read stays neither in the codec nor in Beast") {
  REQUIRE(codec.needs_bytes());
  const std::string_view in_beast{codec.room().data() + 2, 7};
  const auto seen = read(server_frame("a token")).payload;
  CHECK((seen == "a token" && in_beast == "a token"));
  CHECK(codec.needs_bytes());
  CHECK((seen == std::string(7, '\0') && in_beast == seen));
}
