"""What the table of calls is made of."""
import dataclasses
from typing import Any, Sequence

GROWTH = 10  # the large size, as a multiple of the small size


class NotMeasured(Exception):
    """A step has failed, so its time says nothing."""


class Step:
    """One request, such as "GET /api/v1/orders", "cafctl order ls", "gateway fills", "python fills" or "cpp fills".

    "fixture NAME" calls that method of the fixture. `$name` in the text or in a parameter is an input of the round, or
    a field of an earlier step's answer.
    """

    def __init__(self, text: str, /, **params: Any) -> None:
        self.text, self.params = text, params


@dataclasses.dataclass(frozen=True)
class Call:
    """Only `step` is timed. The steps around it prepare it and undo it, so that each round finds the same size."""

    step: Step
    before: Sequence[Step] = ()
    after: Sequence[Step] = ()
    is_per_item: bool = False  # it lists or handles all items, so it may take ten times as long at ten times the size
    needs_cluster: bool = False
    is_slow: bool = False  # it gets fewer rounds, and no round to warm up
    is_always_shown: bool = False
