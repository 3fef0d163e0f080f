"""Turns a record into verdicts. No clock, no process."""
import collections
import statistics
from dataclasses import dataclass
from decimal import Decimal
from typing import Iterable, Mapping, Sequence

from .record import Comparison, Life, Point, Record, Recovery

POINTS_MIN = 6
EXAMPLES_MAX = 5
QUOTES_BACK_SECONDS = 30  # a key's default `restore_within`
COMPARED = {"attempts": "no attempt was sent twice", "positions": "positions equal the exchange's",
            "history": "the history has each fill once", "days": "the history has each day's profit",
            "retention": "the history drops the oldest day, and no more"}


@dataclass(frozen=True)
class Measure:
    """It is flat if it grows by no more than `share` of its level plus `slack`."""

    title: str
    unit: str
    share: float
    slack: float
    is_judged: bool = True


MEASURES = {
    "memory": Measure("memory", "MB", 0.05, 4),
    "descriptors": Measure("descriptors", "", 0, 4),
    "threads": Measure("threads", "", 0, 0.5),
    "series": Measure("metric series", "", 0.02, 5),
    "edit": Measure("the cost of an edit", "µs", 0.25, 20),
    "idle": Measure("the trading thread's load at rest", "%", 0.3, 2),
    "longest_step": Measure("the trading thread's longest step", "ms", 0, 0, is_judged=False),
    "disk": Measure("the state folder", "MB", 0, 0, is_judged=False)}


@dataclass(frozen=True)
class Verdict:
    check: str
    passed: bool
    details: list[str]


def levels_of(points: Sequence[Point], from_day: float) -> tuple[float, float] | None:
    """The medians of the first and the last third from that day on, so that no single peak decides."""
    values = [value for day, value in points if day >= from_day]
    if len(values) < POINTS_MIN:
        return None
    third = len(values) // 3
    return statistics.median(values[:third]), statistics.median(values[-third:])


def judge_flat(name: str, lives: Iterable[Life], warm_up_days: float, days: int) -> Verdict:
    """Each process has its own warm-up, and is judged if it lives as long again.

    A restart hides a leak, so one of the judged processes must be a node that has lived from the start to the end.
    """
    measure, details, is_flat, has_lasted = MEASURES[name], [], True, False
    for life in lives:
        points, warm_day = life.curves.get(name, []), life.began_day + warm_up_days
        levels = levels_of(points, warm_day)
        if levels is None or points[-1][0] < warm_day + warm_up_days:
            continue
        early, late = levels
        most = early * (1 + measure.share) + measure.slack
        is_flat &= late <= most
        has_lasted |= life.is_node and life.began_day == 0 and points[-1][0] >= days - 1
        details.append(f"{life.name} from day {life.began_day:.1f}: {early:.1f}, then {late:.1f} {measure.unit}".strip()
                       + f"; at most {most:.1f}" + ("" if late <= most else ": it grows"))
    if not has_lasted:
        details.append("no node was measured from the start to the end")
    return Verdict(f"flat: {measure.title}", is_flat and has_lasted, details)


def judge_recoveries(check: str, recoveries: Sequence[Recovery]) -> Verdict:
    bad = [each for each in recoveries if each.seconds is None or each.seconds > QUOTES_BACK_SECONDS or each.lost]
    slowest = max((each.seconds or 0 for each in recoveries), default=0)
    summary = f"{len(recoveries)} times, at worst after {slowest:.1f} s; at most {QUOTES_BACK_SECONDS} s"
    return Verdict(check, bool(recoveries) and not bad, [summary, *examples(list(map(str, bad)))])


def judge_comparisons(check: str, comparisons: Sequence[Comparison]) -> Verdict:
    """Comparing nothing proves nothing, and fails."""
    details = [f"{each.what}: {text}" for each in comparisons for text in each.differences]
    count = sum(each.count for each in comparisons)
    return Verdict(check, count > 0 and not details, [f"{count:,} compared", *examples(details, 4 * EXAMPLES_MAX)])


def judge(record: Record) -> list[Verdict]:
    plan = record.plan
    is_whole = not record.broken and record.days == plan.days and record.fills == plan.fills
    done = (f"{record.days} of {plan.days} days, {record.fills:,} of {plan.fills:,} fills, {record.edits:,} edits and "
            f"{record.replacements:,} replaced quotes in {record.seconds / 60:.1f} minutes")
    return [Verdict("the run is complete", is_whole, [done, *filter(None, [record.broken])]),
            *(judge_flat(name, record.lives, plan.warm_up_days, plan.days)
              for name, measure in MEASURES.items() if measure.is_judged and not plan.trial),
            judge_recoveries("the quotes are back after each fault", record.faults),
            judge_recoveries("the new options are quoted after each expiry", record.expiries),
            *(judge_comparisons(title, record.comparisons.get(name, [])) for name, title in COMPARED.items())]


def examples(texts: Sequence[str], most: int = EXAMPLES_MAX) -> list[str]:
    return [*texts[:most], *([f"and {len(texts) - most:,} more"] if len(texts) > most else [])]


def compare_positions(what: str, theirs: Mapping[str, Decimal], ours: Mapping[str, Decimal]) -> Comparison:
    """An instrument that is not named has no position."""
    names = sorted(theirs.keys() | ours.keys())
    return Comparison(what, len(names), examples([
        f"{name} is {ours.get(name, 0)}, and {theirs.get(name, 0)} at the exchange" for name in names
        if ours.get(name, 0) != theirs.get(name, 0)]))


def compare_fills(what: str, made: Iterable[int], listed: Iterable[int]) -> Comparison:
    """By the exchange's trade IDs."""
    expected, counts = set(made), collections.Counter(listed)
    faults = {"are missing": expected - counts.keys(), "were never made": counts.keys() - expected,
              "are listed more than once": {each for each, count in counts.items() if count > 1}}
    return Comparison(what, len(expected), [f"{len(ids):,} fills {fault}, such as {sorted(ids)[:EXAMPLES_MAX]}"
                                            for fault, ids in faults.items() if ids])
