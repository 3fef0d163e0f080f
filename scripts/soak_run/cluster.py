"""The processes of a soak: exchange-sim and three nodes on loopback, and their control APIs."""
import asyncio
import contextlib
import http.client
import json
import os
import pathlib
import random
import signal
import socket
import subprocess
import time
from typing import Any, Awaitable, Callable, Iterator

import regions

from .plan import CHAIN_DAYS, KEEP_DAYS, Broken, CannotRun, Plan
from .record import EXCHANGE

POOL = "quotes"
HOME_CONNECTION = f"{POOL}-1"
ACCOUNT = "sim-key"
PORTS = range(20_000, 30_000)  # below those of outgoing connections, so that a restarted node finds its own free
CALL_SECONDS = 10
POLL_SECONDS = 0.25
PATIENCE_SECONDS = 120
RATE = 100_000  # the most that a node can be configured with
CREDITS = 100_000_000


class NoAnswer(Exception):
    """A control API cannot be reached, or has refused."""


async def trouble_after(seconds: float, look: Callable[[], Awaitable[str]]) -> str:
    """Looks until `look` names no trouble. Gives the last trouble if the time runs out, else an empty text."""
    deadline = time.monotonic() + seconds
    while True:
        try:
            trouble = await look()
        except NoAnswer as why:
            trouble = str(why)
        if not trouble or time.monotonic() > deadline:
            return trouble
        await asyncio.sleep(POLL_SECONDS)


async def require(what: str, look: Callable[[], Awaitable[str]]) -> None:
    if trouble := await trouble_after(PATIENCE_SECONDS, look):
        raise Broken(f"waited {PATIENCE_SECONDS} s until {what}: {trouble}")


def free_ports() -> Iterator[int]:
    for port in random.sample(PORTS, len(PORTS)):
        try:
            for kind in (socket.SOCK_STREAM, socket.SOCK_DGRAM):
                with socket.socket(type=kind) as probe:
                    probe.bind(("127.0.0.1", port))
        except OSError:
            continue
        yield port


def call(place: int | pathlib.Path, method: str, target: str, body: object) -> Any:
    """HTTP, to a port on loopback or to a Unix socket."""
    with contextlib.closing(http.client.HTTPConnection("localhost")) as connection:
        try:
            connection.sock = socket.socket(socket.AF_INET if isinstance(place, int) else socket.AF_UNIX)
            connection.sock.settimeout(CALL_SECONDS)
            connection.sock.connect(("127.0.0.1", place) if isinstance(place, int) else str(place))
            connection.request(method, target, None if body is None else json.dumps(body).encode(),
                               {"Content-Type": "application/json"})
            answer = connection.getresponse()
            text = answer.read().decode()
        except (OSError, http.client.HTTPException) as why:
            raise NoAnswer(f"{method} {target}: {why}") from why
    if answer.status != 200:
        raise NoAnswer(f"{method} {target}: {answer.status} {text.strip()}")
    return json.loads(text) if "json" in answer.headers.get("Content-Type", "") else text


class Process:
    """A program with a control API. It can be started again after it was killed."""

    def __init__(self, name: str, command: list[str], control: int | pathlib.Path, folder: pathlib.Path) -> None:
        self.name, self._command, self._control, self._log = name, command, control, folder / f"{name}.log"
        self._running: subprocess.Popen[bytes] | None = None
        self._is_frozen = False

    @property
    def pid(self) -> int | None:
        return self._running.pid if self._running else None

    @property
    def is_running(self) -> bool:
        return self._running is not None and not self._is_frozen

    def start(self) -> None:
        with self._log.open("ab") as log:  # in its own session, so that Ctrl-C reaches only the soak
            self._running = subprocess.Popen(self._command, stdout=log, stderr=log, cwd=self._log.parent,
                                             env={**os.environ, "SOAK_SECRET": "sim-secret"}, start_new_session=True)

    def kill(self) -> None:
        if running := self._running:
            self._running = None
            running.kill()
            running.wait()

    def freeze(self, is_frozen: bool) -> None:
        self._is_frozen = is_frozen
        if self._running:
            self._running.send_signal(signal.SIGSTOP if is_frozen else signal.SIGCONT)

    def require_alive(self) -> None:
        if self._running and (code := self._running.poll()) is not None:
            raise Broken(f"{self.name} has ended by itself with {code}: see {self._log}")

    async def get(self, target: str) -> Any:
        return await self._call("GET", target, None)

    async def post(self, target: str, /, **body: object) -> Any:
        return await self._call("POST", target, body)

    async def _call(self, method: str, target: str, body: object) -> Any:
        if self._is_frozen:
            raise NoAnswer(f"{self.name} is frozen")
        return await asyncio.to_thread(call, self._control, method, target, body)


