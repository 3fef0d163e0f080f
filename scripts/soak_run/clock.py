"""The wall clock that all processes of a soak share. It runs at its usual speed, and jumps forward when told to."""
import asyncio
import ctypes
import math
import mmap
import os
import pathlib
import shlex
import subprocess
import time

from .plan import CannotRun

SOURCE = pathlib.Path(__file__).resolve().parents[2] / "sim/preload/wall_clock.cpp"
VARIABLE = "SOAK_CLOCK_FILE"
DAY_SECONDS = 86_400
EXPIRY_SECONDS = 8 * 3_600  # after midnight UTC


def environment_with_clock(folder: pathlib.Path) -> dict[str, str]:
    """Builds the library in `folder`. A process with this environment reads the shared clock, as do its children.

    libfaketime cannot do this: it also shifts the absolute monotonic timers on which Asio waits.
    """
    library, offset = folder / "wall_clock.so", folder / "clock"
    if {" ", ":"} & set(str(library)):
        raise CannotRun(f"a library cannot be preloaded from {folder}: choose an --out without spaces and colons")
    compiler = shlex.split(os.environ.get("CXX", "c++"))
    try:
        subprocess.run([*compiler, "-O2", "-shared", "-fPIC", "-o", library, SOURCE, "-ldl"], check=True)
    except (OSError, subprocess.CalledProcessError) as why:
        raise CannotRun(f"{SOURCE} could not be compiled; scripts/setup.sh installs a compiler: {why}") from why
    offset.write_bytes(bytes(ctypes.c_int64(0)))
    preloaded = f"{os.environ.get('LD_PRELOAD', '')} {library}".strip()
    return {**os.environ, VARIABLE: str(offset), "LD_PRELOAD": preloaded}


def next_time_of_day(seconds: int) -> int:
    """The next Unix time that lies so many seconds after a midnight."""
    return (int(time.time() - seconds) // DAY_SECONDS + 1) * DAY_SECONDS + seconds


async def sleep_until(unix_time: float) -> None:
    while (left := unix_time - time.time()) > 0:
        await asyncio.sleep(left)


class WallClock:
    """For a process that has `environment_with_clock`."""

    def __init__(self) -> None:
        with open(os.environ[VARIABLE], "r+b") as file:
            self._offset = ctypes.c_int64.from_buffer(mmap.mmap(file.fileno(), 0))

    def jump_to(self, unix_time: float) -> None:
        """To less than a second before that time. The clock never goes back."""
        self._offset.value += max(0, math.floor(unix_time - time.time()))
        if time.time() < unix_time - 1:
            raise CannotRun("the wall clock has not moved: this Python does not take preloaded libraries")
