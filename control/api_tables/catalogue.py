"""All tables, and the objects that they use."""
from typing import Iterable, Iterator

from .areas import (accounts, backup, chaos, cluster, config, connections, dashboard, egress, events, history,
                    instruments, node, orders, pools, strategies, tree)
from .common import ERROR
from .event_kinds import EVENT_GROUPS
from .model import Area, Body, Either, Field, ListOf, MapOf, Object, OrNull

MODULES = (node, connections, tree, orders, history, instruments, strategies, accounts, pools, cluster, config, egress,
           events, backup, chaos, dashboard)
AREAS: tuple[Area, ...] = tuple(each.AREA for each in MODULES)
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


def written_objects() -> dict[str, list[Object]]:
    """By the name of an area's file. An object belongs to the first area that uses it."""
    areas: dict[str, list[Object]] = {}
    seen: set[Object] = set()
    for module, area in zip(MODULES, AREAS):
        bodies = [body for route in area.routes for status in route.responses for body in route.bodies_of(status)]
        used = dict.fromkeys(each for body in (*bodies, *area.also_writes) for each in objects_in(body))
        areas[module.__name__.rpartition(".")[2]] = [each for each in used if each not in seen]
        seen.update(used)
    return areas


def read_objects() -> list[Object]:
    bodies = [route.body for route in ROUTES if isinstance(route.body, Object)]
    return list(dict.fromkeys((*bodies, *(each for area in AREAS for each in area.also_reads))))


def received_objects() -> dict[str, list[Object]]:
    """By the name of an area's file, as they are written; and errors."""
    areas = written_objects()
    return {**{name: [*objects, *area.also_receives] for (name, objects), area in zip(areas.items(), AREAS)},
            "errors": list(objects_in(ERROR))}


require_unique("the route", (route.request for route in ROUTES))
require_unique("the event", (kind for event in EVENTS for kind in event.kinds))
require_unique("the object", (each.name for each in all_objects()))
require_unique("the field", (f"{each.name}.{field.name}" for each in all_objects() for field in each.fields))
