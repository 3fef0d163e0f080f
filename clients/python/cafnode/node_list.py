"""The addresses of a cluster, what logins have shown of them, and the order in which to try them."""
import contextlib
import dataclasses
import urllib.parse
from typing import Sequence

from .connection import Fields, is_loopback, url_of

ADDRESSES_MAX = 64  # with those that nodes have told
HOME_PAUSE_SECONDS = 5.0  # between two tries to reach the same node
NEAR_SECONDS = 0.01  # a smaller difference between round trips is noise
TRIP_GOOD_FOR_SECONDS = 600.0
VISIT_PAUSE_SECONDS = 1.0  # after a visit has failed; it doubles
VISIT_PAUSE_SECONDS_MAX = 30.0


def is_clearly_quicker(trip: float, than: float) -> bool:
    return 1.5 * trip + NEAR_SECONDS < than


def is_safe(url: str, teller: str) -> bool:
    """A node's loopback is not this host's, and no node may talk a client out of TLS."""
    told, known = urllib.parse.urlsplit(url), urllib.parse.urlsplit(teller)
    return told.scheme == known.scheme and (is_loopback(known.hostname) if is_loopback(told.hostname)
                                            else told.scheme == "wss")


@dataclasses.dataclass
class Address:
    is_given: bool
    name: str = ""
    has_answered: bool = False
    trip: float | None = None
    holds_until: float = 0.0  # so long its node may count the lease down
    visit_from: float = 0.0
    visit_pause: float = VISIT_PAUSE_SECONDS


class NodeList:
    def __init__(self, nodes: Sequence[str]) -> None:
        self._addresses = {url_of(each): Address(is_given=True) for each in nodes}
        self._sought: tuple[str | None, float] = None, 0.0  # a node, and when

    def learn(self, gateways: Sequence[Fields], teller: str) -> None:
        """Takes what the node at `teller` says of the others."""
        for gateway in gateways:
            with contextlib.suppress(ValueError):
                url = url_of(gateway["url"])
                if url not in self._addresses and len(self._addresses) < ADDRESSES_MAX and is_safe(url, teller):
                    self._addresses[url] = Address(is_given=False, name=gateway["node"])

    def in_turn(self) -> list[str]:
        """The quickest first. A node that is at an address of the user's is dialed only there."""
        given = {address.name for address in self._addresses.values() if address.is_given}

        def rank(url: str) -> tuple[bool, bool, float]:
            trip = self._addresses[url].trip
            return trip is None, self.is_hearsay(url), (trip or 0) // NEAR_SECONDS
        return sorted((url for url, address in self._addresses.items()
                       if address.is_given or address.name not in given), key=rank)

    def others_than(self, node: str) -> list[str]:
        return [url for url in self.in_turn() if self._addresses[url].name != node]

    def is_hearsay(self, url: str) -> bool:
        """Something else than a node of this cluster may be there, so its refusal ends nothing."""
        return not (self._addresses[url].is_given or self._addresses[url].has_answered)

    def note_login(self, url: str, welcome: Fields, now: float) -> None:
        """Call it at a login, and again when that node is left: from then on it counts the lease down."""
        address = self._addresses[url]
        address.name, address.has_answered = welcome["node"], True
        if welcome.get("lease"):
            address.holds_until = now + welcome["lease_ms"] / 1000
        self.learn(welcome.get("gateways", []), url)

    def note_trip(self, url: str, trip: float, now: float) -> None:
        address = self._addresses[url]
        address.trip, address.visit_from, address.visit_pause = trip, now + TRIP_GOOD_FOR_SECONDS, VISIT_PAUSE_SECONDS

    def note_failure(self, url: str, now: float) -> None:
        """Puts it behind its equals."""
        address = self._addresses[url] = self._addresses.pop(url)
        address.trip, address.visit_from = None, now + address.visit_pause
        address.visit_pause = min(2 * address.visit_pause, VISIT_PAUSE_SECONDS_MAX)

    def is_visit_due(self, url: str, now: float) -> bool:
        return now >= self._addresses[url].visit_from

    def quicker_than(self, trip: float) -> str | None:
        """The name of the quickest node, if that is worth a move."""
        best = self._addresses[self.in_turn()[0]]
        return best.name if best.trip is not None and is_clearly_quicker(best.trip, trip) else None

    def holders_besides(self, node: str, now: float) -> dict[str, float]:
        """The addresses whose nodes may still count the lease down, and until when."""
        return {url: address.holds_until for url, address in self._addresses.items()
                if address.name != node and now < address.holds_until}

    def may_seek(self, node: str, now: float) -> bool:
        return node != self._sought[0] or now >= self._sought[1] + HOME_PAUSE_SECONDS

    def candidates_for(self, node: str) -> list[str]:
        """The addresses at which that node has answered, or else those at which it may."""
        named = [url for url in self.in_turn() if self._addresses[url].name == node]
        return ([url for url in named if not self.is_hearsay(url)]
                or [url for url in self.in_turn() if not self._addresses[url].name] + named)

    def note_missed(self, node: str, now: float) -> bool:
        """True the first time that it has answered at none of the addresses."""
        before, self._sought = self._sought[0], (node, now)
        return before != node and not any(address.name == node and address.has_answered
                                          for address in self._addresses.values())
