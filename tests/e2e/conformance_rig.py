"""A simulator of any venue, and real nodes on it. What happened is read from the simulator's audit log."""
import asyncio
import contextlib
import json
import os
import pathlib
import subprocess
import tempfile
import threading
from decimal import Decimal

import egress_rig
from gateway_rig import Socket
from real_cluster import ALL, TOKYO, free_ports
from real_processes import expect, wait_for

FAR = 50_000  # a bid at this price rests
ALARMS = ("order_alarm", "position_differs", "protocol_fault")
EARLY = ("over_budget", "not_live", "not_master", "stale_mark", "no_instrument_data", "too_many_requests")
SCENARIOS = []
os.environ.update(CONFORMANCE_SECRET="sim-secret", CONFORMANCE_WRONG_SECRET="not-the-secret",
                  CONFORMANCE_PASSPHRASE="sim-passphrase", CONFORMANCE_OTHER_SECRET="sim-secret-1")


def scenario(is_basic=False, needs=lambda venue: True):
    """Registers a function of the programs' folder and a venue. A basic one runs for every row."""
    def register(run):
        run.is_basic, run.needs = is_basic, needs
        SCENARIOS.append(run)
        return run
    return register


class Simulator(egress_rig.Exchange):
    def __init__(self, binaries, venue, settings):
        self.folder = pathlib.Path(tempfile.mkdtemp(prefix="conformance-"))
        self.audit = self.folder / "audit.jsonl"
        self.port, control_port = free_ports(2)
        self.control = f"127.0.0.1:{control_port}"
        self.url = {"host": "127.0.0.1", "port": self.port, "tls": False}
        (self.folder / "settings.json").write_text(json.dumps({"settings": settings}))
        self.process = subprocess.Popen(
            [binaries / "exchange-sim", "--venue", venue.simulator, "--port", str(self.port), "--control-port",
             str(control_port), "--audit", self.audit, "--config", self.folder / "settings.json"],
            stdout=subprocess.PIPE, text=True)
        expect(any(line.startswith("account") for line in self.process.stdout), "the simulator has not started")
        threading.Thread(target=self.process.stdout.read, daemon=True).start()

    def log(self, kind, of_markers=False):
        """By the control API, which has every line that is due. The lines of markers are kept apart.
        A stop that has not fired counts only in the stop_ lines."""
        text, page = "", {"next": 0, "end": 1}
        while page["next"] < page["end"]:
            page = self.ask(f"/audit?after={page['next']}")
            text += page["text"]
        return [entry for entry in map(json.loads, text.splitlines()) if entry["kind"] == kind
                and "waiting" not in entry and entry.get("label", "").startswith("cafmark") == of_markers]

    def fault(self, type, **more):
        return self.tell("POST", "/faults", type=type, **more)

    def heal(self):
        self.tell("DELETE", "/faults")

    def resting(self):
        """Price and unfilled amount of each open order, by its ID."""
        prices = {each["order_id"]: each["price"] for each in self.log("order_placed") + self.log("order_edited")}
        return {each["order_id"]: (Decimal(prices.get(each["order_id"], 0)), left_of(each))
                for each in self.ask("/orders")}

    def wait_for_book(self, *orders):
        """Until exactly these pairs of price and unfilled amount rest."""
        seen = []

        def agrees():
            seen[:] = sorted(self.resting().values())
            return seen == sorted(orders)
        wait_for(("the exchange has", orders, "and not", seen), agrees)

    def fill(self, price, amount):
        """Another trader takes that much of the order that rests at `price`."""
        order_id = next(key for key, (at, _) in self.resting().items() if at == price)
        self.tell("POST", "/market", action="fill", order_id=order_id, amount=str(amount))


def left_of(order):
    return Decimal(str(order["amount"])) - Decimal(str(order["filled_amount"]))


def exchange_entry(name, venue, market, connections):
    return {"name": name, **venue.entry, "url": market.url, "connect": {"backoff": {"cap": "1s"}},
            "auth": {"client_id": "sim-key", "client_secret": {"from": "env", "name": "CONFORMANCE_SECRET"},
                     **venue.auth},
            "connections": connections}


