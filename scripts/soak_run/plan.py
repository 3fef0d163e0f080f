"""The size of a soak, and when its faults come."""
import itertools
from dataclasses import dataclass

KEEP_DAYS = 30  # the nodes' history.keep_days
CHAIN_DAYS = 2  # so half of the chain expires each morning
DAYS_MIN = 4
DAY_MINUTES_MAX = 360  # a day must be over before its midnight comes by itself
FILLS_PER_QUOTE_MAX = 2_000  # in a day; no quote may be used up before it expires
FAULTS_IN_TURN = ("kill_home", "drop_connections", "kill_master", "freeze_home")
EXPIRY_FAULT = "kill_home_at_expiry"


class CannotRun(Exception):
    """The soak has not begun, so nothing is known about the nodes."""


class Broken(Exception):
    """The soak cannot go on, and has failed."""


@dataclass(frozen=True)
class Plan:
    minutes: float = 30
    days: int = 30
    options: int = 1_000
    keys: int = 40
    fills: int = 1_000_000
    # Together they fill a cluster's memory of 50,000 order IDs within the warm-up.
    replacements: int = 120_000
    edits: int = 120_000
    fault_minutes: float = 3
    busy_host: bool = False
    trial: bool = False  # too short for a node's bounded memories to fill, so flatness is not judged

    @property
    def quotes(self) -> int:
        return 2 * self.options

    @property
    def seconds(self) -> float:
        return 60 * self.minutes

    @property
    def warm_up_days(self) -> float:
        return self.days / 3

    @property
    def expiry_fault_day(self) -> int:
        return self.days * 2 // 3

    def faults_of(self, day: int) -> list[str]:
        """Each kind comes once in the warm-up, since its first time costs memory and series. The fault at an expiry is
        not among them."""
        kinds = len(FAULTS_IN_TURN)
        count = max(kinds, round(self.minutes / self.fault_minutes) - 1)
        days = [(number + 0.5) * self.days / count for number in range(count)]
        days[:kinds] = [min(days[number], number * self.warm_up_days / kinds) for number in range(kinds)]
        return [kind for at, kind in zip(days, itertools.cycle(FAULTS_IN_TURN)) if int(at) == day]

    def check(self) -> None:
        """Raises CannotRun with the flag to change."""
        rules = [
            (DAYS_MIN <= self.days <= KEEP_DAYS, f"--days must be {DAYS_MIN} to {KEEP_DAYS}"),
            (0 < self.minutes <= DAY_MINUTES_MAX * self.days,
             f"--minutes must be above 0, and at most {DAY_MINUTES_MAX} for each day"),
            (0 < self.options <= 1_500 and self.options % (2 * CHAIN_DAYS) == 0,
             f"--options must be a multiple of {2 * CHAIN_DAYS}, and at most 1500"),
            (0 < self.keys <= min(60, self.options), "--keys must be 1 to 60, and at most --options"),
            (0 < self.fills <= FILLS_PER_QUOTE_MAX * self.quotes * self.days,
             f"--fills must be above 0, and at most {FILLS_PER_QUOTE_MAX} for each quote and day"),
            (self.replacements >= 0 and self.edits >= 0, "--replacements and --edits must not be negative"),
            (self.fault_minutes >= 0.1, "--fault-minutes must be at least 0.1")]
        for holds, text in rules:
            if not holds:
                raise CannotRun(text)


TRIAL = Plan(minutes=0.5, days=DAYS_MIN, options=40, keys=4, fills=2_000, replacements=200, edits=500, busy_host=True,
             trial=True)
