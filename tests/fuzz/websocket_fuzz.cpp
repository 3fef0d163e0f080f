#include "runtime/base/invariant.hpp"
#include "runtime/base/json_text.hpp"
#include "runtime/net/ws_codec.hpp"
#include "tests/runtime/net/ws_peer.hpp"

#include <boost/asio/io_context.hpp>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <utility>
#include <vector>

namespace {

namespace net = cafnode::net;
using kind = net::ws_input::kind;
using inputs = std::vector<std::pair<kind, std::string>>;

/// The messages in `bytes`, when they arrive in pieces of at most `piece`. With `closes`, this end closes halfway.
inputs read_all(net::ws_role role, std::string_view bytes, std::size_t piece, std::size_t limit, bool closes = false) {
  static boost::asio::io_context loop;
  net::ws_codec codec{loop, limit};
  auto written = role == net::ws_role::server ? codec.accept(cafnode::test::sample_ws_key, "")
                                              : codec.request_upgrade("localhost", "/");
  const bool is_open =
      role == net::ws_role::server || codec.complete_upgrade(cafnode::test::key_answer_for(written), "");
  CAFNODE_INVARIANT(is_open, "the handshake failed");
  const auto half = bytes.size() / 2;
  inputs all;
  while (!bytes.empty() || !codec.needs_bytes()) {
    if (bytes.size() <= half && std::exchange(closes, false))
      codec.write_close(written, 1000, "");
    if (codec.needs_bytes()) {
      const auto count = bytes.copy(codec.room().data(), std::min(piece, codec.room().size()));
      codec.took(count);
      bytes.remove_prefix(count);
    }
    CAFNODE_INVARIANT(codec.capacity() <= limit + net::ws_codec::kept_bytes_max, "a codec grew beyond its bound");
    const auto input = codec.next();
    if (input.what == kind::close || input.what == kind::violation)
      break;
    if (input.what == kind::text || input.what == kind::binary)
      all.emplace_back(input.what, input.payload);
    CAFNODE_INVARIANT(input.payload.size() <= limit, "a message is too long");
    CAFNODE_INVARIANT(input.what != kind::text || cafnode::base::is_utf8(input.payload), "a text is not UTF-8");
  }
  return all;
}

void check(net::ws_role role, std::string_view bytes) {
  for (const std::size_t limit : {100U, 100'000U}) {
    const auto whole = read_all(role, bytes, bytes.size(), limit);
    for (const std::size_t piece : {1U, 7U})
      CAFNODE_INVARIANT(whole == read_all(role, bytes, piece, limit), "the pieces of a stream change its messages");
    CAFNODE_INVARIANT(read_all(role, bytes, 3, limit, true).size() <= whole.size(), "closing made up a message");
  }
}

} // namespace

// A peer's bytes, given to both ends of a WebSocket.
// NOLINTNEXTLINE(readability-identifier-naming): libFuzzer calls it by this name
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* bytes, std::size_t size) {
  for (const auto role : {net::ws_role::client, net::ws_role::server})
    check(role, {reinterpret_cast<const char*>(bytes), size});
  return 0;
}
