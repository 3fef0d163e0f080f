#!/usr/bin/env python3
"""The build keeps to the limits of its container."""
import pathlib
import tempfile
import unittest

from resources import MEGABYTE, ROOMY, TIGHT, choose, cores, memory_mb

GIGABYTE = 1024 * MEGABYTE


class Resources(unittest.TestCase):
    def limits(self, memberships, files):
        """What a process may use of a host with 64 GB and 16 cores."""
        root = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        paths = {root / "sys/fs/cgroup" / name: text for name, text in files.items()}
        for path, text in (paths | {root / "proc/self/cgroup": memberships}).items():
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_text(f"{text}\n")
        return memory_mb(root, 64 * GIGABYTE), cores(root, 16)

    def test_without_limits_the_whole_host_counts(self):
        self.assertEqual(self.limits("0::/", {"memory.max": "max", "cpu.max": "max 100000"}), (65536, 16))
        self.assertEqual(self.limits("1:cpu:/", {"cpu/cpu.cfs_quota_us": -1, "cpu/cpu.cfs_period_us": 10}), (65536, 16))

    def test_the_limit_of_an_outer_group_counts(self):
        files = {"pod/memory.max": 4 * GIGABYTE, "pod/job/memory.max": 8 * GIGABYTE, "pod/job/cpu.max": "150 100"}
        self.assertEqual(self.limits("0::/pod/job", files), (4096, 2))

    def test_a_container_on_cgroup_v1_sees_its_group_at_the_top(self):
        files = {"memory/memory.limit_in_bytes": GIGABYTE, "cpu/cpu.cfs_quota_us": 300, "cpu/cpu.cfs_period_us": 100}
        self.assertEqual(self.limits("4:memory:/docker/1\n2:cpu,cpuacct:/docker/1", files), (1024, 3))

    def test_batches_shrink_before_cores_idle(self):
        self.assertEqual(choose(16_000, 2), (2, ROOMY))
        self.assertEqual(choose(3800, 2), (2, TIGHT))
        self.assertEqual(choose(3800, 64), (2, TIGHT))
        self.assertEqual(choose(500, 2), (1, TIGHT))


if __name__ == "__main__":
    unittest.main()
