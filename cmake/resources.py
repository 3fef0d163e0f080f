#!/usr/bin/env python3
"""Prints how to compile within the memory and the cores of this process, a container's limits included.

The output is a CMake list: the number of jobs, the lines of a batch, and the options of GCC's garbage collector.
"""
import os
from pathlib import Path
from typing import NamedTuple

MEGABYTE = 1024 * 1024
RESERVE_MB = 300  # for Ninja, the shell and the precompiled headers in the page cache


class Profile(NamedTuple):
    job_mb: int  # what a compiler needs for the largest batch
    batch_lines: int
    collect_from_mb: int
    collect_at_growth_percent: int


ROOMY = Profile(job_mb=3500, batch_lines=15_000, collect_from_mb=1500, collect_at_growth_percent=100)
TIGHT = Profile(job_mb=1700, batch_lines=6000, collect_from_mb=700, collect_at_growth_percent=30)


def cgroup_values(root: Path, controller: str, *files: str) -> list[list[int]]:
    """The numbers in these files, for each cgroup around the process that sets them. cgroup v2 has no controller."""
    memberships = root / "proc/self/cgroup"
    values = []
    for line in memberships.read_text().splitlines() if memberships.exists() else []:
        _, controllers, path = line.split(":", 2)
        if controller not in controllers.split(","):
            continue
        # A container may see its own cgroup as the top, whatever the path says.
        for group in [Path(path), *Path(path).parents]:
            folder = root / "sys/fs/cgroup" / controller / group.relative_to("/")
            try:
                words = [word for file in files for word in (folder / file).read_text().split()]
            except OSError:
                continue
            if words and all(word.isdigit() for word in words):
                values.append([int(word) for word in words])
    return values


def memory_mb(root: Path, physical_bytes: int) -> int:
    limits = [*cgroup_values(root, "", "memory.max"), *cgroup_values(root, "", "memory.high"),
              *cgroup_values(root, "memory", "memory.limit_in_bytes")]
    return min([physical_bytes, *(limit for limit, in limits)]) // MEGABYTE


def cores(root: Path, allowed: int) -> int:
    quotas = cgroup_values(root, "", "cpu.max") + cgroup_values(root, "cpu", "cpu.cfs_quota_us", "cpu.cfs_period_us")
    return min([allowed, *(-(-quota // period) for quota, period in quotas)])


def choose(megabytes: int, core_count: int) -> tuple[int, Profile]:
    """Smaller batches cost less than an idle core."""
    usable = megabytes - RESERVE_MB
    profile = ROOMY if usable >= core_count * ROOMY.job_mb else TIGHT
    return max(1, min(core_count, usable // profile.job_mb)), profile


def main() -> None:
    root, physical = Path("/"), os.sysconf("SC_PHYS_PAGES") * os.sysconf("SC_PAGE_SIZE")
    jobs, profile = choose(memory_mb(root, physical), cores(root, len(os.sched_getaffinity(0))))
    print(jobs, profile.batch_lines, f"--param=ggc-min-heapsize={profile.collect_from_mb * 1024}",
          f"--param=ggc-min-expand={profile.collect_at_growth_percent}", sep=";")


if __name__ == "__main__":
    main()
