#include "runtime/base/mount_table.hpp"
#include "runtime/base/resource_limits.hpp"
#include "tests/support/scratch_tree.hpp"

#include <doctest/doctest.h>

#include <sched.h>
#include <sstream>
#include <thread>

using namespace cafnode;

namespace {

constexpr const char* quarter_full_machine = "MemTotal: 4000 kB\nMemFree: 10 kB\nMemAvailable: 3000 kB\n";

} // namespace

TEST_CASE("a mount table is read with its escapes and optional fields") {
  std::istringstream text{"36 27 0:32 /a\\040b /mnt/c rw shared:1 master:2 - ext4 /dev/x rw,sync\nrubbish\n"};
  const auto mounts = base::read_mount_table(text);
  REQUIRE(mounts.size() == 1);
  CHECK(mounts[0].root == "/a b");
  CHECK(mounts[0].point == "/mnt/c");
  CHECK(mounts[0].type == "ext4");
  CHECK(mounts[0].options == "rw,sync");
}

TEST_CASE("in cgroup v2 the tightest limit counts, that of a slice above too") {
  const test::scratch_tree host;
  host.put("/proc/meminfo", quarter_full_machine);
  host.put("/proc/self/mountinfo", "1 0 0:1 / /cg rw - cgroup2 cgroup2 rw\n");
  host.put("/proc/self/cgroup", "0::/slice/unit\n");
  host.put("/cg/slice/unit/cpu.max", "max 100000\n");
  host.put("/cg/slice/unit/memory.max", "max\n");
  const base::resource_limits limits{host.root()};
  CHECK_FALSE(limits.quota_cores().has_value());
  CHECK(limits.memory().used_bytes == 1'024'000);
  CHECK(limits.memory().limit_bytes == 4'096'000);

  host.put("/cg/slice/unit/cpu.max", "800000 100000\n");
  host.put("/cg/slice/cpu.max", "250000 100000\n");
  host.put("/cg/slice/memory.max", "1000\n");
  host.put("/cg/slice/memory.current", "990\n");
  host.put("/cg/slice/memory.stat", "anon 800\ninactive_file 100\nactive_file 90\n");
  CHECK(limits.quota_cores() == 3U);
  CHECK(limits.memory().used_bytes == 800);
  CHECK(limits.memory().limit_bytes == 1000);
}

TEST_CASE("in cgroup v1 a container finds its limits at the top of its mounts") {
  const test::scratch_tree host;
  host.put("/proc/meminfo", quarter_full_machine);
  host.put("/proc/self/mountinfo", "1 0 0:1 /pod/a /cg/cpu rw - cgroup cgroup rw,cpu,cpuacct\n"
                                   "2 0 0:2 /pod/a /cg/memory rw - cgroup cgroup rw,memory\n");
  host.put("/proc/self/cgroup", "3:cpuset:/pod/a\n2:cpu,cpuacct:/pod/a\n1:memory:/pod/a\n");
  host.put("/cg/cpu/cpu.cfs_quota_us", "-1\n");
  host.put("/cg/cpu/cpu.cfs_period_us", "100000\n");
  host.put("/cg/memory/memory.limit_in_bytes", "9223372036854771712\n");
  host.put("/cg/memory/memory.usage_in_bytes", "700\n");
  host.put("/cg/memory/memory.stat", "inactive_file 1\ntotal_inactive_file 200\n");
  const base::resource_limits limits{host.root()};
  CHECK_FALSE(limits.quota_cores().has_value());
  CHECK(limits.memory().limit_bytes == 4'096'000);

  host.put("/cg/cpu/cpu.cfs_quota_us", "50000\n");
  host.put("/cg/memory/memory.limit_in_bytes", "1000\n");
  CHECK(limits.quota_cores() == 1U);
  CHECK(limits.memory().used_bytes == 500);
}

TEST_CASE("without /proc no limit is known") {
  const test::scratch_tree host;
  CHECK_FALSE(base::resource_limits{host.root()}.quota_cores().has_value());
  CHECK(base::resource_limits{host.root()}.memory().limit_bytes == 0);
}

TEST_CASE("a thread that is bound to one processor has one core") {
  unsigned cores = 0;
  std::thread{[&cores] {
    cpu_set_t only{};
    CPU_SET(static_cast<unsigned>(::sched_getcpu()), &only);
    cores = ::sched_setaffinity(0, sizeof only, &only) == 0 ? base::usable_cores() : 0;
  }}.join();
  CHECK(cores == 1);
}
