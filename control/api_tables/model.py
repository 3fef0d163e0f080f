"""What the tables of the control API are made of. Texts are Markdown, with links as seen from docs/reference."""
import dataclasses
from typing import Literal, Mapping, Sequence, Union

Type = Union["Scalar", "Words", "ListOf", "MapOf", "OrNull", "Either", "Object"]
Scope = Literal["none", "read", "operate", "trade", "stop"]


@dataclasses.dataclass(frozen=True)
class Scalar:
    name: str
    json_type: str  # empty: any value
    format: str = ""
    pattern: str = ""


TEXT = Scalar("text", "string")
INTEGER = Scalar("integer", "integer", format="int64")
NUMBER = Scalar("number", "number")  # never a price or an amount
BOOLEAN = Scalar("boolean", "boolean")
DECIMAL = Scalar("decimal", "string", pattern=r"^-?[0-9]+(\.[0-9]+)?$")
TIME = Scalar("time", "string", format="date-time")
ANY = Scalar("any", "")


class Words:
    """A text that is one of these."""

    def __init__(self, *words: str) -> None:
        self.words = words


@dataclasses.dataclass(frozen=True)
class ListOf:
    item: Type


@dataclasses.dataclass(frozen=True)
class MapOf:
    """An object whose names are data."""
    item: Type


@dataclasses.dataclass(frozen=True)
class OrNull:
    item: Type


class Either:
    def __init__(self, *choices: Type) -> None:
        self.choices = choices


@dataclasses.dataclass(frozen=True)
class Field:
    name: str
    type: Type
    meaning: str = ""
    is_required: bool = True


def optional(name: str, of_type: Type, meaning: str = "") -> Field:
    """A field or a parameter that may be absent."""
    return Field(name, of_type, meaning, is_required=False)


class Object:
    """A JSON object. It has the fields of `base`, too."""

    def __init__(self, name: str, about: str, *fields: Field, base: "Object | None" = None) -> None:
        self.name, self.about, self.own_fields, self.base = name, about, fields, base
        self.fields: tuple[Field, ...] = (base.fields if base else ()) + fields


@dataclasses.dataclass(frozen=True)
class Media:
    """A body that is not JSON."""
    content_type: str  # empty: there is no body
    about: str


Body = Union[Type, Media]


@dataclasses.dataclass(frozen=True)
class Route:
    request: str  # as in "POST /api/v1/connections/{name}/close"
    scope: Scope
    handler: str  # the function of cafnode::control that takes the api_call
    summary: str
    responses: Mapping[int, Union[Body, Sequence[Body]]]  # by status; any other status has the usual error
    query: Sequence[Field] = ()
    body: Union[Object, Media, None] = None
    notes: str = ""

    @property
    def method(self) -> str:
        return self.request.split()[0]

    @property
    def path(self) -> str:
        return self.request.split()[1]

    def bodies_of(self, status: int) -> Sequence[Body]:
        found = self.responses[status]
        return found if isinstance(found, Sequence) else (found,)


class Event(Object):
    """Kinds of events that have the same `fields`. `kinds` says what each means."""

    def __init__(self, kinds: Mapping[str, str], *fields: Field, base: Object | None = None) -> None:
        super().__init__(next(iter(kinds)), "", *fields, base=base)
        self.kinds = kinds


@dataclasses.dataclass(frozen=True)
class Area:
    title: str
    routes: Sequence[Route] = ()
    # Objects that are no route's body, such as a WebSocket's messages. They get only their C++ structs.
    also_writes: Sequence[Object] = ()
    also_reads: Sequence[Object] = ()
    # Objects within a body that is not JSON, which clients take apart. They get only their C++ views.
    also_receives: Sequence[Object] = ()
