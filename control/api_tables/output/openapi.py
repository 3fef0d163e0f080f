"""The OpenAPI 3.1 document."""
import re
from typing import Any, Iterable

from .. import catalogue
from ..common import ERROR
from ..model import Area, Body, Either, Field, ListOf, MapOf, Media, Object, OrNull, Route, Scalar, Type, Words

Json = dict[str, Any]
ABOUT = ("The control API of one node. A later release may add routes, fields and words, and removes none. "
         "A request other than GET needs the header `X-Caf-Node: 1` or `Content-Type: application/json`. "
         "The unix socket needs no token. `x-scope` is the scope that a route needs over TCP, where `stop` means "
         "`operate` or `trade`. `x-events` has the `fields` of each kind of event.")
CHANGE_HEADER = {"name": "X-Caf-Node", "in": "header", "required": True, "schema": {"type": "string", "default": "1"},
                 "description": "shows that no web page has sent the request"}


def described(text: str) -> Json:
    """Links lead into the manual, which the node does not serve."""
    return {"description": re.sub(r"\[([^]]+)\]\([^)]+\)", r"\1", text)} if text else {}


def schema_of(of: Type) -> Json:
    if isinstance(of, Scalar):
        return {key: value for key, value in (("type", of.json_type), ("format", of.format), ("pattern", of.pattern))
                if value}
    if isinstance(of, Words):
        return {"type": "string", "enum": list(of.words)}
    if isinstance(of, ListOf):
        return {"type": "array", "items": schema_of(of.item)}
    if isinstance(of, MapOf):
        return {"type": "object", "additionalProperties": schema_of(of.item)}
    if isinstance(of, OrNull):
        return {"anyOf": [schema_of(of.item), {"type": "null"}]}
    if isinstance(of, Either):
        return {"anyOf": [schema_of(each) for each in of.choices]}
    return {"$ref": f"#/components/schemas/{of.name}"}


def object_schema(about: str, fields: Iterable[Field]) -> Json:
    return {"type": "object", **described(about),
            "properties": {each.name: {**schema_of(each.type), **described(each.meaning)} for each in fields},
            "required": [each.name for each in fields if each.is_required]}


def content_of(bodies: Iterable[Body]) -> Json:
    content: Json = {each.content_type: {"schema": {"type": "string", **described(each.about)}}
                     for each in bodies if isinstance(each, Media) and each.content_type}
    if typed := [each for each in bodies if not isinstance(each, Media)]:
        content["application/json"] = {"schema": schema_of(typed[0] if len(typed) == 1 else Either(*typed))}
    return {"content": content} if content else {}


def request_of(body: Object | Media) -> Json:
    return {"required": isinstance(body, Media) or any(each.is_required for each in body.fields), **content_of([body])}


def response_of(*bodies: Body) -> Json:
    about = " ".join(each.about for each in bodies if isinstance(each, (Object, Media)))
    return {**described(about or "The result."), **content_of(bodies)}


def parameters_of(route: Route) -> list[Json]:
    name = [{"name": "name", "in": "path", "required": True, "schema": {"type": "string"}}]
    query = [{"name": each.name, "in": "query", "required": each.is_required, "schema": schema_of(each.type),
              **described(each.meaning)} for each in route.query]
    return (name if "{name}" in route.path else []) + query + ([] if route.method == "GET" else [CHANGE_HEADER])


def operation_of(area: Area, route: Route) -> Json:
    words = re.findall(r"[a-z]+", route.path.removeprefix("/api/v1"))
    token: list[Json] = [{"token": []}]
    return {"operationId": "_".join([route.method.lower(), *words]), "tags": [area.title],
            "summary": described(route.summary)["description"], **described(route.notes), "x-scope": route.scope,
            "security": [] if route.scope == "none" else token, "parameters": parameters_of(route),
            **({"requestBody": request_of(route.body)} if route.body else {}),
            "responses": {**{str(status): response_of(*route.bodies_of(status)) for status in route.responses},
                          "default": {"$ref": "#/components/responses/error"}}}


def document(version: str) -> Json:
    paths: Json = {}
    for area in catalogue.AREAS:
        for route in area.routes:
            paths.setdefault(route.path, {})[route.method.lower()] = operation_of(area, route)
    return {
        "openapi": "3.1.0", "info": {"title": "caf-node control API", "version": version, "description": ABOUT},
        "tags": [{"name": area.title} for area in catalogue.AREAS], "paths": paths,
        "components": {
            "schemas": {each.name: object_schema(each.about, each.fields) for each in catalogue.all_objects()},
            "responses": {"error": response_of(ERROR)},
            "securitySchemes": {"token": {"type": "http", "scheme": "bearer"}}},
        "x-events": {kind: object_schema(about, event.fields)
                     for event in catalogue.EVENTS for kind, about in event.kinds.items()}}
