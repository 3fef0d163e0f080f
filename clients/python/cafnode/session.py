"""Keeps a login at one of several nodes, and repeats requests at the next one when it is lost."""
import asyncio
import collections
import contextlib
import hashlib
import hmac
import logging
import re
import secrets
import ssl
import time
from typing import Callable, Sequence

from .connection import Connection, Fields
from .errors import Disconnected, Error, KeyLost, LoginFailed, Refused, Unknown
from .inbox import Inbox, Topic
from .key_hold import KeyHold
from .node_list import NodeList
from .patience import patience
from .records import Order, Stale
from .standby import Login, Standby

API_VERSION = 2
LOGIN_SECONDS = 3.0
PAUSE_SECONDS = 0.25  # between two tries of a request, and two rounds over the nodes
MOVE_WAIT_SECONDS = 3.0  # for the responses to new orders, before a change of nodes; the budget may take 2 s
MARKET_GRACE_SECONDS = 2.0  # for the next node to go on with a channel
RESPONSE_GRACE_SECONDS = 0.5  # a node answers by timeout_ms; this is for the way back
LAST_CANCEL_SECONDS = 2  # at each node, where a logout is not enough
PLACED_KEPT = 100_000
# Refusals that leave open what an earlier try of the same request has done.
INCONCLUSIVE = frozenset({"not_master", "not_live", "lease_ended", "expired", "over_budget", "too_many_requests",
                          "config_changing", "not_durable", "order_in_doubt"})
FENCED = ("order.place", "order.edit", "order.cancel", "state.save", "account.set_leverage")  # beginnings of names
PLACED_BEFORE = "this order was placed before"  # how a node begins its answer to a repetition

log = logging.getLogger("cafnode")


def is_conclusive(result: Fields | BaseException) -> bool:
    return isinstance(result, dict) or (isinstance(result, Refused) and result.reason not in INCONCLUSIVE)


