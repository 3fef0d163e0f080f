#include "runtime/base/invariant.hpp"
#include "runtime/net/proxy_handshake.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <tuple>

namespace {

namespace net = cafnode::net;
using state = net::proxy_handshake::state;

constexpr std::string_view password = "s3@:%cret";

/// The state, the reason, what was sent, and how much of the answer was read in pieces of at most `piece` bytes.
auto play(const net::proxy_options& proxy, std::string_view answer, std::size_t piece) {
  const auto handshake = proxy.kind == net::proxy_kind::socks5 ? net::make_socks5_handshake(proxy, "ex.test", 443)
                                                               : net::make_connect_handshake(proxy, "ex.test", 443);
  std::string sent;
  std::size_t read = 0;
  while (handshake->status() == state::running && read < answer.size()) {
    sent += handshake->output();
    handshake->sent(handshake->output().size());
    CAFNODE_INVARIANT(handshake->wanted() > 0, "a running handshake wants nothing");
    const auto bytes = answer.substr(read, std::min(piece, handshake->wanted()));
    handshake->take(bytes);
    read += bytes.size();
  }
  CAFNODE_INVARIANT(read <= net::proxy_handshake::answer_bytes_max + 2, "an answer was read beyond its bound");
  return std::tuple{handshake->status(), handshake->reason(), sent, handshake->status() == state::open ? read : 0};
}

void check(const net::proxy_options& proxy, std::string_view answer) {
  const auto whole = play(proxy, answer, answer.size());
  CAFNODE_INVARIANT(whole == play(proxy, answer, 1), "the pieces of an answer change its outcome");
  const auto& reason = std::get<1>(whole);
  const bool has_ended_badly = std::get<0>(whole) == state::failed || std::get<0>(whole) == state::refused;
  CAFNODE_INVARIANT(has_ended_badly != reason.empty(), "a failure without a reason, or a reason without one");
  CAFNODE_INVARIANT(reason.size() < 200 &&
                        std::all_of(reason.begin(), reason.end(), [](char c) { return c >= ' ' && c <= '~'; }),
                    "a reason is long, or not printable");
  CAFNODE_INVARIANT(proxy.password.empty() || reason.find(password) == std::string::npos,
                    "a reason holds the password");
}

} // namespace

// A proxy's answer, given to both handshakes with and without a login.
// NOLINTNEXTLINE(readability-identifier-naming): libFuzzer calls it by this name
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* bytes, std::size_t size) {
  const std::string_view answer{reinterpret_cast<const char*>(bytes), size};
  for (const auto kind : {net::proxy_kind::socks5, net::proxy_kind::http}) {
    net::proxy_options proxy;
    proxy.kind = kind;
    check(proxy, answer);
    proxy.username = "user";
    proxy.password = cafnode::base::secret{std::string{password}};
    check(proxy, answer);
  }
  return 0;
}
