"""Each function yields the ways in which real nodes and their document disagree."""
import collections
import copy

from document import Document

UNKNOWN_FIELD = "no_such_field"
KNOWN_FIELDS = "known fields: "


def successes(document, calls):
    return [(route, call) for call in calls
            if call.status < 300 and (route := document.route_of(call.method, call.target))]


def responses_fit(document, calls):
    for call in calls:
        yield from document.response_faults(call.method, call.target, call.status, call.content, call.content_type)


def bodies_fit(document, calls):
    for route, call in successes(document, calls):
        if isinstance(call.body, dict):
            schema = document.body_schema(route)
            faults = document.faults_of(call.body, schema) if schema else ["not described"]
            yield from (f"{route} body: {each}" for each in faults)


def all_routes_are_reached(document, calls):
    reached = {route for route, _ in successes(document, calls)}
    return (f"{route} has never succeeded: it needs a call in node_calls.py or cluster_calls.py"
            for route in document.operations if route not in reached)


def event_kinds_agree(document, node):
    known = set(node.get("events/kinds")["kinds"])
    yield from (f"event {kind}: not described" for kind in known - document.events.keys())
    yield from (f"event {kind}: described, but the node does not know it" for kind in document.events.keys() - known)


def handlers_know_the_fields(document, calls, node):
    """Spoils each body that has succeeded with an unknown field, so that the error names the known ones.

    A handler reads some fields only if they are there, so the bodies of a route count together.
    """
    known = collections.defaultdict(set)
    for route, call in successes(document, calls):
        if isinstance(call.body, dict):
            status, content = node.ask(call.method, call.target, {**call.body, UNKNOWN_FIELD: 1})
            hint = content["error"].get("hint", "") if status == 400 else ""
            if hint.startswith(KNOWN_FIELDS):
                known[route].update(hint.removeprefix(KNOWN_FIELDS).split(", "))
            else:
                yield f"{route} body: an unknown field was answered with {status}: {content}"
    for route in document.operations:
        schema = document.body_schema(route)
        described = schema["properties"].keys() if schema else set()
        yield from (f"{route} body: {name} is not described" for name in known[route] - described)
        yield from (f"{route} body: {name} is described, but the handler has not named it"
                    for name in described - known[route])


def spoiled_responses_are_noticed(document, node):
    target = "/api/v1/events?kind=phase_changed&limit=1"
    page = node.ask("GET", target)[1]
    for spoil, words in (
            (lambda event: event.update(extra=1), "'extra' was unexpected"),
            (lambda event: event.pop("subject"), "'subject' is a required property"),
            (lambda event: event.update(seq="1"), "'1' is not of type 'integer'"),
            (lambda event: event.update(at="today"), "'today' is not a 'date-time'"),
            (lambda event: event.update(kind="no_such_kind"), "event no_such_kind: not described"),
            (lambda event: event["fields"].update(extra=1), "'extra' was unexpected"),
            (lambda event: event["fields"].update(to="no_such_phase"), "'no_such_phase' is not one of")):
        spoiled = copy.deepcopy(page)
        spoil(spoiled["events"][0])
        if not any(words in fault for fault in document.response_faults("GET", target, 200, spoiled)):
            yield f"the validator does not say: {words}"
    for status, content_type in ((201, "application/json"), (200, "text/plain"), (404, "application/json")):
        if not document.response_faults("GET", target, status, page, content_type):
            yield f"the validator takes a page of events with {status} and {content_type}"


def spoiled_documents_are_noticed():
    for schema in ({"type": "no_such_type"}, {"$ref": "#/components/schemas/no_such_schema"}):
        spoiled = {"paths": {}, "components": {"schemas": {}, "responses": {}}, "x-events": {"spoiled": schema}}
        if not list(Document(spoiled).own_faults()):
            yield f"the validator takes a document with {schema}"
