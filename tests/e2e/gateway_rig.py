"""Real nodes with gateways, and a bare socket that holds every message of the native API to its OpenRPC document."""
import asyncio
import contextlib
import hashlib
import hmac
import http.client
import itertools
import json
import os
import sys
import time

import jsonschema
import websockets

from master import says
from real_cluster import ALL, ROOT, TOKYO, free_ports, ground
from real_processes import PATIENCE_SECONDS, check, exchange, expect, failed, node

sys.dont_write_bytecode = True
sys.path.append(str(ROOT / "clients/python"))
os.environ.update(CAF_DERIBIT_CLIENT_ID="sim-key", CAF_DERIBIT_CLIENT_SECRET="sim-secret")

BTC = "BTC-PERPETUAL"
DOCUMENT = json.loads((ROOT / "gateway/native/openrpc.json").read_text())
# The document allows the fields of later versions. Here a field that it does not describe is a fault.
CLOSED = json.loads(
    json.dumps(DOCUMENT),
    object_hook=lambda schema: schema | {"additionalProperties": False} if "properties" in schema else schema)
METHODS = {each["name"]: each for each in CLOSED["methods"]}


def validate(value, schema):
    jsonschema.Draft7Validator({**schema, "components": CLOSED["components"]}).validate(value)


class Nodes(ground):
    """Nodes of conf/pool.yaml, each with a gateway on a port that it keeps through restarts. Alone, it has no pool."""

    def __init__(self, binaries, market, is_alone):
        super().__init__(binaries, market)
        self.is_alone = is_alone
        self.names = (TOKYO,) if is_alone else ALL
        self.ports = dict(zip(ALL, free_ports(3)))

    def start(self, name, exchange_port=None, gateway="", changes=(), shim_flags=(), program=None):
        """`gateway` has more keys of that section; `changes` are pairs of old and new text of the configuration."""
        text = (ROOT / "conf/pool.yaml").read_text().replace("9443", str(exchange_port or self.market.port))
        text = text.replace("balance: regions", "lost_after: 1s\n          balance: regions")
        if self.is_alone:
            text = text[:text.index("    connections:")] + "    connections: [{name: quotes}]\n"
        for old, new in changes:
            expect(old in text, f"the configuration has no {old}")
            text = text.replace(old, new)
        config = self.plan.folder / f"{name}.yaml"
        config.write_text(f"{text}gateway: {{port: {self.ports[name]}, {gateway}}}\n")
        alone = dict.fromkeys(("cluster_port", "cluster_identity", "seed") if self.is_alone else ())
        alone |= dict.fromkeys(("cluster_port", "seed") if shim_flags else ())
        super().start(name, "--allow-chaos", *shim_flags, config=config, cluster_preferred=None, program=program,
                      **alone)

    def wait_until_ready(self, *names):
        for name in names or self.names:
            says(self, name, *(("conn ls", "live") if self.is_alone else ("pool ls", "healthy")))

    def kill(self, name):
        process = self.processes.pop(name)
        process.kill()
        process.wait()

    def url(self, name=TOKYO, path="/v1"):
        return f"ws://127.0.0.1:{self.ports[name]}{path}"

    def ctl(self, line, by=TOKYO):
        code, said = self.ask(by, *line.split(), "-o", "json")
        expect(code == 0, f"cafctl {line} ended with {code}: {said}")
        return json.loads(said)

    def key(self, name, flags=""):
        """Makes a key, and gives its secret."""
        return self.ctl(f"key create {name} {flags}")["secret"]

    def master(self):
        rows = self.nodes(next(iter(self.processes)))["nodes"]
        return next(each["name"] for each in rows if str(each["role"]).lower() == "master")

    def book(self):
        return self.market.ask("/orders")

    def tell_exchange(self, path, **body):
        status, answer = node.answer_of(http.client.HTTPConnection(self.market.control, timeout=5), "POST", path, body)
        expect(status == 200, f"the simulator answered {path} with {status}: {answer}")
        return answer


@contextlib.contextmanager
def trading_nodes(binaries, is_alone=False, **options):
    """Three nodes or one, ready to trade on a simulator of their own."""
    with exchange(binaries) as market, Nodes(binaries, market, is_alone) as nodes:
        for name in nodes.names:
            nodes.start(name, **options)
        nodes.wait_until_ready()
        yield nodes


