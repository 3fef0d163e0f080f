"""A struct for the fields of each kind of event, built on runtime/observe/event_member.hpp."""
from typing import Iterator

from .. import catalogue
from ..model import BOOLEAN, DECIMAL, INTEGER, Object, Scalar, Type


def value_type(of: Type) -> str:
    return of.name if isinstance(of, Scalar) and of in (BOOLEAN, DECIMAL, INTEGER) else "text"


def struct_lines(of: Object) -> Iterator[str]:
    yield f"struct {of.name} {{"
    if of.base:
        yield f"  {of.base.name} base;"
    for each in of.own_fields:
        held = f"member<event_fields::{value_type(each.type)}> {each.name}"
        yield f"  {held};" if each.is_required else f"  optional_{held}{{}};"
    yield "  operator observe::field_list() &&;"
    yield "};"


def writer_lines(of: Object) -> Iterator[str]:
    yield f"{of.name}::operator observe::field_list() && {{"
    yield f"  observe::field_list fields{' = std::move(base)' if of.base else ''};"
    yield f"  fields.reserve({len(of.fields)});"
    for each in of.own_fields:
        start = f"{each.name}." if each.is_required else f"if ({each.name})\n    {each.name}->"
        yield f'  {start}move_to(fields, "{each.name}");'
    yield "  return fields;\n}"


def files() -> dict[str, str]:
    """By name. Kinds with the same fields share the struct of the first."""
    events = [each for each in catalogue.EVENTS if each.fields]
    objects = dict.fromkeys(used for each in events for used in reversed(list(catalogue.objects_in(each))))
    structs = "\n\n".join("\n".join(struct_lines(each)) for each in objects)
    writers = "\n\n".join("\n".join(writer_lines(each)) for each in objects)
    aliases = "\n".join(f"using {kind} = {each.name};" for each in events for kind in each.kinds if kind != each.name)

    def text(head: str, *parts: str) -> str:
        return "\n\n".join((f"// Written from control/api_tables.\n{head}", "namespace cafnode::event_fields {", *parts,
                            "} // namespace cafnode::event_fields\n"))

    return {"event_fields.hpp": text('#pragma once\n#include "runtime/observe/event_member.hpp"', structs, aliases),
            "event_fields.cpp": text('#include "runtime/observe/generated/event_fields.hpp"', writers)}
