#include "runtime/base/invariant.hpp"
#include "runtime/base/json_text.hpp"
#include "runtime/net/ws_frame.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <tuple>

namespace {

namespace net = cafnode::net;
using kind = net::ws_input::kind;
using inputs = std::vector<std::tuple<kind, std::string, std::uint16_t>>;

/// What `bytes` come to when they arrive in pieces of at most `piece`.
inputs read_all(net::ws_role role, std::string_view bytes, std::size_t piece, std::size_t limit) {
  net::ws_reader reader{role, limit};
  inputs all;
  while (!bytes.empty() || !reader.needs_bytes()) {
    if (reader.needs_bytes()) {
      const auto room = reader.room();
      const auto count = bytes.copy(room.data(), std::min(piece, room.size()));
      reader.took(count);
      bytes.remove_prefix(count);
    }
    CAFNODE_INVARIANT(reader.capacity() <= limit + net::ws_reader::kept_bytes_max, "a reader grew beyond its bound");
    const auto input = reader.next();
    if (input.what != kind::nothing)
      all.emplace_back(input.what, input.payload, input.code);
    if (input.what == kind::close || input.what == kind::violation)
      break;
    CAFNODE_INVARIANT(input.payload.size() <= (input.what == kind::ping ? 125 : limit), "a payload is too long");
    CAFNODE_INVARIANT(input.what != kind::text || cafnode::base::is_utf8(input.payload), "a text is not UTF-8");
    reader.release();
  }
  return all;
}

void check(net::ws_role role, std::string_view bytes) {
  for (const std::size_t limit : {100U, 100'000U}) {
    const auto whole = read_all(role, bytes, bytes.size(), limit);
    for (const std::size_t piece : {1U, 7U})
      CAFNODE_INVARIANT(whole == read_all(role, bytes, piece, limit), "the pieces of a stream change its messages");
  }
  cafnode::base::wiped_text frame;
  net::append_frame(frame, net::ws_opcode::binary, bytes,
                    role == net::ws_role::server ? std::optional{0x1234abcdU} : std::nullopt);
  const inputs written{{kind::binary, std::string{bytes}, 0}};
  CAFNODE_INVARIANT(read_all(role, frame, frame.size(), bytes.size()) == written, "a frame is not read as written");
}

} // namespace

// A peer's bytes, given to both ends of a WebSocket.
// NOLINTNEXTLINE(readability-identifier-naming): libFuzzer calls it by this name
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* bytes, std::size_t size) {
  for (const auto role : {net::ws_role::client, net::ws_role::server})
    check(role, {reinterpret_cast<const char*>(bytes), size});
  return 0;
}
