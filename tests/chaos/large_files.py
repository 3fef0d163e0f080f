#!/usr/bin/env python3
"""A huge or damaged file gets a quick answer with the true cause from caf-chaos, in little memory."""
import os
import pathlib
import subprocess
import sys
import tempfile

HUGE = 3 << 30
MEGABYTES_MAX = 400  # with room for a sanitizer
RECORDINGS = pathlib.Path(__file__).resolve().parent.parent / "frames" / "recordings"
# The address sanitizer holds back 256 MB of freed memory, which is not the program's.
os.environ["ASAN_OPTIONS"] = os.environ.get("ASAN_OPTIONS", "") + ":quarantine_size_mb=16"
STARTED = b'\n{"t_us":1,"kind":"started","port":1,"control_port":9}\n'


def expect(arguments: list[str | pathlib.Path], code: int, words: str) -> None:
    with subprocess.Popen([sys.argv[1], *arguments], stdout=subprocess.PIPE, stderr=subprocess.STDOUT) as child:
        assert child.stdout
        said = child.stdout.read().decode()
        _, status, used = os.wait4(child.pid, 0)
    ended = os.waitstatus_to_exitcode(status)
    assert ended == code and words in said, f"{arguments} ended with {ended}: {said}"
    assert used.ru_maxrss >> 10 < MEGABYTES_MAX, f"{arguments} took {used.ru_maxrss >> 10} MB"


def write_sparse(file: pathlib.Path, head: bytes, size: int, tail: bytes = b"") -> pathlib.Path:
    file.write_bytes(head)
    os.truncate(file, size)
    with file.open("ab") as out:
        out.write(tail)
    return file


def check_recordings(file: pathlib.Path) -> None:
    good = min(RECORDINGS.glob("*.jsonl")).read_bytes()
    for head in (b"", good):
        expect(["replay", write_sparse(file, head, HUGE)], 2, "a recording ends at 64 MiB")
    expect(["replay", write_sparse(file, good, 65 << 20)], 0, "is cut short or damaged")
    file.write_bytes(good + b"x\n" * 5_000_000)
    expect(["replay", file], 1, "too many lines are damaged")


def check_other_files(file: pathlib.Path) -> None:
    write_sparse(file, b"", HUGE)
    expect(["report", file], 1, "more than 64 MiB")
    expect(["validate", file], 2, "larger than")
    # The log is checked before anything is dialed.
    audited: list[str | pathlib.Path] = ["run", "smoke", "--node", f"{file}.sock", "--exchange", "127.0.0.1:0"]
    expect([*audited, "--audit", file], 2, "in its last 512 MiB")
    for after in (0, (1 << 20) - 35):  # the second puts the mark across two reads
        expect([*audited, "--audit", write_sparse(file, b"", HUGE, STARTED + b"\n" * after)], 2, "control port 9,")


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as folder:
        check_recordings(pathlib.Path(folder) / "recording")
        check_other_files(pathlib.Path(folder) / "other")
