"""What several areas use."""
from .model import ANY, INTEGER, TEXT, TIME, BOOLEAN, Either, Field, MapOf, Object, OrNull, optional

TIMEOUT = optional("timeout_ms", INTEGER, "how long to wait for the result: 1 to 60,000, by default 5,000")
LIMIT = optional("limit", INTEGER, "the most rows of a page: 1,000 by default, at most 10,000")
AFTER = optional("after", TEXT, "the `next` of the page before")
NEXT = Field("next", OrNull(TEXT), "the `after` of the next page; null on the last page")

API_ERROR = Object(
    "api_error", "Why a request has failed.",
    Field("code", TEXT, "one of the [error codes](control-api.md#errors)"),
    Field("message", TEXT),
    optional("hint", TEXT, "what to do about it"),
    optional("details", ANY, "depends on the code"))
ERROR = Object("error_response", "The response to a request that has failed.", Field("error", API_ERROR))

NODE_EVENT = Object(
    "node_event", "Something that has happened on a node.",
    Field("seq", INTEGER, "rises by one with each event since the node's start"),
    Field("at", TIME),
    Field("steady_ns", INTEGER, "the same time by the node's monotonic clock"),
    Field("kind", TEXT, "one of the [kinds of events](events.md)"),
    Field("subject", TEXT, "what it has happened to, such as a connection's path in the tree"),
    Field("cause", TEXT),
    Field("corr", TEXT, "shared by the events of one configuration version or one fault"),
    Field("fields", MapOf(Either(TEXT, INTEGER, BOOLEAN)), "depend on the kind"))
