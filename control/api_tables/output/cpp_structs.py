"""The structs of responses and request bodies, built on control/api_value.hpp, api_request.hpp and api_received.hpp."""
import json
from typing import Iterable, Iterator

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


def received_lines(of: Object) -> Iterator[str]:
    yield f"struct {of.name};\ntemplate<>\nstruct received<{of.name}> : received_json {{"
    yield "  using received_json::received_json;"
    for each in of.fields:
        view = f"received<{type_of(each.type.item if isinstance(each.type, OrNull) else each.type)}>"
        found = f'json()["{each.name}"]'
        yield f"  auto {identifier(each.name)}() const {{ return {view}{{{found}}}; }}"
    yield "};"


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
            "received.hpp": header("control/api_received.hpp",
                                   ("\n".join(received_lines(each)) for each in catalogue.received_objects())),
            "writers.cpp": f"// Written from control/api_tables.\n{includes}\nnamespace cafnode::control::api {{\n\n"
                           f"{writers}\n\n}} // namespace cafnode::control::api\n"}
