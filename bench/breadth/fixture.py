"""Running nodes that are filled to one size, and the inputs of a round."""
import asyncio
import contextlib
import functools
import json
import pathlib
import random
import time
from typing import Any, Awaitable, Callable, Sequence

import cafnode
from soak_run.cluster import ACCOUNT, HOME_CONNECTION, POOL, NoAnswer, Process

from .model import NotMeasured
from .nodes import FEED, PROXY, Nodes

# The small size. The large size has ten times as much of each.
FEEDS = 10  # connections of each node, beside those that trade
OPTIONS = 30  # each trader has a resting order and a position in each option
OPTION_FILLS = 240
FILLS_OF_ONE_ORDER = 300
FINISHED_ORDERS = 30  # of each trader
KEYS = 10
LIMIT_ROWS_PER_KEY = 5

TRADERS = ("gateway", "python", "cpp")  # a key each, since a key's reads at the exchange have a budget
PERPETUAL = "BTC-PERPETUAL"
MARK = 60_000
REQUESTS_AT_ONCE = 30
WAIT_SECONDS = 30
POLL_SECONDS = 0.003
ACCOUNT_VIEW_PAUSE_SECONDS = 0.2


async def wait_until(what: str, holds: Callable[[], Awaitable[object]]) -> None:
    """It looks often, since a start is timed by it."""
    deadline, trouble = time.monotonic() + WAIT_SECONDS, ""
    while time.monotonic() < deadline:
        try:
            if await holds():
                return
        except NoAnswer as why:
            trouble = f": {why}"
        await asyncio.sleep(POLL_SECONDS)
    raise NotMeasured(f"waited {WAIT_SECONDS} s until {what}{trouble}")


async def in_batches(requests: Sequence[Callable[[], Awaitable[object]]]) -> None:
    for first in range(0, len(requests), REQUESTS_AT_ONCE):
        await asyncio.gather(*(each() for each in requests[first:first + REQUESTS_AT_ONCE]))