class Rig(egress_rig.Rig):
    """One node with the connection `orders`, or three with a pool of that name. Their exchange is called `first`."""

    def __init__(self, binaries, venue, market, is_cluster):
        super().__init__(binaries, market, is_cluster)
        self.venue, self.by, self.allowed_alarms, self.more_markets = venue, TOKYO, (), []
        pool = {"account": "main", "count": 3, "pool": {"lost_after": "2s", "durability": "quorum"}}
        self.exchange = exchange_entry("first", venue, market, [{"name": "orders", **(pool if is_cluster else {})}])
        self.config = {"apiVersion": "caf-node/v1", "kind": "Node", "exchanges": [self.exchange]}
        self.gateways = dict(zip(ALL, free_ports(3)))

    def start(self, name=TOKYO):
        self.config["gateway"] = {"port": self.gateways[name]}
        super().start(name)

    def start_all(self):
        for name in self.names:
            self.start(name)
        self.wait_until_ready()

    def wait_until_ready(self):
        if self.is_cluster:
            wait_for("the pool is healthy", lambda: self.request("GET", "/pools/orders")[1].get("state") == "healthy")
        else:
            self.wait_until_live()

    def request(self, method, path, body=None):
        status, text = self.call(self.by, method, f"/api/v1{path}", body)
        return status, json.loads(text)

    def insist(self, method, path, body=None):
        """Asks again while the node is not ready for it. Gives the status and the answer."""
        def answered():
            status, answer = self.request(method, path, body)
            last[:] = [answer]
            return reason_of(answer) not in EARLY and status != 503 and (status, answer)
        last = []
        return wait_for((method, path, body, last), answered)

    def order_body(self, name, price=FAR, lots=1, **more):
        terms = {"price": str(price)} if price else {"type": "market"}
        return {"id": name, "connection": "orders", "instrument": self.venue.instrument, "side": "buy",
                "amount": str(lots * self.venue.lot), **terms, **more}

    def try_place(self, name, price=FAR, lots=1, **more):
        return self.insist("POST", "/orders", self.order_body(name, price, lots, **more))

    def place(self, name, price=FAR, lots=1, **more):
        status, answer = self.try_place(name, price, lots, **more)
        expect(status == 200, f"the order {name} was answered with {status}: {answer}")
        return answer["order"]

    def refused(self, reason, name, price=FAR, lots=1, **more):
        status, answer = self.try_place(name, price, lots, **more)
        expect(status >= 400 and reason_of(answer) == reason, f"{name} is not refused as {reason}: {status} {answer}")
        return answer["error"]

    def edit(self, name, **terms):
        status, answer = self.insist("PATCH", "/orders", {"id": name, **{key: str(terms[key]) for key in terms}})
        expect(status == 200, f"the edit of {name} was answered with {status}: {answer}")

    def cancel(self, name):
        status, answer = self.request("DELETE", f"/orders?id={name}")
        expect(status in (200, 202), f"the cancel of {name} was answered with {status}: {answer}")

    def wait_for_order(self, name, state, filled_lots=0):
        """Until the node is sure that it is in this state."""
        def agrees():
            answer = self.request("GET", f"/orders/{name}")[1]
            seen[:] = [order := answer.get("order", answer)]
            return (order.get("state") == state and not order["in_doubt"] and not order.get("lost")
                    and Decimal(order["filled"]) == filled_lots * self.venue.lot and order)
        seen = []
        return wait_for((name, "is", state, "with lots filled:", filled_lots, seen), agrees)

    def ticker(self):
        found = self.insist("GET", f"/market/ticker?exchange=first&instrument={self.venue.instrument}")[1]
        return found.get("ticker", found)

    def crossing_price(self):
        return int(Decimal(self.ticker()["ask"]) * Decimal("1.003"))

    def key(self, name, flags="--pool orders"):
        """Makes a strategy's key, and gives its secret."""
        return json.loads(self.ctl(f"key create {name} {flags} -o json", by=self.by))["secret"]

    async def strategy(self, name, flags="--pool orders"):
        return await Socket.open(f"ws://127.0.0.1:{self.gateways[self.by]}/v1", name, self.key(name, flags))

    def balances(self):
        async def read():
            return (await (await self.strategy("accountant")).call("account.balances"))["balances"]
        return asyncio.run(read())

    def expect_placed(self, count):
        placed = self.market.log("order_placed")
        expect(len(placed) == count, f"the exchange took {len(placed)} orders, not {count}: {placed}")

    def expect_agreement(self, *markets):
        """The node has each of the exchange's fills once, no label made two orders, and nothing raised an alarm."""
        def has_all_fills():
            fills[:] = [sorted((str(each["trade_id"]), Decimal(each[amount])) for each in listed) for listed, amount in
                        ((self.get("/fills?limit=10000", self.by)["fills"], "amount"),
                         ([fill for each in markets for fill in each.log("order_filled")], "fill_amount"))]
            return fills[0] == fills[1]
        fills = []
        wait_for(("the node's fills are the exchange's", fills), has_all_fills)
        expect(not any(each.ask("/labels_used_twice") for each in markets), "a label has made two orders")
        for kind in set(ALARMS) - set(self.allowed_alarms):
            expect(not (raised := self.events(kind, self.by)), f"the node raised {raised}")

    def __exit__(self, problem, *more):
        if problem and self.by in self.processes:
            print(self.ask(self.by, "order", "ls")[1][-3000:])
        for proxy in self.proxies.values():
            proxy.kill()
        return super(egress_rig.Rig, self).__exit__(problem, *more)


def reason_of(answer):
    return (answer.get("error", {}).get("details") or {}).get("reason")


@contextlib.contextmanager
def prepared(binaries, venue, is_cluster=False, **settings):
    """A rig whose nodes do not run yet. In the end, node and exchange must agree."""
    with Simulator(binaries, venue, settings) as market, Rig(binaries, venue, market, is_cluster) as rig:
        yield rig, market
        rig.expect_agreement(market, *rig.more_markets)


@contextlib.contextmanager
def trading(binaries, venue, is_cluster=False, **settings):
    with prepared(binaries, venue, is_cluster, **settings) as (rig, market):
        rig.start_all()
        yield rig, market