def node_configuration(plan: Plan, exchange_port: int) -> dict[str, Any]:
    pool = {"name": POOL, "account": "main", "count": 4, "pool": {"durability": "direct"}}
    exchange = {"name": "deribit", "venue": "deribit", "connections": [pool],
                "url": {"host": "127.0.0.1", "port": exchange_port, "tls": False},
                "auth": {"client_id": ACCOUNT, "client_secret": {"from": "env", "name": "SOAK_SECRET"}},
                "rate": {"matching": {"per_second": RATE, "burst": RATE},
                         "other": {"credits": CREDITS, "per_second": CREDITS}}}
    if plan.busy_host:
        pool["pool"] = {"durability": "direct", "lost_after": "3s"}
    return {"apiVersion": "caf-node/v1", "kind": "Node", "exchanges": [exchange], "history": {"keep_days": KEEP_DAYS},
            **({"cluster": {"lease": "1s"}} if plan.busy_host else {})}


def exchange_flags(plan: Plan) -> list[str]:
    settings = {"extra_instruments": plan.options, "chain_days": CHAIN_DAYS, "chain_tick_ms": 1_000, "credits": "false",
                "matching_per_second": RATE, "matching_burst": RATE, "matching_queue_max": RATE}
    return [word for name, value in settings.items() for word in ("--set", f"{name}={value}")]


class Cluster:
    """The first node is the *lasting* one: it is never killed, and is master and home between the faults."""

    def __init__(self, plan: Plan, binaries: pathlib.Path, folder: pathlib.Path, sockets: pathlib.Path) -> None:
        """`sockets` is a private folder with a path that is short enough for Unix sockets."""
        ports = free_ports()
        self.exchange_port, control_port = next(ports), next(ports)
        self.exchange = Process(EXCHANGE, [str(binaries / EXCHANGE), "--port", str(self.exchange_port),
                                           "--control-port", str(control_port), *exchange_flags(plan)],
                                control_port, folder)
        members = regions.cluster_plan(binaries, folder, [next(ports) for _ in regions.REGIONS])
        try:
            members.make_certificates()
        except (OSError, subprocess.CalledProcessError) as why:
            raise CannotRun(f"cafctl has made no certificates: {why}") from why
        self.folder, self.nodes, self.gateways = folder, list[Process](), list[str]()
        for each in members.members:
            gateway, config, control = next(ports), folder / f"{each.name}.yaml", sockets / f"{each.name}.sock"
            config.write_text(json.dumps(node_configuration(plan, self.exchange_port) | {"gateway": {"port": gateway}}))
            (folder / each.name).mkdir(mode=0o700)
            words = members.flags_of(each)
            flags = dict(zip(words[::2], words[1::2])) | {
                "--config": config, "--state": folder / each.name, "--control-port": 0, "--control-socket": control}
            flags.pop("--cluster-preferred", None)  # the soak chooses the master
            command = [str(binaries / "caf-node"), *(str(word) for pair in flags.items() for word in pair)]
            self.nodes.append(Process(each.name, command, control, folder))
            self.gateways.append(f"ws://127.0.0.1:{gateway}")
        self.lasting = self.nodes[0]
        self.processes = [*self.nodes, self.exchange]

    async def start(self) -> None:
        self.exchange.start()

        async def fund() -> str:
            await self.exchange.post("/market", action="balance", account=ACCOUNT, currency="BTC", amount=10**8)
            return ""
        await require("the exchange is up", fund)
        for each in self.nodes:
            each.start()
        await self.assign(home=self.lasting, master=self.lasting)

    def stop(self) -> None:
        for each in self.processes:
            each.kill()

    async def pool(self, at: Process | None = None) -> Any:
        return await (at or self.lasting).get(f"/api/v1/pools/{POOL}")

    async def assign(self, home: Process, master: Process) -> None:
        """Waits until all nodes are well, and gives them these roles."""
        async def move() -> str:
            for each in self.nodes:
                if (pool := await self.pool(each))["state"] != "healthy":
                    return f"the pool is {pool['state']} at {each.name}: {pool['troubles']}"
            if pool["coordinator"] != master.name:
                await self.lasting.post(f"/api/v1/master/transfer?to={master.name}")
            if pool["home"] != home.name:
                await self.lasting.post(f"/api/v1/connections/{HOME_CONNECTION}/move?to={home.name}")
            roles = pool["home"], pool["coordinator"]
            return "" if roles == (home.name, master.name) else f"home and master are {roles}"
        await require(f"{home.name} is the home and {master.name} the master", move)

    async def marks(self) -> dict[str, str]:
        """Of the chain's listed options, ordered by strike."""
        async def ask(method: str) -> Any:
            target = f"/api/v2/public/{method}?currency=BTC&kind=option"
            return (await asyncio.to_thread(call, self.exchange_port, "GET", target, None))["result"]
        chain = sorted((each["strike"], each["instrument_name"]) for each in await ask("get_instruments")
                       if each["settlement_period"] == "day")
        marks = {each["instrument_name"]: str(each["mark_price"]) for each in await ask("get_book_summary_by_currency")}
        return {name: marks[name] for _, name in chain if name in marks}
