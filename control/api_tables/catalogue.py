"""All tables, and the objects that they use."""
from typing import Iterable, Iterator

from .areas import (accounts, backup, chaos, cluster, config, connections, dashboard, egress, events, instruments,
                    node, orders, pools, strategies, tree)
from .common import ERROR
from .event_kinds import EVENT_GROUPS
from .model import Area, Body, Either, Field, ListOf, MapOf, Object, OrNull

AREAS: tuple[Area, ...] = tuple(each.AREA for each in (
    node, connections, tree, orders, instruments, strategies, accounts, pools, cluster, config, egress, events, backup,
    chaos, dashboard))
ROUTES = tuple(route for area in AREAS for route in area.routes)
EVENTS = tuple(event for group in EVENT_GROUPS.values() for event in group)


class BadTable(Exception):
    """The tables contradict each other."""


def require_unique(what: str, names: Iterable[str]) -> None:
    seen: set[str] = set()
    for name in names:
        if name in seen:
            raise BadTable(f"{what} {name} is there twice")
        seen.add(name)


def objects_in(body: Body | None) -> Iterator[Object]:
    if isinstance(body, Object):
        yield body
        yield from objects_in(body.base)
        yield from objects_of(body.own_fields)
    elif isinstance(body, (ListOf, MapOf, OrNull)):
        yield from objects_in(body.item)
    elif isinstance(body, Either):
        for choice in body.choices:
            yield from objects_in(choice)


def objects_of(fields: Iterable[Field]) -> Iterator[Object]:
    for field in fields:
        yield from objects_in(field.type)


def response_objects() -> list[Object]:
    """By name."""
    bodies = [body for route in ROUTES for status in route.responses for body in route.bodies_of(status)]
    return sorted({each for body in (ERROR, *bodies) for each in objects_in(body)}, key=lambda each: each.name)


def all_objects() -> list[Object]:
    """By name; those of requests too."""
    of_requests = [each for route in ROUTES for each in objects_in(route.body)]
    return sorted({*response_objects(), *of_requests}, key=lambda each: each.name)


require_unique("the route", (route.request for route in ROUTES))
require_unique("the event", (kind for event in EVENTS for kind in event.kinds))
require_unique("the object", (each.name for each in all_objects()))
require_unique("the field", (f"{each.name}.{field.name}" for each in all_objects() for field in each.fields))
