"""What several areas use."""
from .model import ANY, BOOLEAN, INTEGER, TEXT, TIME, Either, Field, MapOf, Object, OrNull, optional

TIMEOUT = optional("timeout_ms", INTEGER, "how long to wait for the result: 1 to 60,000, by default 5,000")
IGNORED_TIMEOUT = optional("timeout_ms", INTEGER, "has no effect on this route")
LIMIT = optional("limit", INTEGER, "the most rows of a page: 1,000 by default, at most 10,000")
AFTER = optional("after", TEXT, "the `next` of the previous page")
NEXT = Field("next", OrNull(TEXT), "the `after` of the next page; null on the last page")

API_ERROR = Object(
    "api_error", "Why a request has failed.",
    Field("code", TEXT, "one of the [error codes](control-api.md#errors)"),
    Field("message", TEXT, "the cause, for a person"),
    optional("hint", TEXT, "what to do about the error"),
    optional("details", ANY, "depends on the code"))
ERROR = Object("error_response", "The response to a request that has failed.", Field("error", API_ERROR))

NODE_EVENT = Object(
    "node_event", "Something that has happened on a node.",
    Field("seq", INTEGER, "the event's number, from 1 at each start of the node"),
    Field("at", TIME),
    Field("steady_ns", INTEGER, "the same time by the node's monotonic clock, in nanoseconds"),
    Field("kind", TEXT, "one of the [kinds of events](events.md)"),
    Field("subject", TEXT, "what the event is about, such as a connection's path in the tree"),
    Field("cause", TEXT, "why it has happened, for a person; may be empty"),
    Field("corr", TEXT, "shared by the events of one configuration version or one fault; otherwise empty"),
    Field("fields", MapOf(Either(TEXT, INTEGER, BOOLEAN)),
          "depend on the kind. Counts, codes and milliseconds are numbers, flags are booleans, and decimals and IDs "
          "are strings"))
