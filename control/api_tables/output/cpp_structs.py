"""The structs of responses and request bodies, built on control/api_value.hpp, api_request.hpp and api_received.hpp."""
import json
from typing import Iterable, Iterator, Mapping

from .. import catalogue
from ..model import BOOLEAN, DECIMAL, INTEGER, TEXT, Either, Field, ListOf, MapOf, Object, OrNull, Scalar, Type, Words
from .cpp_events import value_type

KEYWORDS = {"default", "protected"}  # of C++, as far as the tables use them


def identifier(name: str) -> str:
    return f"{name}_" if name in KEYWORDS else name


def header(include: str, parts: Iterable[str]) -> str:
    return "\n\n".join(("// Written from control/api_tables.\n#pragma once", f'#include "{include}"',
                        "namespace cafnode::control::api {", *parts, "} // namespace cafnode::control::api\n"))


def type_of(of: Type) -> str:
    """Qualified, since a member may have the name of a type."""
    if isinstance(of, (Scalar, Object)):
        return f"api::{of.name}"
    if isinstance(of, Words):
        return type_of(TEXT)
    if isinstance(of, Either):
        return f"api::either<{', '.join(map(type_of, of.choices))}>"
    template = {ListOf: "list", MapOf: "map", OrNull: "or_null"}[type(of)]
    return f"api::{template}<{type_of(of.item)}>"


def signature_of(of: Object) -> str:
    return f"void append(std::string& out, as<{of.name}>, const {of.name}& source)"


def response_lines(of: Object) -> Iterator[str]:
    yield f"struct {of.name} {{"
    if of.base:
        yield f"  member<{type_of(of.base)}> base;"
    for each in of.own_fields:
        held = type_of(each.type) if each.is_required else f"or_absent<{type_of(each.type)}>"
        yield f"  member<{held}> {identifier(each.name)};"
    yield "};"
    yield f"{signature_of(of)};"


def response_header(objects: list[Object]) -> str:
    named = sorted({used.name for each in objects for used in catalogue.objects_in(each)})
    return header("control/api_value.hpp", ("\n".join(f"struct {name};" for name in named),
                                            *("\n".join(response_lines(each)) for each in objects)))


def writer_of(of: Object) -> str:
    keys = {**({"base": ""} if of.base else {}), **{identifier(each.name): f'"{each.name}":' for each in of.own_fields}}
    return f"""{signature_of(of)} {{
  static constexpr std::string_view keys[] = {{{", ".join(map(json.dumps, keys.values()))}}};
  const encoded* const members[] = {{{", ".join(f"&source.{name}" for name in keys)}}};
  append_object(out, keys, members);
}}"""


def word_reader(of: Field, words: Words) -> str:
    pairs = ", ".join(f'{{"{each}", of.{identifier(each)}.value}}' for each in words.words)
    parameter, argument = ("", "") if of.is_required else (", Value otherwise", ", std::make_optional(otherwise)")
    return f"""struct {of.name}_field : field {{
    using field::field;
    template<class Value>
    struct meanings {{
      meaning<Value> {", ".join(map(identifier, words.words))};
    }};
    template<class Value>
    [[nodiscard]] Value word(const meanings<Value>& of{parameter}) {{
      return field::word<Value>({{{pairs}}}{argument});
    }}
  }}"""


def reader_of(of: Field) -> str:
    match of.type:
        case Words() as words:
            return word_reader(of, words)
        case Either(choices=(Scalar() as scalar, Words(words=("off",)))):
            return f"or_off<{scalar.name}_field>"
        case Scalar(name="text") | Either(choices=(Scalar(name="text"), Scalar(name="integer"))):
            return "text_field" if of.is_required else "optional_text_field"
        case Scalar() as scalar if scalar in (BOOLEAN, DECIMAL, INTEGER):
            return f"{scalar.name}_field"
        case ListOf(item=Scalar(name="text")):
            return "list_field"
        case MapOf():
            return "map_field"
    raise catalogue.BadTable(f"control/api_request.hpp has no reader for the type of {of.name}")


