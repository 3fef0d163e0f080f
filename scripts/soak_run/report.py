"""Writes a record and its verdicts as JSON, and as one HTML page that needs no other file."""
import dataclasses
import html
import json
import math
import pathlib
from typing import Iterable, Sequence

from .judge import MEASURES, Verdict
from .record import Point, Record

WIDTH, HEIGHT, LEFT, RIGHT, TOP, BOTTOM = 560, 220, 52, 12, 10, 34
COLOURS = ("#0072b2", "#d55e00", "#009e73", "#777777")
STYLE = """
body { font: 15px/1.4 system-ui, sans-serif; max-width: 1180px; margin: 2em auto; padding: 0 1em; color: #222 }
table { border-collapse: collapse } td, th { border-top: 1px solid #ddd; padding: .3em .8em .3em 0; text-align: left;
vertical-align: top } .passed { color: #00753f } .failed { color: #c00; font-weight: bold }
figure { display: inline-block; margin: 0 1em 1em 0; width: 560px; max-width: 100% } svg text { font-size: 11px }
"""
Curve = tuple[str, Sequence[Point]]  # a colour, and the points


def escaped(value: object) -> str:
    return html.escape(str(value))


def table(heads: Sequence[str], rows: Iterable[Sequence[object]]) -> str:
    lines = ["".join(f"<th>{escaped(each)}</th>" for each in heads),
             *("".join(f"<td>{escaped(each)}</td>" for each in row) for row in rows)]
    return "<table>" + "".join(f"<tr>{line}</tr>" for line in lines) + "</table>"


def ticks_to(most: float) -> list[float]:
    """Round values from 0 to `most` or just beyond."""
    most = most if most > 0 else 1
    power = 10.0 ** math.floor(math.log10(most / 6))
    step = next(power * each for each in (1, 2, 5, 10) if 6 * power * each >= most)
    return [step * number for number in range(math.ceil(most / step) + 1)]


def plot(title: str, curves: Sequence[Curve], record: Record) -> str:
    days, ticks = record.plan.days, ticks_to(max((value for _, points in curves for _, value in points), default=0))
    floor = HEIGHT - BOTTOM

    def x(day: float) -> str:
        return f"{LEFT + (WIDTH - LEFT - RIGHT) * day / days:.1f}"

    def y(value: float) -> str:
        return f"{floor - (floor - TOP) * max(value, 0) / ticks[-1]:.1f}"
    parts = [f'<path d="M{x(0)} {TOP}H{x(record.plan.warm_up_days)}V{floor}H{x(0)}z" fill="#f1f1f1"/>']
    parts += [f'<path d="M{x(0)} {y(each)}H{x(days)}" stroke="#ddd"/>'
              f'<text x="{LEFT - 6}" y="{y(each)}" dy="4" text-anchor="end">{each:g}</text>' for each in ticks]
    parts += [f'<text x="{x(each)}" y="{floor + 18}" text-anchor="middle">{each:g}</text>'
              for each in ticks_to(days) if each <= days]
    parts += [f'<path d="M{x(each.day)} {floor}v6" stroke="#c00"><title>{escaped(each)}</title></path>'
              for each in record.faults]
    for colour, points in curves:
        line = " ".join(f"{x(day)},{y(value)}" for day, value in points)
        parts.append(f'<polyline points="{line}" fill="none" stroke="{colour}" stroke-width="1.5"/>')
    parts.append(f'<text x="{x(days / 2)}" y="{HEIGHT - 2}" text-anchor="middle">day</text>')
    return (f'<figure><figcaption>{escaped(title)}</figcaption><svg viewBox="0 0 {WIDTH} {HEIGHT}" role="img" '
            f'aria-label="{escaped(title)}">{"".join(parts)}</svg></figure>')


def plots(record: Record) -> str:
    colours = dict(zip(dict.fromkeys(each.name for each in record.lives), COLOURS))
    legend = " ".join(f'<span style="color: {colour}">■</span> {escaped(name)}' for name, colour in colours.items())
    figures = [plot(", ".join(filter(None, [measure.title, measure.unit])),
                    [(colours[life.name], life.curves.get(name, [])) for life in record.lives], record)
               for name, measure in MEASURES.items()]
    waits = [(each.day, each.seconds) for each in record.expiries if each.seconds is not None]
    figures.append(plot("from an expiry until the new options are quoted, s", [(COLOURS[0], waits)], record))
    return (f"<p>{legend}. Each line is the life of one process. The warm-up is grey, and red ticks are faults.</p>"
            + "".join(figures))


def page(record: Record, verdicts: Sequence[Verdict]) -> str:
    def mark(passed: bool) -> str:
        word = "passed" if passed else "failed"
        return f'<span class="{word}">{word}</span>'
    checks = "".join(f"<tr><td>{mark(each.passed)}</td><td>{escaped(each.check)}</td>"
                     f"<td>{'<br>'.join(map(escaped, each.details))}</td></tr>" for each in verdicts)
    warm, last = record.series.get("warm", {}), record.series.get("last", {})
    sections = {
        "Checks": f"<table>{checks}</table>",
        "Plots": plots(record),
        "Faults": table(("day", "fault", "node", "quotes back, s", "lost"), (
            (f"{each.day:.1f}", each.kind, each.node, each.text if each.seconds is None else f"{each.seconds:.1f}",
             each.lost) for each in record.faults)),
        "Metrics that have gained series": table(("metric", "after the warm-up", "at the end"), (
            (name, warm.get(name, 0), count) for name, count in last.items() if count > warm.get(name, 0))),
        "Requests that failed": table(("request and reason", "count"), sorted(record.refusals.items())),
        "How orders ended": table(("status and reason", "count"), sorted(record.endings.items())),
        "The plan": table(("setting", "value"), dataclasses.asdict(record.plan).items())}
    return (f'<!doctype html><html lang="en"><meta charset="utf-8"><title>caf-node soak</title><style>{STYLE}</style>'
            f"<h1>The soak has {mark(all(each.passed for each in verdicts))}</h1>"
            f"<p>{escaped(record.version)} on {escaped(record.host)}</p>"
            + "".join(f"<h2>{title}</h2>{body}" for title, body in sections.items()) + "</html>\n")


def write(folder: pathlib.Path, record: Record, verdicts: Sequence[Verdict]) -> None:
    summary = {"passed": all(each.passed for each in verdicts), "checks": list(map(dataclasses.asdict, verdicts))}
    (folder / "report.json").write_text(json.dumps(summary | dataclasses.asdict(record)) + "\n", encoding="utf-8")
    (folder / "report.html").write_text(page(record, verdicts), encoding="utf-8")
