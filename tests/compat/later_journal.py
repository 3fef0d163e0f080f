"""Makes a node's order journal look as if a release of the next level had written it."""
import struct
from pathlib import Path

from programs import expect

FILE_HEAD_BYTES, FRAME_HEAD_BYTES, FRAME_ALIGNMENT = 64, 48, 8


def crc32c(data: bytes | bytearray) -> int:
    remainder = 0xffffffff
    for byte in data:
        remainder ^= byte
        for _ in range(8):
            remainder = remainder >> 1 ^ (0x82f63b78 if remainder & 1 else 0)
    return remainder ^ 0xffffffff


def note_of(level: int) -> bytes:
    return b"\x05level" + str(level).encode()


def raise_level(journal: Path, level: int) -> None:
    """Rewrites the note with the journal's level, and the sums of the frames that hold it."""
    changed = 0
    for path in journal.iterdir():
        content = bytearray(path.read_bytes())
        for head in range(FILE_HEAD_BYTES, content.rfind(note_of(level)), FRAME_ALIGNMENT):
            begin = head + FRAME_HEAD_BYTES
            size = struct.unpack_from("<I", content, begin - 4)[0]
            is_frame = struct.unpack_from("<I", content, head)[0] == crc32c(content[head + 4:begin])
            if is_frame and note_of(level) in (records := content[begin:begin + size]):
                content[begin:begin + size] = records = records.replace(note_of(level), note_of(level + 1))
                struct.pack_into("<I", content, head + 4, crc32c(records))
                struct.pack_into("<I", content, head, crc32c(content[head + 4:begin]))
                path.write_bytes(content)
                changed += 1
    expect(changed, f"{journal} has no note of the level {level}")