def request_lines(of: Object) -> Iterator[str]:
    yield f"struct {of.name.removesuffix('_request')}_request : request_body {{"
    yield "  using request_body::request_body;"
    for each in of.fields:
        yield f'  {reader_of(each)} {identifier(each.name)}{{*this, "{each.name}"}};'
    yield "};"


def query_lines(handler: str) -> Iterator[str]:
    yield f"namespace {handler} {{"
    yield from dict.fromkeys(
        f'inline constexpr parameter<api::{value_type(each.type)}> {identifier(each.name)}{{"{each.name}"}};'
        for route in catalogue.ROUTES if route.handler == handler for each in route.query)
    yield "}"


def view_lines(of: Object, space: str) -> Iterator[str]:
    base = f"received<{space}::{of.base.name}>" if of.base else "received_json"
    yield f"template<>\nstruct received<{space}::{of.name}> : {base} {{"
    yield f"  using {base}::{base.partition('<')[0]};"
    for each in of.own_fields:
        view = f"received<{type_of(each.type.item if isinstance(each.type, OrNull) else each.type)}>"
        yield f'  {view} {identifier(each.name)}() const {{ return json()["{each.name}"]; }}'
    yield "};"


def view_header(objects: list[Object], area_of: Mapping[Object, str], space: str) -> str:
    """`space` is the namespace of the objects' structs. Each view follows those that it uses."""
    used = list(dict.fromkeys(reversed([each for one in objects for each in catalogue.objects_in(one)])))
    others = sorted({area_of[each] for each in used if each not in objects})
    return "\n".join(("// Written from control/api_tables.\n#pragma once\n", '#include "control/api_received.hpp"',
                      *(f'#include "control/generated/received/{name}.hpp"' for name in others),
                      f"\nnamespace {space} {{", *(f"struct {each.name};" for each in objects), "}",
                      "\nnamespace cafnode::control::api {\n",
                      *("\n".join(view_lines(each, space)) + "\n" for each in used if each in objects),
                      "} // namespace cafnode::control::api\n"))


def view_files() -> dict[str, str]:
    """A header for each area, so that the node reads only what it needs; one for events; and one with all."""
    areas = catalogue.received_objects()
    area_of = {each: name for name, objects in areas.items() for each in objects}
    events = list(dict.fromkeys(each for one in catalogue.EVENTS if one.fields for each in catalogue.objects_in(one)))
    parts = {f"received/{name}.hpp": view_header(objects, area_of, "cafnode::control::api")
             for name, objects in areas.items()}
    parts["received/event_fields.hpp"] = view_header(events, {}, "cafnode::event_fields")
    includes = "".join(f'#include "control/generated/{name}"\n' for name in parts)
    return {**parts, "received.hpp": f"// Written from control/api_tables.\n#pragma once\n\n{includes}"}


def files() -> dict[str, str]:
    """By name: a header for each area, the request bodies, the queries, the received responses, and the writers."""
    areas = catalogue.written_objects()
    includes = "".join(f'#include "control/generated/{name}.hpp"\n' for name in areas)
    writers = "\n\n".join(writer_of(each) for objects in areas.values() for each in objects)
    handlers = dict.fromkeys(route.handler for route in catalogue.ROUTES if route.query)
    return {**{f"{name}.hpp": response_header(objects) for name, objects in areas.items()},
            "requests.hpp": header("control/api_request.hpp",
                                   ("\n".join(request_lines(each)) for each in catalogue.read_objects())),
            "queries.hpp": header("control/request_reader.hpp", ("\n".join(query_lines(each)) for each in handlers)),
            **view_files(),
            "writers.cpp": f"// Written from control/api_tables.\n{includes}\nnamespace cafnode::control::api {{\n\n"
                           f"{writers}\n\n}} // namespace cafnode::control::api\n"}
