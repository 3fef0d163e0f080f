"""The reference pages. Each function gives its page's paragraphs."""
from typing import Iterable, Iterator

from .. import catalogue
from ..event_kinds import EVENT_GROUPS
from ..model import Body, Either, Field, ListOf, MapOf, Media, Object, OrNull, Route, Scalar, Words

OBJECT_PAGE = "control-objects.md"
SCOPES = {"none": "It needs no token.", "stop": "Scope: `operate` or `trade`."}


def type_of(of: Body, page: str) -> str:
    if isinstance(of, Scalar):
        return of.name
    if isinstance(of, Words):
        return ", ".join(f"`{word}`" if word else "empty" for word in of.words)
    if isinstance(of, ListOf):
        return f"list of {type_of(of.item, page)}"
    if isinstance(of, MapOf):
        return f"map of {type_of(of.item, page)}"
    if isinstance(of, OrNull):
        return f"{type_of(of.item, page)} or null"
    if isinstance(of, Either):
        return " or ".join(type_of(each, page) for each in of.choices)
    if isinstance(of, Media):
        return f"`{of.content_type}` ({of.about})" if of.content_type else of.about
    return f"[{of.name}]({page}#{of.name})"


def field_table(title: str, fields: Iterable[Field], page: str = OBJECT_PAGE, *, of_request: bool = False) -> str:
    """In a request most fields are optional, and in a response few. So the rarer kind is marked."""
    def row(field: Field) -> str:
        mark = "" if field.is_required != of_request else " (required)" if of_request else " (optional)"
        return f"| `{field.name}`{mark} | {type_of(field.type, page)} | {field.meaning} |"
    return "\n".join([f"| {title} | type | meaning |", "|---|---|---|", *map(row, fields)])


def route_paragraphs(route: Route) -> Iterator[str]:
    yield f"### {route.method} {route.path.removeprefix('/api/v1').replace('{name}', 'NAME')}"
    yield f"{route.summary} {SCOPES.get(route.scope, f'Scope: `{route.scope}`.')}"
    if route.notes:
        yield route.notes
    if route.query:
        yield field_table("parameter", route.query, of_request=True)
    if isinstance(route.body, Media):
        yield f"Body: {type_of(route.body, OBJECT_PAGE)}."
    elif route.body and route.body.fields:
        yield field_table("body field", route.body.fields, of_request=True)
    yield " ".join(f"{status}: {' or '.join(type_of(each, OBJECT_PAGE) for each in route.bodies_of(status))}."
                   for status in route.responses)


def route_page() -> Iterator[str]:
    for area in catalogue.AREAS:
        yield f"## {area.title}"
        for route in area.routes:
            yield from route_paragraphs(route)


def object_page() -> Iterator[str]:
    bodies = {route.body for route in catalogue.ROUTES if isinstance(route.body, Object)}
    for each in catalogue.all_objects():
        if each in bodies and each not in catalogue.response_objects():
            continue  # it stands at its route
        yield f"## {each.name}"
        yield each.about + (f" It has the fields of {type_of(each.base, '')}, too." if each.base else "")
        if each.own_fields:
            yield field_table("field", each.own_fields, "")


def event_page() -> Iterator[str]:
    for title, group in EVENT_GROUPS.items():
        yield f"## {title}"
        for event in group:
            yield "\n".join(f"- **`{kind}`**: {about}" for kind, about in event.kinds.items())
            if event.fields:
                yield field_table("field", event.fields)
