"""The time of an order through the Python client, beside a bare websockets client at the same node."""
import random
import time

import cafnode

from .bare_session import BareSession
from .fixture import MARK, PERPETUAL, Fixture
from .model import NotMeasured

WARM_UP_ROUNDS = 50


class ClientSeat:
    def __init__(self, client: cafnode.Client) -> None:
        self._client = client

    async def place(self, name: str, price: int) -> str:
        return (await self._client.place(PERPETUAL, "buy", 10, price, id=name, new=True)).status

    async def cancel(self, name: str) -> None:
        """It returns when the client has read the order's end, so that no event falls into another seat's time."""
        await self._client.cancel(name)
        async for event in self._client.events():
            if isinstance(event, cafnode.Order) and event.id == name and not event.is_open:
                break
        await self._client.renew()


class BareSeat:
    """It asks the node for the same work as the client does, and parses the same events."""

    def __init__(self, session: BareSession) -> None:
        self._session = session

    @classmethod
    async def open(cls, fixture: Fixture, key: str) -> "BareSeat":
        session = await BareSession.open(fixture.nodes.gateway)
        await session.log_in(key, fixture.secrets[key], early=True)
        await session.call("orders.subscribe")
        return cls(session)

    async def place(self, name: str, price: int) -> str:
        result = await self._session.call("order.place", id=name, first=True, instrument=PERPETUAL, side="buy",
                                          amount="10", price=str(price))
        return str(result["order"]["status"])

    async def cancel(self, name: str) -> None:
        await self._session.call("order.cancel", id=name)
        await self._session.call("lease.renew")

    async def close(self) -> None:
        await self._session.close()


async def time_orders(fixture: Fixture, rounds: int, chance: random.Random) -> dict[str, list[float]]:
    """Each seat's microseconds from the call until the order is open. The control is a second bare client."""
    times_us: dict[str, list[float]] = {"client": [], "bare": [], "control": []}
    for key in times_us:
        await fixture.create_key(key)
    bare = {key: await BareSeat.open(fixture, key) for key in ("bare", "control")}
    async with fixture.client_of("client") as client:
        seats: list[tuple[str, ClientSeat | BareSeat]] = [("client", ClientSeat(client)), *bare.items()]
        for number in range(WARM_UP_ROUNDS + rounds):
            for key, seat in chance.sample(seats, len(seats)):
                name, price = f"order-{number}", chance.randrange(MARK // 2, MARK * 3 // 4)
                began = time.perf_counter()
                status = await seat.place(name, price)
                times_us[key].append(1e6 * (time.perf_counter() - began))
                if status != "open":
                    raise NotMeasured(f"an order of the seat {key} is {status}")
                await seat.cancel(name)
    for each in bare.values():
        await each.close()
    return {key: times[WARM_UP_ROUNDS:] for key, times in times_us.items()}
