#!/usr/bin/env python3
"""Each check of the soak can fail, its plan has every fault, and its report is safe to open."""
import dataclasses
import json
import pathlib
import sys
import tempfile
import unittest
from decimal import Decimal
from typing import Callable

sys.dont_write_bytecode = True

from soak_run import report  # noqa: E402
from soak_run.judge import COMPARED, MEASURES, compare_fills, compare_positions, judge  # noqa: E402
from soak_run.plan import FAULTS_IN_TURN, CannotRun, Plan  # noqa: E402
from soak_run.record import EXCHANGE, Comparison, Life, Record, Recovery, series_by_metric  # noqa: E402

PLAN = Plan()


def life_of(name: str, first: int = 0, last: int = PLAN.days, **curves: Callable[[float], float]) -> Life:
    """Every measure is 100, but for `curves`."""
    life = Life(name, first)
    for measure in MEASURES:
        for day in (step / 4 for step in range(4 * first, 4 * last + 1)):
            life.note(measure, day, curves.get(measure, lambda _: 100)(day))
    return life


def good_record(**changes: object) -> Record:
    record = Record(PLAN, days=PLAN.days, fills=PLAN.fills, lives=[life_of("a")],
                    faults=[Recovery("kill_home", 3, "b", 4.5, 0)], expiries=[Recovery("expiry", 1, "", 2, 0)],
                    comparisons={name: [Comparison("a", 10, [])] for name in COMPARED})
    return dataclasses.replace(record, **changes)


def failures(**changes: object) -> list[str]:
    return [each.check for each in judge(good_record(**changes)) if not each.passed]


class Flatness(unittest.TestCase):
    def test_a_good_run_passes(self) -> None:
        self.assertEqual(failures(), [])

    def test_growth_of_each_measure_fails_its_check(self) -> None:
        for name in "memory", "descriptors", "threads", "series", "edit", "idle":
            self.assertEqual(failures(lives=[life_of("a", **{name: lambda day: 100 + 5 * day})]),
                             [f"flat: {MEASURES[name].title}"])

    def test_a_leak_of_30_bytes_a_fill_fails(self) -> None:
        self.assertTrue(failures(lives=[life_of("a", memory=lambda day: 100 + day)]))

    def test_growth_in_the_warm_up_passes(self) -> None:
        self.assertEqual(failures(lives=[life_of("a", memory=lambda day: 50 * min(day, 10))]), [])

    def test_a_peak_passes(self) -> None:
        self.assertEqual(failures(lives=[life_of("a", descriptors=lambda day: 900 if day > 29 else 100)]), [])

    def test_a_restart_hides_no_leak(self) -> None:
        lives = [life_of("a", 0, 15, memory=lambda day: 9 * day), life_of("a", 15, memory=lambda day: 9 * (day - 15))]
        self.assertIn("flat: memory", failures(lives=lives))

    def test_the_exchange_does_not_stand_in_for_a_node(self) -> None:
        self.assertIn("flat: memory", failures(lives=[life_of(EXCHANGE)]))

    def test_a_node_whose_samples_end_early_has_not_lasted(self) -> None:
        self.assertIn("flat: memory", failures(lives=[life_of("a", 0, 25)]))

    def test_a_later_life_is_judged_after_its_own_warm_up(self) -> None:
        self.assertEqual(failures(lives=[life_of("a"), life_of("b", 8, memory=lambda day: 9 * min(day, 18))]), [])
        self.assertEqual(failures(lives=[life_of("a"), life_of("b", 8, memory=lambda day: 9 * day)]), ["flat: memory"])


class Outcomes(unittest.TestCase):
    def test_an_incomplete_run_fails(self) -> None:
        for change in {"days": 29}, {"fills": PLAN.fills - 1}, {"broken": "a has ended by itself"}:
            self.assertEqual(failures(**change), ["the run is complete"])

    def test_quotes_that_are_late_or_lost_fail(self) -> None:
        for bad in [Recovery("x", 1, "", 31, 0)], [Recovery("x", 1, "", None, 0)], [Recovery("x", 1, "", 1, 1)], []:
            self.assertEqual(failures(faults=bad), ["the quotes are back after each fault"])
            self.assertEqual(failures(expiries=bad), ["the new options are quoted after each expiry"])

    def test_a_difference_fails_and_so_does_an_empty_comparison(self) -> None:
        for name, title in COMPARED.items():
            for bad in [Comparison("a", 9, []), Comparison("b", 9, ["wrong"])], [Comparison("a", 0, [])], []:
                self.assertEqual(failures(comparisons=good_record().comparisons | {name: bad}), [title])

    def test_fills_are_compared_by_id_and_not_by_count(self) -> None:
        self.assertEqual(compare_fills("a", [1, 2, 3], [3, 1, 2]).differences, [])
        self.assertEqual(compare_fills("a", [1, 2, 3, 4], [1, 2, 2, 9]).differences, [
            "2 fills are missing, such as [3, 4]", "1 fills were never made, such as [9]",
            "1 fills are listed more than once, such as [2]"])

    def test_a_position_on_one_side_only_differs(self) -> None:
        one = {"x": Decimal("0.10")}
        self.assertFalse(compare_positions("a", one, {"x": Decimal("0.1"), "y": Decimal(0)}).differences)
        for theirs, ours in (one, {}), ({}, one), (one, {"x": Decimal("-0.1")}):
            self.assertTrue(compare_positions("a", theirs, ours).differences)

    def test_series_are_counted_by_metric(self) -> None:
        self.assertEqual(series_by_metric('# HELP a\na{i="x y"} 1\na{i="z"} 2\n\nb 3\n'), {"a": 2, "b": 1})


class Plans(unittest.TestCase):
    def test_every_plan_has_each_fault(self) -> None:
        for plan, count in (PLAN, 9), (Plan(minutes=1, days=4), 4), (Plan(minutes=1440), 479):
            kinds = [kind for day in range(plan.days) for kind in plan.faults_of(day)]
            self.assertEqual((set(kinds), len(kinds)), (set(FAULTS_IN_TURN), count))

    def test_each_fault_comes_first_in_the_warm_up(self) -> None:
        self.assertEqual([kind for day in range(10) for kind in PLAN.faults_of(day)], list(FAULTS_IN_TURN))

    def test_a_bad_plan_names_its_flag(self) -> None:
        for name, value in {"minutes": float("nan"), "days": 31, "options": 6, "keys": 0, "fills": 10**12}.items():
            with self.assertRaisesRegex(CannotRun, f"--{name}"):
                Plan(**{name: value}).check()


class Reports(unittest.TestCase):
    def test_no_text_becomes_markup(self) -> None:
        text = '"><script>'
        record = good_record(version=text, host=text, broken=text, lives=[life_of(text)], refusals={text: 1},
                             endings={text: 1}, faults=[Recovery(text, 1, text, None, 0, text)],
                             series={"last": {text: 1}})
        self.assertNotIn("<script", report.page(record, judge(record)))

    def test_a_run_that_never_began_has_a_report(self) -> None:
        with tempfile.TemporaryDirectory() as folder:
            report.write(pathlib.Path(folder), Record(PLAN), judge(Record(PLAN)))
            self.assertIs(json.loads(pathlib.Path(folder, "report.json").read_text())["passed"], False)


if __name__ == "__main__":
    unittest.main()
