#include "apps/ctl/setup/findings.hpp"

#include <doctest/doctest.h>

using namespace cafnode;
using namespace cafnode::setup;
using namespace std::chrono_literals;

namespace {

constexpr base::wall_time noon{std::chrono::sys_days{std::chrono::year{2030} / 6 / 15} + 12h};
constexpr std::uint64_t gibibyte = std::uint64_t{1} << 30U;

/// The verdicts in a row. Whatever is not ok must say what to do.
std::string verdicts(const findings& found) {
  std::string text;
  for (const finding& each : found) {
    CHECK_MESSAGE((each.verdict == verdict::ok) == each.advice.empty(), each.message);
    text += (text.empty() ? "" : " ") + std::string{to_string(each.verdict)};
  }
  return text;
}

template<class Facts>
std::string verdicts_on(const Facts& facts) {
  return verdicts(findings{assess(facts)});
}

exchange_facts exchange_at(std::chrono::milliseconds offset, std::chrono::milliseconds took, bool signs) {
  return {"deribit", "a:443", true, signs, "", 200, noon, noon + took, noon + offset};
}

} // namespace

SCENARIO("a clock that is not synchronized, or only roughly, is a warning") {
  CHECK(verdicts_on(clock_facts{20ms}) == "ok");
  CHECK(verdicts_on(clock_facts{2s}) == "warn");
  CHECK(verdicts_on(clock_facts{}) == "warn");
}

SCENARIO("a port in use is well only where this node holds it") {
  const auto port = [](bind_outcome outcome, bool runs, bool other) {
    return verdicts_on(port_facts{"cluster", "a:1", outcome, "", runs, other});
  };
  CHECK(port(bind_outcome::free, false, false) == "ok");
  CHECK(port(bind_outcome::free, true, false) == "warn");
  CHECK(port(bind_outcome::in_use, true, false) == "ok");
  CHECK(port(bind_outcome::in_use, true, true) == "fail");
  CHECK(port(bind_outcome::in_use, false, false) == "fail");
  CHECK(port(bind_outcome::foreign_address, false, false) == "fail");
  CHECK(port(bind_outcome::refused, false, false) == "fail");
}

SCENARIO("a peer that has not started is a warning, and one without a way to it fails") {
  CHECK(verdicts_on(peer_facts{"a:1", dial_outcome::connected}) == "ok");
  CHECK(verdicts_on(peer_facts{"a:1", dial_outcome::refused}) == "warn");
  CHECK(verdicts_on(peer_facts{"a:1", dial_outcome::no_answer}) == "fail");
  CHECK(verdicts_on(peer_facts{"a:1", dial_outcome::no_name}) == "fail");
  CHECK(verdicts_on(link_facts{"a", "up", false}) == "ok");
  CHECK(verdicts_on(link_facts{"a", "up", true}) == "warn");
  CHECK(verdicts_on(link_facts{"a", "down", false}) == "warn");
}

SCENARIO("limits fail only where the node would not start") {
  CHECK(verdicts_on(limit_facts{false, 456, 200, 256, {}, gibibyte}) == "ok");
  CHECK(verdicts_on(limit_facts{false, 200, 200, 256, {}, gibibyte}) == "warn");
  CHECK(verdicts_on(limit_facts{false, 199, 200, 256, {}, gibibyte}) == "fail");
  CHECK(verdicts_on(limit_facts{false, 456, 200, 256, 2, gibibyte / 8}) == "ok warn warn");
  CHECK(verdicts_on(priority_facts{true, true, gibibyte}) == "ok");
  CHECK(verdicts_on(priority_facts{true, true, 65'536}) == "warn");
  CHECK(verdicts_on(priority_facts{true, false, gibibyte}) == "warn");
}

SCENARIO("a disk is judged by its room, its file system and its syncs") {
  CHECK(verdicts_on(disk_facts{"/s", "", "ext4", gibibyte, {1ms, 1ms, 90ms}}) == "ok ok");
  CHECK(verdicts_on(disk_facts{"/s", "", "xfs", gibibyte / 2, {1ms, 11ms, 11ms}}) == "warn warn");
  CHECK(verdicts_on(disk_facts{"/s", "", "xfs", gibibyte / 16, {1ms, 3s, 1ms}}) == "fail fail");
  for (const char* type : {"tmpfs", "overlay", "zfs", "btrfs", "nfs4", "fuse.sshfs"})
    CHECK(verdicts_on(disk_facts{"/s", "", type, gibibyte}) == "warn");
  CHECK(verdicts_on(disk_facts{"/s", "it is no folder"}) == "fail");
  CHECK(verdicts_on(disk_facts{""}) == "warn");
}

SCENARIO("a certificate warns when it is due, and fails outside its time") {
  const certificate_facts certificate{"control.tls", "c.pem", noon, noon + 48h, noon + 72h};
  CHECK(verdicts({assess(certificate, noon - 1s), assess(certificate, noon), assess(certificate, noon + 48h),
                  assess(certificate, noon + 73h)}) == "fail ok warn fail");
}

SCENARIO("a slow answer of the exchange is not taken for an offset of the clock") {
  CHECK(verdicts_on(exchange_at(3'900ms, 4s, true)) == "ok ok");
  CHECK(verdicts_on(exchange_at(-2s, 100ms, true)) == "ok warn");
  CHECK(verdicts_on(exchange_at(61s, 100ms, false)) == "ok warn");
  CHECK(verdicts_on(exchange_at(61s, 100ms, true)) == "ok fail");
  CHECK(assess(exchange_at(5s, 0ms, true)).back().message.starts_with("this clock is 5.0s behind"));
  CHECK(verdicts_on(exchange_facts{"deribit", "a:443", true, false, "no TLS"}) == "fail");
  CHECK(verdicts_on(exchange_facts{"deribit", "a:443", true, false, "", 503}) == "warn");
}