class Fixture:
    def __init__(self, programs: pathlib.Path, folder: pathlib.Path, is_cluster: bool, size: int, seed: int) -> None:
        folder.mkdir(mode=0o700)
        self.programs, self.folder, self.is_cluster, self.size = programs, folder, is_cluster, size
        self.nodes = Nodes(programs, folder, is_cluster, FEEDS * size, OPTIONS * size, seed)
        self.secrets: dict[str, str] = {}  # by key
        self.options: list[str] = []
        self._chance = random.Random(seed)
        self._rounds = 0
        self._busy_order = ""  # the exchange's ID of the order that has many fills
        self._stack = contextlib.AsyncExitStack()

    async def __aenter__(self) -> "Fixture":
        return self

    async def __aexit__(self, *_: object) -> None:
        try:
            await self._stack.aclose()
        finally:
            self.nodes.stop()

    async def launch(self) -> None:
        exchange = self.nodes.exchange
        exchange.start()
        await wait_until("the exchange is up", lambda: exchange.post(
            "/market", action="balance", account=ACCOUNT, currency="BTC", amount=10**8))
        await exchange.post("/market", action="price", instrument=PERPETUAL, price=MARK, liquidity=10**6)
        for each in self.nodes.all:
            each.start()
        await self.settle()

    async def create_key(self, name: str, **params: Any) -> None:
        """Without a lease, the key's orders rest while other calls are timed."""
        made = await self.nodes.first.post("/api/v1/keys", name=name, pools=[POOL], **({"lease_ms": 0} | params))
        self.secrets[name] = made["secret"]

    def client_of(self, key: str) -> cafnode.Client:
        return cafnode.Client(self.nodes.gateway, key, self.secrets[key])

    async def fill_to_size(self) -> None:
        first = self.nodes.first
        listed = (await first.get("/api/v1/instruments?limit=10000"))["instruments"]
        self.options = [each["name"] for each in listed if each["kind"] == "option"][-OPTIONS * self.size:]
        for name in (*TRADERS, "busy", "visitor"):
            await self.create_key(name)
        await self.create_key("program", exclusive=True, lease_ms=5_000)
        for number in range(KEYS * self.size):
            await self.create_key(f"key-{number}")
            for option in self._chance.sample(self.options, LIMIT_ROWS_PER_KEY):
                await first.post("/api/v1/limits", key=f"key-{number}", instrument=option, max_amount="1000")
        for key in TRADERS:
            await self._trade(await self._stack.enter_async_context(self.client_of(key)))
        await self.nodes.exchange.post("/market", action="fill_partly", count=OPTION_FILLS * self.size, amount="0.1")
        self._busy = await self._stack.enter_async_context(self.client_of("busy"))
        await self._busy.place(PERPETUAL, "buy", 10**6, MARK // 2, id="busy")
        resting = await self.nodes.exchange.get(f"/orders?account={ACCOUNT}")
        self._busy_order = next(each["order_id"] for each in resting if each["instrument_name"] == PERPETUAL)
        # Only this order is large enough for such a fill.
        await self.nodes.exchange.post("/market", action="fill_partly", count=FILLS_OF_ONE_ORDER * self.size, amount=10)
        await wait_until("the history has all fills", self._has_all_fills)

    async def _trade(self, client: cafnode.Client) -> None:
        async def finish() -> None:
            await client.cancel((await client.place(PERPETUAL, "buy", 10, self._price())).id)

        async def rest(option: str) -> None:
            await client.place(option, "buy", 9, "0.0001", id=option)
        await client.place(PERPETUAL, "buy", 1_000, type="market")  # exits need a position
        await in_batches([finish] * FINISHED_ORDERS * self.size)
        await in_batches([functools.partial(rest, option) for option in self.options])

    async def _has_all_fills(self) -> bool:
        fills = (await self.nodes.first.get("/api/v1/history/fills?limit=10000"))["fills"]
        return len(fills) >= (OPTION_FILLS + FILLS_OF_ONE_ORDER) * self.size

    async def require_size(self) -> None:
        """A call that has ended the resting orders would make all later calls look cheap."""
        resting = len(await self.nodes.exchange.get(f"/orders?account={ACCOUNT}"))
        if resting != (wanted := len(TRADERS) * OPTIONS * self.size + 1):
            raise NotMeasured(f"{resting} orders rest at the exchange instead of {wanted}")

    def _price(self) -> str:
        return str(self._chance.randrange(MARK * 6 // 10, MARK * 8 // 10))

    def draw_inputs(self) -> dict[str, Any]:
        self._rounds += 1
        first, last = self.nodes.first.name, self.nodes.last.name
        # The feeds take turns, so that none is restarted more often than its supervisor allows.
        feed = f"{FEED}-{self._rounds % (FEEDS * self.size) + 1}"
        digits = f"{self._chance.getrandbits(48):012x}"
        return {"hex": digits, "new": f"n{digits}", "price": self._price(), "other_price": self._price(),
                "number": 100 + self._rounds, "option": self._chance.choice(self.options), "perpetual": PERPETUAL,
                "any_key": f"key-{self._chance.randrange(KEYS * self.size)}", "pool": POOL, "proxy": PROXY,
                "connection": HOME_CONNECTION if self.is_cluster else POOL, "feed": feed, "first": first, "last": last,
                "folder": self.folder, "cluster": "--cluster here" if self.is_cluster else ""}

    # The table of calls names the methods below as "fixture NAME".

    async def settle(self) -> None:
        """Waits until all connections are live, and the first node is the master and the pool's home."""
        for each in self.nodes.all:
            await wait_until(f"the connections of {each.name} are live", functools.partial(self._is_live, each))
        if self.is_cluster:
            await wait_until("the first node is the master and the home", self._assign_roles)

    async def _is_live(self, node: Process) -> bool:
        node.require_alive()
        connections = (await node.get("/api/v1/status"))["connections"]
        return bool(connections["live"] == connections["total"] >= FEEDS * self.size)

    async def _assign_roles(self) -> bool:
        first = self.nodes.first
        pool = await first.get(f"/api/v1/pools/{POOL}")
        if pool["state"] != "healthy" or any(each["why_not"] for each in pool["nodes"]):
            return False
        if pool["coordinator"] != first.name:
            await first.post(f"/api/v1/master/transfer?to={first.name}")
        elif pool["home"] != first.name:
            await first.post(f"/api/v1/connections/{HOME_CONNECTION}/move?to={first.name}")
        return bool(pool["coordinator"] == pool["home"] == first.name)

    async def fill(self) -> None:
        """Fills a part of the order that has many fills, and waits until its strategy knows that."""
        filled = self._busy.orders["busy"].filled
        await self.nodes.exchange.post("/market", action="fill", order_id=self._busy_order, amount=10)
        async with asyncio.timeout(WAIT_SECONDS):
            async for _ in self._busy.events():
                if self._busy.orders["busy"].filled > filled:
                    return

    async def write_config(self, path: str, keep_days: int, is_for_cluster: bool = False) -> None:
        gateways = {name: {"gateway": {"port": port}} for name, port in self.nodes.gateway_ports.items()}
        whole: dict[str, Any] = {"kind": "Cluster", "nodes": gateways}
        own = whole if is_for_cluster else gateways[self.nodes.first.name]
        pathlib.Path(path).write_text(json.dumps(self.nodes.config | own | {"history": {"keep_days": keep_days}}))

    async def await_account_turn(self) -> None:
        """A key gets a new view of its account only so often, and the wait for that is no cost of the call."""
        await asyncio.sleep(ACCOUNT_VIEW_PAUSE_SECONDS)

    async def make_folder(self, name: str) -> None:
        (self.folder / name).mkdir(mode=0o700)

    async def kill(self) -> None:
        self.nodes.last.kill()

    async def start(self) -> None:
        self.nodes.last.start()
        await wait_until("the node's connections are live", functools.partial(self._is_live, self.nodes.last))
