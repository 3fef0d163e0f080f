"""Whether this process holds its exclusive key."""
import asyncio

from .errors import KeyLost


class KeyHold:
    def __init__(self) -> None:
        self.is_exclusive = False
        self.lease = 0  # which this copy holds, or has lost; 0 while it waits
        self.is_lost = False
        self.changed = asyncio.Event()
        self._ended = 0  # the last lease that was lost; a late word of it must not pass for a new one

    @property
    def is_held(self) -> bool:
        return not self.is_exclusive or (self.lease != 0 and not self.is_lost)

    def note_granted(self, lease: int | None) -> None:
        if lease and not self.lease and lease > self._ended:
            self.lease = lease
            self.changed.set()

    def note_ended(self, lease: int) -> None:
        if lease and lease == self.lease:
            self.is_lost, self._ended = True, lease
            self.changed.set()

    def wait_again(self) -> None:
        if self.is_lost:
            self.lease, self.is_lost = 0, False

    def raise_if_lost(self) -> None:
        if self.is_lost:
            raise KeyLost("lease_ended", "this copy does not hold the key any more; wait_for_key() waits for it again")
