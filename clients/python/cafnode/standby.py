"""A second login, at another node, with which the client goes on at once when it loses its node.

It also visits the remaining nodes, to find the quickest.
"""
import asyncio
import contextlib
import time
from typing import Awaitable, Callable, Iterator, NamedTuple

from .connection import Connection, Fields
from .errors import Disconnected, Error
from .node_list import NodeList, is_clearly_quicker
from .patience import patience

LOOK_SECONDS = 0.25
PAUSE_SECONDS_MAX = 30.0  # between two rounds over nodes that take no second login
TELL_SECONDS = 1.0  # for a former node to confirm that it knows of the move
STEP_SECONDS = 0.05
SILENT_SECONDS = 0.25  # and two round trips: so long a node may leave a ping unanswered while the other answers


class Login(NamedTuple):
    url: str
    connection: Connection
    welcome: Fields
    trip: float  # at most; the time that the login took


class Standby:
    def __init__(self, nodes: NodeList, log_in: Callable[[str], Awaitable[Login]],
                 other_urls: Callable[[], list[str]]) -> None:
        self._nodes, self._log_in, self._other_urls = nodes, log_in, other_urls
        self._login: Login | None = None
        self._requests = 0  # for orders, without a response
        self._watched: Connection | None = None
        self._tasks: set[asyncio.Task[None]] = set()

    def start(self) -> None:
        self._run(self._keep())

    async def stop(self) -> None:
        for task in self._tasks:
            task.cancel()
        await asyncio.gather(*self._tasks, return_exceptions=True)
        if login := self.take():
            await login.connection.close()

    def take(self) -> Login | None:
        login, self._login = self._login, None
        return login if login and login.connection.is_open else None

    def tell_of_move(self, url: str, counts_until: float) -> None:
        """A node that is cut off cancels the orders of a lease that runs out there, unless it knows of the move."""
        self._run(self._tell(url, counts_until))

    @contextlib.contextmanager
    def watching(self, connection: Connection) -> Iterator[None]:
        """While a request waits, a silent node is left as soon as the other one shows that the fault is not here."""
        self._requests += 1
        if self._login and self._watched is not connection:
            self._watched = connection
            self._run(self._watch(connection))
        try:
            yield
        finally:
            self._requests -= 1

    def _run(self, work: Awaitable[None]) -> None:
        task = asyncio.ensure_future(work)
        self._tasks.add(task)
        task.add_done_callback(self._tasks.discard)

    async def _keep(self) -> None:
        pause = LOOK_SECONDS
        while True:
            login = self._login
            if login and not login.connection.is_open:
                self._nodes.note_failure(login.url, time.monotonic())
            if login and (not login.connection.is_open or login.url not in self._other_urls()):
                self._login = None
                await login.connection.close()
            elif login and (trip := login.connection.least_round_trip):
                self._nodes.note_trip(login.url, trip, time.monotonic())
            urls = self._other_urls()
            for url in urls:
                if url in self._other_urls() and (not self._login or self._nodes.is_visit_due(url, time.monotonic())):
                    await self._visit(url)
            pause = LOOK_SECONDS if self._login or not urls else min(2 * pause, PAUSE_SECONDS_MAX)
            await asyncio.sleep(pause)

    async def _visit(self, url: str) -> None:
        """Stays if that node is the best second one."""
        try:
            login = await self._log_in(url)
        except (Disconnected, Error, TimeoutError):
            return self._nodes.note_failure(url, time.monotonic())
        unwanted: Login | None = login
        if not login.welcome["ready"]:
            self._nodes.note_failure(url, time.monotonic())
        else:
            self._nodes.note_trip(url, login.trip, time.monotonic())
            kept = self._login
            if url in self._other_urls() and (
                    not kept or is_clearly_quicker(login.trip, kept.connection.least_round_trip or kept.trip)):
                unwanted, self._login = kept, login
        if unwanted:
            await unwanted.connection.close()

    async def _tell(self, url: str, counts_until: float) -> None:
        pause = LOOK_SECONDS
        while time.monotonic() < counts_until and url in self._other_urls():
            try:
                connection = (await self._log_in(url)).connection
                try:
                    async with patience(TELL_SECONDS):
                        await connection.call("lease.moved", {})
                    return
                finally:
                    await connection.close()
            except (Disconnected, Error, TimeoutError):
                await asyncio.sleep(pause := 2 * pause)

    async def _watch(self, connection: Connection) -> None:
        """It counts steps and not time, since a handler may block the event loop."""
        signs, silent_steps, other_signs = connection.signs_of_life, 0, 0
        try:
            while self._requests and connection.is_open and self._login:
                other = self._login.connection
                if silent_steps == 0:
                    other_signs = other.signs_of_life
                elif (silent_steps - 1) * STEP_SECONDS >= SILENT_SECONDS + 2 * connection.round_trip:
                    if other.signs_of_life > other_signs:
                        return connection.abandon()
                if silent_steps:
                    connection.ping_soon()
                    other.ping_soon()
                await asyncio.sleep(STEP_SECONDS)
                silent_steps = silent_steps + 1 if connection.signs_of_life == signs else 0
                signs = connection.signs_of_life
        finally:
            if self._watched is connection:
                self._watched = None