async def eventually(what, look, seconds=PATIENCE_SECONDS):
    """Looks again until there is something, and gives it. The event loop runs meanwhile."""
    deadline = time.monotonic() + seconds
    while not (found := await asyncio.to_thread(look)):
        expect(time.monotonic() < deadline, f"never came true: {what}")
        await asyncio.sleep(0.02)
    return found


def signed(key, secret, at_ms=None):
    at_ms = at_ms or time.time_ns() // 1_000_000
    signature = hmac.new(secret.encode(), f"{at_ms}\nn\n".encode(), hashlib.sha256).hexdigest()
    return {"key": key, "timestamp_ms": at_ms, "nonce": "n", "signature": signature}


class Socket:
    """One request at a time. `seen` has the methods and notifications that any socket has validated."""

    seen = set()

    def __init__(self, wire):
        self.wire, self.ids, self.notices, self.welcome = wire, itertools.count(1), [], None

    @classmethod
    async def open(cls, url, key=None, secret=None, tls=None, **login):
        socket = cls(await websockets.connect(url, max_size=None, max_queue=None, close_timeout=0.1, ssl=tls))
        if key:
            socket.welcome = await socket.call("login", **signed(key, secret), **login)
        return socket

    async def receive(self):
        """The next response; none for a notification, which goes to `notices`."""
        try:
            message = json.loads(await asyncio.wait_for(self.wire.recv(), PATIENCE_SECONDS))
        except TimeoutError:
            raise failed("the node sends nothing") from None
        if isinstance(message, list) or "method" not in message:
            return message
        validate(message["params"], CLOSED["x-notifications"][message["method"]])
        self.seen.add(message["method"])
        self.notices.append((message["method"], message["params"]))
        return None

    async def exchange(self, text):
        await self.wire.send(text)
        while (response := await self.receive()) is None:
            pass
        return response

    async def ask(self, method, params):
        response = await self.exchange(json.dumps(
            {"jsonrpc": "2.0", "id": next(self.ids), "method": method, "params": params}))
        if "error" in response:
            validate(response["error"]["data"], {"$ref": "#/components/schemas/ErrorData"})
            return response
        described = METHODS[method]
        validate(params, {"properties": {each["name"]: each["schema"] for each in described["params"]},
                          "required": [each["name"] for each in described["params"] if each.get("required")],
                          "additionalProperties": False})
        validate(response["result"], described["result"]["schema"])
        self.seen.add(method)
        return response

    async def call(self, method, **params):
        """The result. A new cluster has no credits yet, and a new mark price takes a moment: it asks again."""
        deadline = time.monotonic() + PATIENCE_SECONDS
        while "error" in (response := await self.ask(method, params)):
            reason = response["error"]["data"]["reason"]
            is_early = reason in ("over_budget", "stale_mark", "no_instrument_data", "not_live")
            expect(is_early and time.monotonic() < deadline, f"{method} {params} failed: {response['error']}")
            await asyncio.sleep(0.1)
        return response["result"]

    async def refused(self, reason, method, **params):
        error = (await self.ask(method, params)).get("error")
        expect(error and error["data"]["reason"] == reason, f"{method} {params} is not refused as {reason}: {error}")
        return error

    async def place(self, name, price=50_000, amount=10, side="buy", **more):
        params = {"id": name, "instrument": BTC, "side": side, "amount": amount, **({"price": price} if price else {})}
        return (await self.call("order.place", **params, **more))["order"]

    async def notice(self, method, matches=lambda _: True):
        """Takes the first such notification, and waits for one if need be."""
        deadline, looked = time.monotonic() + PATIENCE_SECONDS, 0
        while True:
            for place in range(looked, len(self.notices)):
                if self.notices[place][0] == method and matches(self.notices[place][1]):
                    return self.notices.pop(place)[1]
            looked = len(self.notices)
            expect(time.monotonic() < deadline, f"no such {method} came; the last were {self.notices[-3:]}")
            await self.receive()

    async def closed(self):
        """The code and the reason."""
        try:
            await asyncio.wait_for(self.wire.wait_closed(), PATIENCE_SECONDS)
        except TimeoutError:
            raise failed("the node does not close the socket") from None
        return self.wire.close_code, self.wire.close_reason


def check_async(name, parts, at_once=1):
    """As `check`, for coroutines that take the folder of the programs."""
    def blocking(part):
        def run(binaries, _):
            asyncio.run(part(binaries))
        run.__name__ = part.__name__
        return run
    check(name, [blocking(part) for part in parts], at_once)
