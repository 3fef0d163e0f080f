"""Times one call at both sizes, and says how the cost of one item grows."""
import asyncio
import random
import statistics
import time
from typing import Any, Sequence

from .caller import Caller, Params
from .model import GROWTH, Call, NotMeasured, Step

SLOW_ROUNDS_MAX = 2
# Among hundreds of calls, noise alone lifts some above the aim. A call above this growth is therefore timed anew with
# more rounds, and only the new times count.
SUSPECT_GROWTH = 1.3
SUSPECT_ROUNDS_FACTOR = 3
BUDGET_WAIT_SECONDS = 5
BUDGET_PAUSE_SECONDS = 0.1


async def make_within_budget(caller: Caller, step: Step, inputs: Params) -> float:
    """A key's saves and its reads at the exchange have a budget. The time of a refused try does not count."""
    deadline = time.monotonic() + BUDGET_WAIT_SECONDS
    while True:
        try:
            seconds, answer = await caller.make(step, inputs)
        except NotMeasured as why:
            if "over_budget" not in str(why) or time.monotonic() > deadline:
                raise NotMeasured(f"{step.text}: {why}") from why
            await asyncio.sleep(BUDGET_PAUSE_SECONDS)
            continue
        if isinstance(answer, dict):
            inputs.update(answer | inputs)
        return seconds


async def time_once(caller: Caller, call: Call) -> float:
    inputs = caller.fixture.draw_inputs()
    seconds = [await make_within_budget(caller, step, inputs) for step in (*call.before, call.step, *call.after)]
    return seconds[len(call.before)]


async def medians_ms(callers: Sequence[Caller], call: Call, rounds: int, chance: random.Random) -> list[float]:
    """Each round times both sizes in a drawn order, so that a busy moment of the machine burdens both."""
    seconds: dict[Caller, list[float]] = {each: [] for each in callers}
    for _ in range(rounds):
        for each in chance.sample(callers, len(callers)):
            seconds[each].append(await time_once(each, call))
    return [1000 * statistics.median(seconds[each]) for each in callers]


async def measure_growth(callers: Sequence[Caller], call: Call, rounds: int, chance: random.Random) -> dict[str, Any]:
    """`callers` are those of the small and of the large size."""
    if call.is_slow:
        rounds = min(rounds, SLOW_ROUNDS_MAX)
    else:
        await medians_ms(callers, call, 1, chance)  # a first call may subscribe, or fill a cache
    for count in (rounds, SUSPECT_ROUNDS_FACTOR * rounds):
        small_ms, large_ms = await medians_ms(callers, call, count, chance)
        growth = large_ms / small_ms / (GROWTH if call.is_per_item else 1)
        if growth <= SUSPECT_GROWTH:
            break
    return {"growth": growth, "small_ms": small_ms, "large_ms": large_ms, "is_per_item": call.is_per_item,
            "is_always_shown": call.is_always_shown}
