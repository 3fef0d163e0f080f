#include "apps/ctl/setup/findings.hpp"

#include "runtime/identity/certificate.hpp"
#include "runtime/terminal/text.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace cafnode::setup {

namespace {

using namespace std::chrono_literals;

constexpr std::uint64_t mebibyte = std::uint64_t{1} << 20U;
constexpr const char* set_clock = "run chrony or systemd-timesyncd";

std::string time_text(std::chrono::microseconds span) {
  return terminal::micro_text(span.count());
}

std::string size_text(std::uint64_t bytes) {
  return bytes < 10'240 * mebibyte ? fmt::format("{} MiB", bytes / mebibyte)
                                   : fmt::format("{} GiB", bytes / mebibyte / 1024);
}

const char* whose(bool of_node) {
  return of_node ? "the node" : "this shell";
}

finding assess_files(const limit_facts& limits) {
  const auto wanted = limits.files_needed + limits.gateway_files;
  const auto message = fmt::format("{} may open {} files; it takes {}, and {} with a full gateway",
                                   whose(limits.of_node), limits.files_max, limits.files_needed, wanted);
  if (limits.files_max >= wanted)
    return {"limits", verdict::ok, message};
  return {"limits", limits.files_max < limits.files_needed ? verdict::fail : verdict::warn, message,
          "raise LimitNOFILE= in the unit, or ulimit -Hn"};
}

finding assess_room(const disk_facts& disk) {
  const auto message = fmt::format("{} has {} free, on {}", disk.folder, size_text(disk.free_bytes), disk.file_system);
  const auto is_one_of = [&disk](std::initializer_list<std::string_view> types) {
    return std::ranges::any_of(types, [&disk](auto type) { return disk.file_system.starts_with(type); });
  };
  if (disk.free_bytes < 1024 * mebibyte)
    return {"disk", disk.free_bytes < 128 * mebibyte ? verdict::fail : verdict::warn, message,
            "make room: a full disk stops new orders"};
  if (is_one_of({"tmpfs", "ramfs", "overlay"}))
    return {"disk", verdict::warn, message, "that may not outlast the machine or container: use ext4 or XFS"};
  if (is_one_of({"btrfs", "zfs", "bcachefs"}))
    return {"disk", verdict::warn, message, "copy-on-write weakens the reserve for a full disk: use ext4 or XFS"};
  if (is_one_of({"nfs", "cifs", "smb", "fuse", "9p"}))
    return {"disk", verdict::warn, message, "orders would wait for another machine or process: use a local disk"};
  return {"disk", verdict::ok, message};
}

finding assess_syncs(std::vector<std::chrono::microseconds> syncs) {
  std::ranges::sort(syncs);
  const auto median = syncs[syncs.size() / 2];
  const auto message = fmt::format("a sync takes {}; the slowest of {} took {}", time_text(median), syncs.size(),
                                   time_text(syncs.back()));
  if (syncs.back() >= 3s) // a voter that syncs slower elects no master
    return {"disk", verdict::fail, message, "use a faster disk, or one that nothing else writes to"};
  if (median > 10ms)
    return {"disk", verdict::warn, message, "every order waits for a sync: use a local SSD"};
  return {"disk", verdict::ok, message};
}

/// The exchange read its clock between the question and the answer, so only what lies outside is surely an offset.
finding assess_offset(const exchange_facts& exchange) {
  const auto doubt = (exchange.answered - exchange.asked) / 2;
  const auto ahead = exchange.asked + doubt - *exchange.its_time;
  const auto certain = std::chrono::abs(ahead) - doubt;
  const auto message = fmt::format("this clock is {} {} {}'s, give or take {}", time_text(std::chrono::abs(ahead)),
                                   ahead < 0us ? "behind" : "ahead of", exchange.name, time_text(doubt));
  if (certain >= 1min && exchange.signs_logins)
    return {"clock", verdict::fail, message, fmt::format("signed logins are refused: {}", set_clock)};
  if (certain >= 1s)
    return {"clock", verdict::warn, message, set_clock};
  return {"clock", verdict::ok, message};
}

} // namespace

finding assess(const clock_facts& clock) {
  if (!clock.error_max)
    return {"clock", verdict::warn, "the clock is not synchronized", set_clock};
  const auto message = "the clock is synchronized, to within " + time_text(*clock.error_max);
  if (*clock.error_max > 1s)
    return {"clock", verdict::warn, message, "check that its time servers answer"};
  return {"clock", verdict::ok, message};
}

finding assess(const port_facts& port) {
  const auto it = fmt::format("{} {}", port.key, port.endpoint);
  switch (port.outcome) {
  case bind_outcome::free:
    if (port.node_runs)
      return {"ports", verdict::warn, it + " is free, although the node runs", "restart the node to apply this file"};
    return {"ports", verdict::ok, it + " is free"};
  case bind_outcome::in_use:
    if (port.node_runs && !port.other_user)
      return {"ports", verdict::ok, it + " is held by this node"};
    return {"ports", verdict::fail, it + " is in use by another program",
            fmt::format("`ss -ltunp` names it; stop it, or change {}.port", port.key)};
  case bind_outcome::foreign_address:
    return {"ports", verdict::fail, it + " is no address of this machine",
            fmt::format("check that these are this host's files; behind NAT, set {}.address to 0.0.0.0", port.key)};
  case bind_outcome::refused:
    break;
  }
  return {"ports", verdict::fail, fmt::format("{} cannot be bound: {}", it, port.error),
          fmt::format("correct {0}.address or {0}.port; ports below 1024 need privileges", port.key)};
}

