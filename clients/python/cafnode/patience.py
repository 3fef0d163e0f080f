"""A timeout that blames a node only for the time in which this process could have heard it."""
import asyncio
import contextlib
from typing import AsyncIterator

STEP_SECONDS = 0.1


@contextlib.asynccontextmanager
async def patience(seconds: float) -> AsyncIterator[None]:
    """As asyncio.timeout, but a handler that blocks the event loop uses up one step, however long it takes."""
    loop = asyncio.get_running_loop()
    timer: asyncio.TimerHandle

    def step(left: int) -> None:
        nonlocal timer
        if left > 0:
            timer = loop.call_later(STEP_SECONDS, step, left - 1)
        else:
            limit.reschedule(loop.time())

    async with asyncio.timeout(None) as limit:
        timer = loop.call_later(STEP_SECONDS, step, round(seconds / STEP_SECONDS) - 1)
        try:
            yield
        finally:
            timer.cancel()
