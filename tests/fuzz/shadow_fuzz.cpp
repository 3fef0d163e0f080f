#include "gateway/shadow/http_input.hpp"
#include "runtime/net/http_target.hpp"
#include "runtime/net/signing.hpp"
#include "tests/fuzz/request_checks.hpp"

#include <cstddef>
#include <cstdint>

namespace {

using namespace cafnode;

constexpr std::int64_t now_ms = 1'800'000'000'000;
constexpr std::string_view bot_secret = "fuzz-secret";

/// The key "bot", and the revoked key "gone".
risk::rule_book make_rules() {
  risk::rule_book rules;
  for (const auto* name : {"bot", "gone"})
    rules.apply(risk::command::create_key{{name, base::secret{std::string{bot_secret}}}}, "node");
  rules.apply(risk::command::revoke_key{"gone"}, "node");
  return rules;
}

std::string take_line(std::string_view& text) {
  const auto line = text.substr(0, text.find('\n'));
  text.remove_prefix(std::min(text.size(), line.size() + 1));
  return std::string{line};
}

/// The name of who is logged in by this header; empty: nobody.
std::string caller_of(net::http_request request, std::string header) {
  static const auto rules = make_rules();
  request.authorization.emplace_back(std::move(header));
  const auto caller = gateway::check_authorization(rules, request, now_ms);
  CAFNODE_INVARIANT(caller ? caller.value() != nullptr : !caller.fault().why.empty(), "neither a key nor a reason");
  return caller ? caller.value()->name : std::string{};
}

/// A right signature opens this request, and no other.
void check_signing(net::http_request request) {
  const auto time = std::to_string(now_ms);
  const auto text = time + "\nn\n" + request.method + "\n" + request.target + "\n" + request.body + "\n";
  const auto header = "deri-hmac-sha256 id=bot,ts=" + time + ",nonce=n,sig=" + net::hmac_hex(bot_secret, text);
  CAFNODE_INVARIANT(caller_of(request, header) == "bot", "a right signature is refused");
  request.target += "0";
  CAFNODE_INVARIANT(caller_of(request, header).empty(), "a signature opens another request");
}

} // namespace

// An HTTP request in Deribit's API: a line each for method, target and Authorization, and then the body.
// NOLINTNEXTLINE(readability-identifier-naming): libFuzzer calls it by this name
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* bytes, std::size_t size) {
  std::string_view text{reinterpret_cast<const char*>(bytes), size};
  net::http_request request;
  request.method = take_line(text);
  request.target = take_line(text);
  const auto header = take_line(text);
  request.body = text;
  const auto caller = caller_of(request, header);
  CAFNODE_INVARIANT(caller.empty() || caller == "bot", "a revoked key logs in");
  auto target = net::parse_target(request.target);
  if (!target)
    return 0;
  request.path = std::move(target->path);
  request.query = std::move(target->query);
  const auto asked = gateway::read_http_request(request);
  CAFNODE_INVARIANT(!asked.fault.empty() || asked.params.items.size() >= request.query.size(), "a query is lost");
  fuzz::check_request(asked);
  check_signing(std::move(request));
  return 0;
}