finding assess(const peer_facts& peer) {
  switch (peer.outcome) {
  case dial_outcome::connected:
    return {"peers", verdict::ok, fmt::format("{} accepts TCP, after {}", peer.endpoint, time_text(peer.took))};
  case dial_outcome::refused:
    return {"peers", verdict::warn, peer.endpoint + " refuses TCP", "start its node; if it runs, open the port"};
  case dial_outcome::no_name:
    return {"peers", verdict::fail, fmt::format("{} has no address: {}", peer.endpoint, peer.error),
            "correct cluster.seeds, or DNS"};
  case dial_outcome::no_answer:
    break;
  }
  return {"peers", verdict::fail, fmt::format("{} is not reached: {}", peer.endpoint, peer.error),
          "check that the machine is up, and open the port for TCP and UDP"};
}

finding assess(const link_facts& link) {
  if (link.state != "up" && link.state != "draining")
    return {"peers", verdict::warn, fmt::format("{} is {}", link.node, link.state), "`cafctl node ls` says why"};
  if (link.heartbeats_by_tcp)
    return {"peers", verdict::warn, link.node + " is linked, but its heartbeats go by TCP",
            "open the cluster's port for UDP too: failures are noticed sooner"};
  return {"peers", verdict::ok, link.node + " is linked, with heartbeats by UDP"};
}

findings assess(const limit_facts& limits) {
  findings found{assess_files(limits)};
  if (limits.quota_cores)
    found.push_back({"limits", verdict::warn,
                     fmt::format("the cgroup has a CPU quota of {} cores", *limits.quota_cores),
                     "remove it: it pauses the node, heartbeats included"});
  if (limits.memory_free_bytes < 256 * mebibyte)
    found.push_back({"limits", verdict::warn,
                     fmt::format("only {} of memory is free", size_text(limits.memory_free_bytes)),
                     "free some, or raise MemoryMax="});
  return found;
}

finding assess(const priority_facts& priority) {
  constexpr std::uint64_t locked_bytes = 200'000;
  if (!priority.is_real_time)
    return {
        "priority", verdict::warn, fmt::format("{} has no real-time priority", whose(priority.of_node)),
        "failures are noticed after 150 ms at best: set LimitRTPRIO=40, as the package's unit does, or ulimit -r 40"};
  if (priority.lockable_bytes < locked_bytes)
    return {"priority", verdict::warn,
            fmt::format("{} may lock only {} bytes of memory", whose(priority.of_node), priority.lockable_bytes),
            "heartbeats may be paged out: raise LimitMEMLOCK= or ulimit -l to 200 kB"};
  return {"priority", verdict::ok, fmt::format("{} may use real-time priority", whose(priority.of_node))};
}

findings assess(const disk_facts& disk) {
  if (disk.folder.empty())
    return {{"disk", verdict::warn, "no state folder is named, and this user has no home folder",
             "pass --state, here and to the node"}};
  if (!disk.error.empty())
    return {{"disk", verdict::fail, fmt::format("{}: {}", disk.folder, disk.error),
             "give the node's user a folder of its own, with mode 0700 and room"}};
  findings found{assess_room(disk)};
  if (!disk.syncs.empty())
    found.push_back(assess_syncs(disk.syncs));
  return found;
}

finding assess(const certificate_facts& certificate, base::wall_time now) {
  const auto it = fmt::format("{} ({})", certificate.what, certificate.file);
  const char* renew = certificate.is_authority ? "replace the authority" : "renew it with `cafctl tls renew`";
  if (now < certificate.begins)
    return {"certificates", verdict::fail, it + " is valid only from " + identity::utc_text(certificate.begins),
            set_clock};
  if (now > certificate.ends)
    return {"certificates", verdict::fail, it + " expired at " + identity::utc_text(certificate.ends), renew};
  const auto message =
      fmt::format("{} is valid for {} days", it, std::chrono::floor<std::chrono::days>(certificate.ends - now).count());
  if (now >= certificate.renewal_due)
    return {"certificates", verdict::warn, message, renew};
  return {"certificates", verdict::ok, message};
}

findings assess(const exchange_facts& exchange) {
  if (!exchange.error.empty() && !exchange.proxy.empty())
    return {{"exchange", verdict::fail, fmt::format("{} through {}: {}", exchange.name, exchange.proxy, exchange.error),
             "check the proxy's address, type and login, and that it may reach the exchange"}};
  if (!exchange.error.empty())
    return {{"exchange", verdict::fail, fmt::format("{}: {}", exchange.name, exchange.error),
             "check the exchange's url and url.ca_file, DNS and the firewall"}};
  const auto it = fmt::format("{} at {}{}", exchange.name, exchange.endpoint,
                              exchange.proxy.empty() ? "" : " through " + exchange.proxy);
  if (!exchange.its_time)
    return {{"exchange", verdict::warn,
             fmt::format("{} answers with HTTP {}, and not with its time", it, exchange.status),
             "check the exchange's url, and whether it is in maintenance or bars this address"}};
  return {{"exchange", verdict::ok,
           fmt::format("{} answers {}, in {} with the dial", it, exchange.tls ? "over verified TLS" : "without TLS",
                       time_text(exchange.answered - exchange.asked))},
          assess_offset(exchange)};
}

const char* to_string(verdict of) noexcept {
  return of == verdict::ok ? "ok" : of == verdict::warn ? "warn" : "fail";
}

} // namespace cafnode::setup
