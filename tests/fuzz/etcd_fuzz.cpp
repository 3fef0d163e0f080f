#include "runtime/base/invariant.hpp"
#include "runtime/cluster/etcd/gateway_json.hpp"
#include "runtime/consensus/etcd/records.hpp"

using namespace cafnode;
namespace etcd = consensus::etcd;
namespace gateway = cluster::etcd_gateway;

namespace {

void read_record(std::string_view bytes) {
  if (const auto claim = etcd::read_claim(bytes))
    CAFNODE_INVARIANT(etcd::read_claim(etcd::encoded(*claim)).has_value(), "a claim cannot be read back");
  if (const auto head = etcd::read_head(bytes))
    CAFNODE_INVARIANT(etcd::read_head(etcd::encoded(*head)).has_value(), "a head cannot be read back");
}

void check_failure(const etcd::failure& said) {
  CAFNODE_INVARIANT(said.text.find('\x1b') == std::string::npos, "an escape sequence would reach the terminal");
}

} // namespace

// What an endpoint answers, and what somebody has written into the cluster's keys.
// NOLINTNEXTLINE(readability-identifier-naming): libFuzzer calls it by this name
extern "C" int LLVMFuzzerTestOneInput(const char* data, std::size_t size) {
  const std::string_view body{data, size};
  read_record(body);
  check_failure(gateway::read_error(500, body));
  if (const auto token = gateway::read_token(200, body); !token)
    check_failure(token.fault());
  if (const auto events = gateway::read_watch_line(body); !events)
    check_failure(events.fault());
  const auto reply = gateway::read_transaction(200, body);
  if (!reply) {
    check_failure(reply.fault());
    return 0;
  }
  for (const auto& each : reply.value().values)
    read_record(each.value);
  return 0;
}
