#include "runtime/net/ws_frame.hpp"
#include "runtime/net/ws_link.hpp"
#include "tests/support/net_peer.hpp"

#include <doctest/doctest.h>

#include <array>
#include <bit>

using namespace cafnode;
using namespace std::string_literals;
using net::ws_role;
using test::server_frame;

namespace {

using input_kind = net::ws_input::kind;
using transcript = std::vector<std::string>;

constexpr std::size_t message_limit = 1'000'000;

transcript read_in_pieces(std::string_view bytes, std::size_t piece, ws_role role = ws_role::client) {
  net::ws_reader reader{role, message_limit};
  transcript all;
  for (std::size_t at = 0; at < bytes.size(); at += piece) {
    for (reader.take(bytes.substr(at, piece)); !reader.needs_bytes(); reader.release()) {
      const auto input = reader.next();
      if (input.what == input_kind::violation)
        return {"violation " + std::to_string(input.code)};
      if (input.what != input_kind::nothing)
        all.push_back((input.what == input_kind::ping ? "ping " : "") + std::string{input.payload});
    }
  }
  return all;
}

std::string framed(std::string_view text, std::optional<std::uint32_t> mask) {
  base::wiped_text frame;
  net::append_frame(frame, net::ws_opcode::text, text, mask);
  return {frame.data(), frame.size()};
}

std::string_view pass_through(net::ws_reader& reader, const std::string& text) {
  reader.release();
  reader.take(server_frame(text));
  return reader.next().payload;
}

} // namespace

TEST_CASE("frames are written and read as in the examples of RFC 6455, 5.7") {
  const auto masked = "\x81\x85\x37\xfa\x21\x3d\x7f\x9f\x4d\x51\x58"s;
  CHECK(framed("Hello", std::nullopt) == "\x81\x05Hello");
  CHECK(framed("Hello", std::bit_cast<std::uint32_t>(std::array{'\x37', '\xfa', '\x21', '\x3d'})) == masked);
  CHECK(read_in_pieces(masked, 1, ws_role::server) == transcript{"Hello"});
}

TEST_CASE("frames with each form of length are read, however they are cut") {
  for (const std::size_t size : {0, 1, 8, 9, 125, 126, 2047, 65535, 65536}) {
    const std::string text(size, 'x');
    CHECK(framed(text, std::nullopt) == server_frame(text));
    for (const std::size_t piece : {1, 13, 200'000})
      CHECK(read_in_pieces(framed(text, 0x01020304) + framed(text, 0xf1f2f3f4), piece, ws_role::server) ==
            transcript{text, text});
  }
}

TEST_CASE("fragments are joined around control frames, also in the middle of a character") {
  const auto bytes = server_frame("first") + server_frame("5 \xe2", 0x01) + server_frame("there?", 0x89) +
                     server_frame("", 0x00) + server_frame("unasked", 0x8a) + server_frame("\x82\xac", 0x80) +
                     server_frame("last");
  for (std::size_t piece = 1; piece <= bytes.size(); ++piece)
    CHECK(read_in_pieces(bytes, piece) == transcript{"first", "ping there?", "5 \xe2\x82\xac", "last"});
}

TEST_CASE("each violation of the framing has its close code") {
  for (const auto& bytes :
       {server_frame("x", 0x91), server_frame("x", 0x87), server_frame("x", 0x8b), server_frame("x", 0x80),
        server_frame("x", 0x01) + server_frame("y"), server_frame("x", 0x0a), server_frame(std::string(126, 'x'), 0x89),
        framed("x", 1), "\x81\x7e\0\x7d"s, "\x81\x7f\0\0\0\0\0\0\xff\xff"s, server_frame("x", 0x88),
        server_frame("\x03\xe8\xff", 0x88)})
    CHECK(read_in_pieces(bytes, 1) == transcript{"violation 1002"});
  for (const std::uint16_t code : std::array<std::uint16_t, 6>{999, 1004, 1005, 1006, 1015, 2999})
    CHECK(read_in_pieces(server_frame(net::close_payload(code, ""), 0x88), 1) == transcript{"violation 1002"});
  CHECK(read_in_pieces(server_frame("x"), 1, ws_role::server) == transcript{"violation 1002"});
  CHECK(read_in_pieces(server_frame("\xed\xa0\x80"), 1) == transcript{"violation 1007"});
  CHECK(read_in_pieces(server_frame("x", 0x01) + "\x80\x7f" + std::string(8, '\xff'), 1) ==
        transcript{"violation 1009"});
}

TEST_CASE("a long close reason is cut between two characters") {
  CHECK(net::close_payload(1000, std::string(200, 'x')).size() == 125);
  CHECK(net::close_payload(1000, std::string(122, 'x') + "\xc3\xa4") == "\x03\xe8" + std::string(122, 'x'));
}

TEST_CASE("a reader gives back what a big message took, and keeps what small ones need") {
  net::ws_reader reader{ws_role::client, message_limit};
  CHECK(pass_through(reader, std::string(message_limit, 'x')).size() == message_limit);
  CHECK(pass_through(reader, "small") == "small");
  const auto kept = reader.capacity();
  CHECK(kept <= net::ws_reader::kept_bytes_max);
  reader.release();
  CHECK(reader.capacity() == kept);
}

TEST_CASE("neither endless empty fragments nor a header alone make a reader big") {
  net::ws_reader reader{ws_role::client, message_limit};
  for (int count = 0; count < 10'000; ++count) {
    reader.take(server_frame("", count == 0 ? 0x01 : 0x00));
    REQUIRE(reader.next().what == input_kind::nothing);
  }
  CHECK(reader.capacity() <= net::ws_reader::kept_bytes_max);
  reader.take(server_frame(std::string(message_limit, 'x'), 0x80).substr(0, 10));
  CHECK(reader.next().what == input_kind::nothing);
  CHECK(reader.room().size() < message_limit / 10);
}

TEST_CASE("the bytes behind a message may be read") {
  for (const std::size_t size : {0, 2043, 2044, 2045, 4092}) {
    net::ws_reader reader{ws_role::client, message_limit};
    const auto message = pass_through(reader, std::string(size, 'x'));
    CHECK(std::string(message.data(), size + net::frame_padding).find('\0') == size); // a sanitizer would see
  }
}

TEST_CASE("a message that was read does not stay behind in the reader") {
  net::ws_reader reader{ws_role::client, message_limit};
  const auto seen = pass_through(reader, "a token");
  CHECK(seen == "a token");
  reader.release();
  CHECK(seen == std::string(7, '\0'));
}
