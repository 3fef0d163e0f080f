"""The source that defines what control/routes.hpp declares."""
import json
from typing import Iterable

from .. import catalogue
from ..model import BOOLEAN, Field, Route
from . import openapi


def between_spaces(fields: Iterable[Field]) -> str:
    return json.dumps(" " + "".join(f"{each.name} " for each in fields))


def row_of(route: Route) -> str:
    head, name, tail = route.path.partition("{name}")
    flags = (each for each in route.query if each.type is BOOLEAN)
    return (f'    {{"{route.method}", "{head}", "{tail}", {json.dumps(bool(name))}, scope::{route.scope}, '
            f"{between_spaces(route.query)}, {between_spaces(flags)}, {json.dumps(route.body is not None)}, "
            f"{route.handler}}},")


def source(version: str) -> str:
    handlers = "\n".join(f"void {name}(api_call& call);" for name in sorted({r.handler for r in catalogue.ROUTES}))
    rows = "\n".join(map(row_of, catalogue.ROUTES))
    text = json.dumps(openapi.document(version), separators=(",", ":"))
    return f"""// Written from control/api_tables.
#include "control/routes.hpp"

#pragma GCC diagnostic ignored "-Woverlength-strings"

namespace cafnode::control {{

{handlers}

std::span<const route> all_routes() noexcept {{
  static constexpr route rows[] = {{
{rows}
  }};
  return rows;
}}

std::string_view openapi_document() noexcept {{
  static constexpr char text[] = R"openapi({text})openapi";
  return {{text, sizeof text - 1}};
}}

}} // namespace cafnode::control
"""
