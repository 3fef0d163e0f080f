"""The types of the responses, for the dashboard page."""
import json
import textwrap
from typing import Iterator

from .. import catalogue
from ..model import Either, ListOf, MapOf, Object, OrNull, Scalar, Type, Words

SCALARS = {"string": "string", "integer": "number", "number": "number", "boolean": "boolean", "": "unknown"}


def type_name(of: Object) -> str:
    return of.name.title().replace("_", "")


def type_of(of: Type) -> str:
    if isinstance(of, Scalar):
        return SCALARS[of.json_type]
    if isinstance(of, Words):
        return " | ".join(map(json.dumps, of.words))
    if isinstance(of, ListOf):
        item = type_of(of.item)
        return f"({item})[]" if "|" in item else f"{item}[]"
    if isinstance(of, MapOf):
        return f"Record<string, {type_of(of.item)}>"
    if isinstance(of, OrNull):
        return f"{type_of(of.item)} | null"
    if isinstance(of, Either):
        return " | ".join(dict.fromkeys(map(type_of, of.choices)))
    return type_name(of)


def interface_lines(of: Object) -> Iterator[str]:
    yield f"export interface {type_name(of)}{f' extends {type_name(of.base)}' if of.base else ''} {{"
    for field in of.own_fields:
        yield textwrap.fill(f"{field.name}{'' if field.is_required else '?'}: {type_of(field.type)};".replace(" ", "\0")
                            .replace("\0|", " |"), 120, initial_indent="  ", subsequent_indent="    ",
                            break_on_hyphens=False).replace("\0", " ")
    yield "}"


def interfaces() -> Iterator[str]:
    return ("\n".join(interface_lines(each)) for each in catalogue.response_objects())
