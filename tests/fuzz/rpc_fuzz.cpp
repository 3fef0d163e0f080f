#include "tests/fuzz/request_checks.hpp"

#include <cstddef>
#include <cstdint>

// A client's frame, as both of the gateway's APIs read it: it is refused with a reason, or it writes back as the same
// JSON, and each request in it passes `check_request`.
// NOLINTNEXTLINE(readability-identifier-naming): libFuzzer calls it by this name
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* bytes, std::size_t size) {
  namespace gateway = cafnode::gateway;
  const std::string_view text{reinterpret_cast<const char*>(bytes), size};
  cafnode::fuzz::check_plain_reader(text);
  const auto parsed = gateway::parse_json(text, gateway::request_depth_max);
  if (!parsed) {
    CAFNODE_INVARIANT(!parsed.fault().empty(), "a fault without words");
    return 0;
  }
  const auto& frame = parsed.value();
  const auto written = frame.written();
  const auto again = gateway::parse_json(written, gateway::request_depth_max);
  CAFNODE_INVARIANT(again && again.value().written() == written, "what was written reads as something else");
  for (const auto& each : frame.is(gateway::json::kind::array) ? frame.items : std::vector{frame})
    cafnode::fuzz::check_request(gateway::read_request(each));
  return 0;
}
