"""A node's events, and the alarms among them."""
from ..common import IGNORED_TIMEOUT, NODE_EVENT
from ..model import BOOLEAN, INTEGER, TEXT, Area, Field, ListOf, Media, Object, Route, optional

EVENT_PAGE = Object(
    "event_page", "Some of the events that a node keeps.",
    Field("events", ListOf(NODE_EVENT), "oldest first"),
    Field("last_seq", INTEGER, "the `seq` of the node's newest event, which may lie beyond this page"),
    Field("gap", BOOLEAN, "some events after `since` are gone, or `since` lies beyond `last_seq`, as after a restart"))
EVENT_STREAM = Media(
    "application/x-ndjson",
    'with `follow`: an event on each line, blank lines to skip, and `{"lost":N}` where N events were left out')
EVENTS_LOST = Object("events_lost", "A line of the stream in place of events.", Field("lost", INTEGER))

EVENT_KIND_LIST = Object(
    "event_kind_list", "The kinds of events that a node knows.",
    Field("kinds", ListOf(TEXT), "in alphabetical order"))

ALARMS_ACKNOWLEDGED = Object(
    "alarms_acknowledged", "What an acknowledgement has ended.",
    Field("node", TEXT, "the node whose alarms these were"),
    Field("count", INTEGER, "the alarms and warnings that have ended; 0 if there were none"),
    Field("latest", ListOf(NODE_EVENT), "the latest event of each sort. A pool's event has `seq` 0 here"))

AREA = Area("Events", (
    Route("GET /api/v1/events", "read", "get_events", "Lists or streams this node's events.",
          {200: (EVENT_PAGE, EVENT_STREAM)},
          query=(optional("limit", INTEGER, "the most events: 100 by default, at most 10,000"),
                 optional("since", INTEGER, "a `seq`: return the first events after it, instead of the latest events"),
                 optional("kind", TEXT, "only these [kinds](events.md), with commas between; an unknown kind gets 400"),
                 optional("follow", BOOLEAN, "keep the response open, and send each new event")),
          notes="The node keeps [the latest events](limits.md#what-is-remembered). Read a stream with `curl -N`. It "
                "begins with the latest `limit` events, or with all events after a `since` above 0, but with at most "
                "2,000. A reader that is too slow loses events. With 64 streams open, the route returns 503 "
                "`too_many_followers`."),
    Route("GET /api/v1/events/kinds", "read", "get_event_kinds", "Lists the [kinds of events](events.md).",
          {200: EVENT_KIND_LIST}),
    Route("POST /api/v1/alarms/acknowledge", "operate", "post_alarms_acknowledge",
          "[Acknowledges](../guides/monitoring.md#acknowledge-an-alarm) this node's alarms.",
          {200: ALARMS_ACKNOWLEDGED},
          query=(optional("who", TEXT, "your name: up to 64 letters, digits and `_-`; by default `somebody`"),
                 optional("why", TEXT, "a note"), IGNORED_TIMEOUT),
          notes="If there was an alarm, the node records `who` and `why` in the event `alarm_acknowledged`."),
), also_receives=(EVENTS_LOST,))