class Session:
    def __init__(self, nodes: Sequence[str], secret: str, login: Fields, tls: ssl.SSLContext | None) -> None:
        self.inbox = Inbox()
        self.hold = KeyHold()
        self.markets: dict[Topic, Fields] = {}  # subscriptions, made again at each node
        self.wants_budget = False
        self.account: Fields | None = None  # the parameters of that subscription
        self.welcome: Fields = {}  # the result of the last login
        self._url = ""  # at which that was
        self.failure: Error | None = None
        self._nodes = NodeList(nodes)
        self._secret, self._login, self._tls = secret, login, tls
        self._connection: Connection | None = None
        self._settled = asyncio.Event()  # there is a connection, or a failure
        self._first_tries = 0  # of new orders, without a response
        self._try_has_ended = asyncio.Event()
        self._stays = asyncio.Event()  # clear during a change of nodes
        self._stays.set()
        self._placed: collections.OrderedDict[str, None] = collections.OrderedDict()  # the latest IDs
        self._keeper: asyncio.Task[None] | None = None
        self._standby = Standby(self._nodes, self._log_in_as_standby, self._other_urls)

    async def start(self) -> None:
        connection, faults = await self._find_node()
        if connection is None:
            raise LoginFailed("not_live", "no node can be reached: " + "; ".join(faults))
        self._use(connection)
        await self._shorten_the_way()
        self._keeper = asyncio.create_task(self._keep())
        self._standby.start()

    async def stop(self, hands_over: bool) -> None:
        connection, was_rejected = self._connection, isinstance(self.failure, LoginFailed)
        self._fail(self.failure or Refused("not_live", "the client is closed"))
        if self._keeper:
            self._keeper.cancel()
            await asyncio.wait([self._keeper])
        await self._standby.stop()
        if self.hold.is_exclusive:
            return await self._leave_key(connection, hands_over, [] if was_rejected else self._nodes.in_turn())
        is_logged_out = False
        former = [] if was_rejected else self._nodes.holders_besides(self.welcome["node"], time.monotonic())
        logouts = asyncio.gather(*map(self._log_out_at, former))
        if connection:
            with contextlib.suppress(Disconnected, Error, TimeoutError):
                await asyncio.wait_for(connection.call("logout", {}), LOGIN_SECONDS)
                is_logged_out = self.welcome["ready"]
            await connection.close()
        is_ended = all(await logouts) and is_logged_out
        leased = [each for each in self.inbox.orders.values() if not each.protective]
        if is_ended or was_rejected or not leased or not self.welcome["lease_ms"]:
            return
        # A node that is lost cannot let go of the lease, and its successor would place the orders again.
        own = [each for each in leased if each.id in self._placed]
        for url in sorted(self._nodes.in_turn(), key=lambda url: (url == self._url) != is_logged_out) if own else []:
            if await self._log_out_at(url, own):
                return
        log.warning("no node could confirm the logout: orders may rest until the cluster ends the lease")

    async def _leave_key(self, connection: Connection | None, hands_over: bool, urls: list[str]) -> None:
        """One logout counts for all nodes."""
        for url in [None, *urls]:
            with contextlib.suppress(Disconnected, Error, TimeoutError):
                if connection := connection if url is None else (await self._log_in_as_standby(url)).connection:
                    try:
                        await asyncio.wait_for(connection.call("logout", {"hand_over": hands_over}), LOGIN_SECONDS)
                        return
                    finally:
                        await connection.close()
        if urls and self.hold.is_held:
            log.warning("no node could confirm the logout: orders may rest until the cluster ends the lease")

    async def call(self, method: str, params: Fields, seconds: float,
                   is_wanted: Callable[[], bool] = lambda: True) -> Fields:
        """Tries until there is an outcome, the time is over, or a later request has made this one unwanted."""
        deadline = time.monotonic() + seconds
        may_be_done, problem = False, Error("not_live", "no node can be reached")
        if method == "order.place":
            self._placed[str(params.get("id"))] = None
        if len(self._placed) > PLACED_KEPT:
            self._placed.popitem(last=False)
        lease = self.hold.lease if method.startswith(FENCED) else None
        if lease is not None:
            self.hold.raise_if_lost()
        if params.get("first"):
            await self._stays.wait()
        while (left := deadline - time.monotonic()) > 0 and (connection := await self._connected(left)):
            if not is_wanted():
                problem = Error("superseded", "a later request for this order has taken its place")
                break
            if lease and lease != self.hold.lease:  # what the last holder has decided must not pass as the next one's
                problem = Error("lease_ended", "this copy has lost the key meanwhile")
                break
            timeout = {"timeout_ms": max(1, int((deadline - time.monotonic()) * 1000))}
            sent = params | timeout if "timeout_ms" in params else dict(params)
            if "first" in params:
                params = params | {"first": False}
            try:
                async with asyncio.timeout(deadline - time.monotonic() + RESPONSE_GRACE_SECONDS):
                    return await self._try(connection, method, sent)
            except (Disconnected, TimeoutError) as why:
                may_be_done, problem = True, Error("no_answer", str(why) or "the node has not answered")
                with contextlib.suppress(Exception):  # `_keep` makes an Error of a message that could not be read
                    await connection.wait_closed(PAUSE_SECONDS)
                continue
            except Unknown as why:
                if may_be_done and "id" in params and PLACED_BEFORE in why.text:  # by an earlier try of this call
                    why = Unknown(why.reason, f"the order {params['id']} has no outcome yet, and may be live: wait for "
                                  "its event, or repeat the request with that id")
                may_be_done, problem = True, why
            except Refused as why:
                if why.reason == "lease_ended" and not may_be_done:
                    self.hold.raise_if_lost()
                if why.reason != "not_master" and not (may_be_done and why.reason in INCONCLUSIVE):
                    raise
                problem = why
                if sent.get("first") and why.sent == "no":
                    params = params | {"first": True}
                if why.reason == "lease_ended":
                    break
                if why.reason == "not_master" and len(self._nodes.in_turn()) > 1:
                    self.welcome["ready"] = False
            await asyncio.sleep(PAUSE_SECONDS)
        if may_be_done:
            last = re.sub("nothing was sent|this request has sent nothing", "it was not sent again", problem.text)
            raise Unknown(problem.reason, f"a try has had no outcome, and may be carried out; then: {last}"
                          if isinstance(problem, Refused) else problem.text, "maybe")
        refusal = KeyLost if lease and problem.reason == "lease_ended" else Refused
        raise self.failure or refusal(problem.reason, problem.text)

    async def _try(self, connection: Connection, method: str, params: Fields) -> Fields:
        if method == "lease.renew":
            return await self._renew(connection)
        count = 1 if params.get("first") else 0
        self._first_tries += count
        # To leave would end a lease that ends with its socket.
        is_urgent = method.startswith("order.") and not self._login["cancel_on_disconnect"]
        try:
            with self._standby.watching(connection) if is_urgent else contextlib.nullcontext():
                return await connection.call(method, params)
        finally:
            self._first_tries -= count
            self._try_has_ended.set()

    async def _renew(self, connection: Connection) -> Fields:
        lease = self.hold.lease
        try:
            result = await connection.call("lease.renew", {"lease": lease} if self.hold.is_exclusive else {})
        except Refused as why:
            if why.reason == "lease_ended":
                self._note_end(lease)
            raise
        self._note_lease(result["lease"])
        return result

    def _note_lease(self, lease: int | None) -> None:
        if self.hold.is_exclusive:
            self.hold.note_granted(lease)
        else:
            self.inbox.note_lease(lease)

    def _note_end(self, lease: int) -> None:
        self.hold.note_ended(lease)
        self.inbox.arrived.set()

    async def _leave(self, connection: Connection) -> None:
        """A new order that loses its response must be repeated, and a repetition waits for the sweep of a new home."""
        self._stays.clear()
        try:
            with contextlib.suppress(TimeoutError):
                async with asyncio.timeout(MOVE_WAIT_SECONDS):
                    while self._first_tries and self.welcome["ready"]:
                        self._try_has_ended.clear()
                        await self._try_has_ended.wait()
            await connection.close()
        finally:
            self._stays.set()

    async def _connected(self, seconds: float) -> Connection | None:
        if self._keeper is None:
            raise RuntimeError("the client is not connected: use it in `async with`")
        try:
            async with asyncio.timeout(seconds):
                while not self.failure and not (self._connection and self._connection.is_open):
                    self._settled.clear()
                    await self._settled.wait()
        except TimeoutError:
            return None
        return self._connection

    async def _log_out_at(self, url: str, to_cancel: Sequence[Order] = ()) -> bool:
        """A lease ends only when each node that has taken a login has let go of it. True: this node has done all."""
        with contextlib.suppress(Disconnected, Error, TimeoutError):
            async with asyncio.timeout(LOGIN_SECONDS + (LAST_CANCEL_SECONDS if to_cancel else 0)):
                connection = await Connection.open(url, self._tls, lambda *_: None)
                try:
                    welcome = await connection.call("login", self._signed_login())
                    cancels = [{"id": each.id, "pool": each.pool, "timeout_ms": 1000 * LAST_CANCEL_SECONDS}
                               for each in to_cancel]
                    results = await asyncio.gather(*(connection.call("order.cancel", each) for each in cancels),
                                                   return_exceptions=True)
                    await connection.call("logout", {})
                    return bool(welcome["ready"]) and all(map(is_conclusive, results))
                finally:
                    await connection.close()
        return False

    def _use(self, connection: Connection) -> None:
        self._connection = connection
        self._settled.set()

    def _fail(self, why: Error) -> None:
        self.failure, self._connection = why, None
        self._settled.set()
        self.inbox.arrived.set()
        self.hold.changed.set()

    async def _keep(self) -> None:
        try:
            while connection := self._connection:
                await connection.wait_closed(PAUSE_SECONDS)
                if connection.is_open:  # if it is not ready, it stays in use for cancels until another node is
                    if not self.welcome["ready"] and (found := (await self._find_node(only_if_ready=True))[0]):
                        self._use(found)
                    await self._shorten_the_way()
                    continue
                log.warning("leaving %s: %s", self.welcome["node"], connection.close_reason)
                self.inbox.doubt_unlogged()
                self._nodes.note_failure(self._url, time.monotonic())
                self._doubt_markets()
                if login := self._standby.take():
                    await self._go_on_with(login)
                    continue
                self.inbox.give_up_doubted_markets()
                while not (found := (await self._find_node())[0]):
                    await asyncio.sleep(PAUSE_SECONDS)
                self._use(found)
        except Error as why:
            self._fail(why)
        except Exception as why:
            log.exception("the client has failed")
            self._fail(Error("other", repr(why)))

    def _other_urls(self) -> list[str]:
        return [] if self.failure else self._nodes.others_than(self.welcome["node"])

    async def _log_in(self, url: str, params: Fields) -> Login:
        def notify(method: str, told: Fields) -> None:
            if method == "gateways":
                self._nodes.learn(told["gateways"], url)
            elif method == "lease_granted":
                self.hold.note_granted(told["lease"])
            elif method == "lease_ended" and self.hold.lease:
                self._note_end(told["lease"])
            else:
                self.inbox.notify(method, told)
        connection = await Connection.open(url, self._tls, notify)
        asked_at = time.monotonic()
        try:
            async with patience(LOGIN_SECONDS):
                welcome = await connection.call("login", self._signed_login() | params)
        except BaseException as why:
            await connection.close()
            if isinstance(why, Error) and (why.reason in INCONCLUSIVE or self._nodes.is_hearsay(url)):
                raise Disconnected(why.text) from why
            raise
        self.hold.is_exclusive = "copy" in welcome
        self._nodes.note_login(url, welcome, time.monotonic())
        return Login(url, connection, welcome, time.monotonic() - asked_at)

    async def _log_in_as_standby(self, url: str) -> Login:
        return await self._log_in(url, {"standby": True})

    async def _go_on_with(self, login: Login) -> None:
        """Requests wait neither for the subscriptions nor for the lease, which needs a master."""
        self._note_login(login.url, login.welcome)
        renewal = asyncio.create_task(self._hold_lease(login))  # first, since it names the holder of the requests
        self._use(login.connection)
        try:
            async with patience(LOGIN_SECONDS):
                await asyncio.gather(self._subscribe(login.connection, login.welcome), renewal)
        except (Disconnected, Refused, TimeoutError):
            await login.connection.close()

    async def _hold_lease(self, login: Login) -> None:
        try:
            login.welcome["lease"] = (await self._renew(login.connection))["lease"]
        except Refused:
            login.welcome["ready"] = self.hold.is_lost
            return
        self._nodes.note_login(login.url, login.welcome, time.monotonic())
        self._tell_former_nodes()

    def _note_login(self, url: str, welcome: Fields) -> None:
        if self.welcome:
            self.welcome["lease"] = self.welcome["lease"] or self.hold.lease  # it may have come after the login
            self._nodes.note_login(self._url, self.welcome, time.monotonic())
        self.welcome, self._url = welcome, url
        log.info("connected to %s", welcome["node"])
        self._tell_former_nodes()

    def _tell_former_nodes(self) -> None:
        former = self._nodes.holders_besides(self.welcome["node"], time.monotonic()) if self.welcome["lease"] else {}
        for url, until in former.items():
            self._standby.tell_of_move(url, until)

    async def _shorten_the_way(self) -> None:
        """Moves to the node that sends the orders of the key's first pool. Without such a home, to the quickest."""
        if not self.welcome["ready"] or not self._connection:
            return
        # A waiting copy stays where it is, so that it does not lose its node together with the holder.
        pools = self.welcome["pools"] if self.welcome["early"] and self.hold.is_held else []
        home = self.inbox.homes.get(pools[0]["name"]) if pools else None
        if trip := self._connection.least_round_trip:
            self._nodes.note_trip(self._url, trip, time.monotonic())
        better = home or self._nodes.quicker_than(trip or 0)
        if not better or better == self.welcome["node"] or not self._nodes.may_seek(better, time.monotonic()):
            return
        for url in self._nodes.candidates_for(better):
            with contextlib.suppress(Disconnected, TimeoutError):
                if connection := await self._enter(url, True, better):
                    return self._use(connection)
        if self._nodes.note_missed(better, time.monotonic()):
            log.warning("orders take a detour: the home of %s is %s, which is at none of the addresses that answer",
                        pools[0]["name"], home)

    def _doubt_markets(self) -> None:
        self.inbox.doubt_markets(self.markets)
        asyncio.get_running_loop().call_later(MARKET_GRACE_SECONDS, self.inbox.give_up_doubted_markets)

    async def _find_node(self, only_if_ready: bool = False) -> tuple[Connection | None, list[str]]:
        """The first node that is ready; else one that can still cancel."""
        faults: list[str] = []
        fallbacks: list[str] = []
        tried: set[str] = set()
        while True:  # a login may tell of more addresses
            url = next((each for each in self._nodes.in_turn() if each not in tried), None)
            if url is None and (only_if_ready or not fallbacks):
                return None, faults
            tried.add(address := url or fallbacks[0])
            try:
                if connection := await self._enter(address, url is not None):
                    return connection, faults
                fallbacks.append(address)
            except (Disconnected, TimeoutError) as why:
                faults.append(f"{address}: {str(why) or 'no answer'}")
            if url is None:
                return None, faults

    async def _enter(self, url: str, only_if_ready: bool, only_at: str | None = None) -> Connection | None:
        try:
            _, connection, welcome, _ = await self._log_in(url, {})
        except (Disconnected, TimeoutError):
            self._nodes.note_failure(url, time.monotonic())
            raise
        try:
            if (welcome["ready"] or not only_if_ready) and only_at in (None, welcome["node"]):
                if self._connection and self._connection.is_open:
                    await self._leave(self._connection)
                    self._doubt_markets()
                async with patience(LOGIN_SECONDS):
                    await self._subscribe(connection, welcome)
                self._note_login(url, welcome)
                return connection
        except BaseException as why:
            await connection.close()
            if isinstance(why, Refused) and why.reason in INCONCLUSIVE:
                raise Disconnected(why.text) from why
            raise
        await connection.close()
        return None

    async def _subscribe(self, connection: Connection, welcome: Fields) -> None:
        self.inbox.homes = {each["name"]: each.get("home") for each in welcome["pools"]}
        self.inbox.sees_all_keys = not welcome["may_trade"]
        if welcome["ready"]:
            await asyncio.gather(connection.call("orders.subscribe", dict(self.inbox.resume), self.inbox.begin_stream),
                                 self._subscribe_status(connection))
        if welcome["lease"]:
            self._note_lease(welcome["lease"])
        # Channels that do not exist must not take the places of those that do.
        topics = sorted(self.markets, key=lambda topic: topic in self.inbox.unknown_topics)
        calls = [connection.call("market.subscribe", self.markets[topic]) for topic in topics]
        for topic, result in zip(topics, await asyncio.gather(*calls, return_exceptions=True)):
            if isinstance(result, Refused):
                self.inbox.mark_stale(Stale(*topic[:3], result.reason, result.text, topic[3]))
            elif isinstance(result, BaseException):
                raise result

    async def _subscribe_status(self, connection: Connection) -> None:
        await connection.call("status.subscribe", {"budget": self.wants_budget})
        if self.account is not None:
            with contextlib.suppress(Refused):
                await connection.call("account.subscribe", self.account)

    def _signed_login(self) -> Fields:
        now, nonce = time.time_ns() // 1_000_000, secrets.token_hex(8)
        signature = hmac.new(self._secret.encode(), f"{now}\n{nonce}\n".encode(), hashlib.sha256).hexdigest()
        return {**self._login, "lease": self.hold.lease, "api_version": API_VERSION, "timestamp_ms": now,
                "nonce": nonce, "signature": signature}
