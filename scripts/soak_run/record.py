"""What a soak has seen. The judge and the report read nothing else."""
import collections
from dataclasses import dataclass, field

from .plan import Plan

EXCHANGE = "exchange-sim"
Point = tuple[float, float]  # the day, counted from 0, and a value


@dataclass
class Life:
    """One process, from its start to its end."""

    name: str
    began_day: float
    curves: dict[str, list[Point]] = field(default_factory=dict)  # by measure

    @property
    def is_node(self) -> bool:
        return self.name != EXCHANGE

    def note(self, measure: str, day: float, value: float) -> None:
        self.curves.setdefault(measure, []).append((round(day, 4), round(value, 3)))


@dataclass
class Recovery:
    """How the quotes came back after a fault or an expiry."""

    kind: str
    day: float
    node: str
    seconds: float | None  # None: not within the time that the soak waits
    lost: int  # quotes that the nodes ended, so that a strategy had to place new ones
    text: str = ""  # what was wrong last

    def __str__(self) -> str:
        outcome = f"not back: {self.text}" if self.seconds is None else f"back after {self.seconds:.1f} s"
        return f"{self.kind} at day {self.day:.1f}: the quotes are {outcome}; {self.lost} were lost"


@dataclass
class Comparison:
    """Two accounts of the same facts."""

    what: str
    count: int
    differences: list[str]


@dataclass
class Record:
    plan: Plan
    version: str = ""
    host: str = ""
    seconds: float = 0
    days: int = 0
    fills: int = 0
    edits: int = 0
    replacements: int = 0
    broken: str = ""  # why it ended early
    lives: list[Life] = field(default_factory=list)
    faults: list[Recovery] = field(default_factory=list)
    expiries: list[Recovery] = field(default_factory=list)
    comparisons: dict[str, list[Comparison]] = field(default_factory=dict)  # by check
    refusals: dict[str, int] = field(default_factory=dict)  # by request and reason
    endings: dict[str, int] = field(default_factory=dict)  # of orders, by status and reason
    series: dict[str, dict[str, int]] = field(default_factory=dict)  # of the lasting node, by moment and metric

    def compared(self, check: str, comparison: Comparison) -> None:
        self.comparisons.setdefault(check, []).append(comparison)


def count_in(counts: dict[str, int], name: str) -> None:
    counts[name] = counts.get(name, 0) + 1


def series_by_metric(metrics: str) -> dict[str, int]:
    """From Prometheus's text format."""
    names = (line.split("{")[0].split()[0] for line in metrics.splitlines() if line and not line.startswith("#"))
    return dict(collections.Counter(names))
