"""Makes one history of each order from early events, responses and the numbered stream, which repeats them later."""
import collections
import dataclasses

from .records import Order

REMEMBERED = 20_000  # orders that are over, and as many fills: far more than the log is ever behind
UNNAMED = "unnamed::"  # begins the ID of an order that a node has found at the exchange

Version = tuple[int, int]  # epoch and record


@dataclasses.dataclass
class Known:
    order: Order
    version: Version | None
    is_ahead: bool  # the numbered stream has not confirmed its terms
    is_logged: bool = False  # a snapshot or the numbered stream has told of it
    terms_epoch: int | None = None  # of the owner that has told its terms, if that is not the one of `version`


def substance(order: Order) -> tuple[object, ...]:
    return (order.id, order.status, order.amount, order.price, order.filled, order.in_doubt, order.cancelling,
            order.trigger_price, order.fired)


def is_older(news: Known, before: Known) -> bool:
    if not news.version or not before.version:
        return False
    # An owner that is cut off tells what its successor does, and may be ahead of that one's numbered events.
    return news.version < before.version or (
        before.is_ahead and news.version[0] > (before.terms_epoch or before.version[0])
        and not news.order.in_doubt and news.order.updated_ms < before.order.updated_ms)


class Merger:
    """An end is final, each fill counts once, and older terms never replace newer ones."""

    def __init__(self) -> None:
        self._open: dict[str, Known] = {}  # by order_id
        self._ended: collections.OrderedDict[str, Known] = collections.OrderedDict()
        self._fills: collections.OrderedDict[tuple[str, str], None] = collections.OrderedDict()

    def is_new_fill(self, order_id: str, trade_id: str) -> bool:
        is_new = (order_id, trade_id) not in self._fills
        self._fills[order_id, trade_id] = None
        if len(self._fills) > REMEMBERED:
            self._fills.popitem(last=False)
        return is_new

    def shown(self, order_id: str) -> Order | None:
        known = self._open.get(order_id) or self._ended.get(order_id)
        return known.order if known else None

    def is_ahead(self, order_id: str) -> bool:
        return order_id in self._open and self._open[order_id].is_ahead

    def doubt_if_unlogged(self, order_id: str) -> Order | None:
        """Gives the order if that has changed it."""
        known = self._open.get(order_id)
        if not known or known.is_logged or known.order.in_doubt:
            return None
        known.order = dataclasses.replace(known.order, in_doubt=True)
        return known.order

    def forget_open(self) -> None:
        """A snapshot takes their place."""
        self._open.clear()

    def take(self, order: Order, version: Version | None, is_early: bool) -> Order:
        """Gives the order as it is to be shown now."""
        before = self._open.pop(order.order_id, None) or self._ended.get(order.order_id)
        known = Known(order, version, is_early)
        if before:
            known = self._merged(before, known)
        if before and not before.is_logged and not is_early:  # this ends the doubt, even if its terms are older
            known.order = dataclasses.replace(known.order, in_doubt=order.in_doubt and known.order.is_open)
        known.is_logged = not is_early or bool(before and before.is_logged)
        (self._open if known.order.is_open else self._ended)[order.order_id] = known
        if len(self._ended) > REMEMBERED:
            self._ended.popitem(last=False)
        return known.order

    @staticmethod
    def _merged(before: Known, news: Known) -> Known:
        old, order = before.order, news.order
        is_found = order.id.startswith(UNNAMED)
        order = dataclasses.replace(order, id=old.id if is_found else order.id, label=order.label or old.label,
                                    fired=order.fired or old.fired)
        if is_found and not order.amount:  # only its fills were found
            order = dataclasses.replace(order, amount=old.amount, price=old.price)
        if order.filled < old.filled:
            order = dataclasses.replace(order, filled=old.filled, average_price=old.average_price)
        if not old.is_open:
            return Known(dataclasses.replace(old, filled=order.filled, fired=order.fired,
                                             average_price=order.average_price or old.average_price), None, False)
        if not order.is_open:
            return Known(order, None, False)
        cancelling = old.cancelling or order.cancelling
        if is_older(news, before):
            return dataclasses.replace(before, order=dataclasses.replace(old, cancelling=cancelling))
        order = dataclasses.replace(order, cancelling=cancelling,
                                    status=old.status if order.status == "pending" else order.status)
        # A new owner shows what the log has until it has asked the exchange, and does not ask before it cancels.
        if before.is_ahead and (order.in_doubt or is_found or (news.order.cancelling and not news.is_ahead)):
            order = dataclasses.replace(order, amount=old.amount, price=old.price, updated_ms=old.updated_ms,
                                        trigger_price=old.trigger_price)
            epoch = before.terms_epoch or (before.version[0] if before.version else None)
            return Known(order, news.version, True, terms_epoch=epoch)
        return Known(order, news.version, news.is_ahead)
