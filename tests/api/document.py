"""Holds requests and responses to an OpenAPI document. Here an object may have no field that the document lacks."""
import re
import urllib.parse

import jsonschema

FORMATS = jsonschema.FormatChecker(formats=())


@FORMATS.checks("date-time")
def is_time(value):
    """jsonschema's own check of this format needs another package, and passes everything without it."""
    return not isinstance(value, str) or re.fullmatch(r"\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?Z", value)


def closed(schema):
    if isinstance(schema, list):
        return [closed(each) for each in schema]
    if not isinstance(schema, dict):
        return schema
    is_object = schema.get("type") == "object" and "properties" in schema
    return {**{name: closed(each) for name, each in schema.items()},
            **({"additionalProperties": False} if is_object else {})}


def objects_in(value):
    if isinstance(value, dict):
        yield value
    if isinstance(value, (dict, list)):
        for below in value.values() if isinstance(value, dict) else value:
            yield from objects_in(below)


def events_in(value):
    """The document has these three names too, in the schema of an event."""
    return (each for each in objects_in(value)
            if {"seq", "kind", "fields"} <= each.keys() and isinstance(each["kind"], str))


class Document:
    def __init__(self, document):
        self.served = document
        self.document = closed(document)
        self.resolver = jsonschema.RefResolver.from_schema(self.document)
        self.operations = {f"{method.upper()} {path}": operation for path, methods in self.document["paths"].items()
                           for method, operation in methods.items()}
        self.events = self.document["x-events"]

    def route_of(self, method, target):
        """None: there is no such route."""
        asked = f"{method} {urllib.parse.urlsplit(target).path}"
        return asked if asked in self.operations else next(
            (each for each in self.operations if re.fullmatch(each.replace("{name}", "[^/]+"), asked)), None)

    def plain_reads(self):
        """The paths of the reads that need no argument."""
        return [route.split()[1] for route, operation in self.operations.items()
                if route.startswith("GET ") and not any(each["required"] for each in operation["parameters"])]

    def own_faults(self):
        """Of the document itself: what is no JSON Schema, and references that lead nowhere."""
        used = [each["schema"] for each in objects_in([self.served["paths"], self.served["components"]["responses"]])
                if "schema" in each]
        schemas = (*self.served["components"]["schemas"].values(), *self.served["x-events"].values(), *used)
        for schema in {str(each): each for each in schemas}.values():  # the check is slow, and many are alike
            try:
                jsonschema.Draft202012Validator.check_schema(schema)
            except jsonschema.SchemaError as error:
                yield f"no schema: {error.message}, in {str(schema)[:200]}"
        for reference in {each["$ref"] for each in objects_in(self.served) if "$ref" in each}:
            try:
                self.resolver.resolve_fragment(self.served, reference.removeprefix("#"))
            except jsonschema.RefResolutionError:
                yield f"{reference} leads nowhere"

    def faults_of(self, value, schema):
        validator = jsonschema.Draft202012Validator(schema, resolver=self.resolver, format_checker=FORMATS)
        for error in validator.iter_errors(value):
            error = jsonschema.exceptions.best_match([error])
            path = "".join("[]" if isinstance(step, int) else f".{step}" for step in error.absolute_path)
            yield f"{path or '.'}: {error.message[-200:]}"

    def event_faults(self, value):
        """Of all events that stand anywhere in a response."""
        for event in events_in(value):
            kind = event["kind"]
            faults = self.faults_of(event["fields"], self.events[kind]) if kind in self.events else ["not described"]
            yield from (f"event {kind}: {each}" for each in faults)

    def response_faults(self, method, target, status, content, content_type="application/json"):
        """`content` is parsed if it is JSON, and a list if it is lines of events. No `content_type`: no body."""
        route = self.route_of(method, target)
        responses = self.operations[route]["responses"] if route else {}
        error = self.document["components"]["responses"]["error"]
        response = responses.get(str(status), error if status >= 400 else {})
        types = response.get("content", {})
        if not response or content_type not in (types or [""]):
            return [f"{route or target} {status}: {content_type or 'an empty response'} is not described"]
        if content_type == "application/x-ndjson":
            schema = {"type": "array", "items": {"$ref": "#/components/schemas/node_event"}}
        else:
            schema = types[content_type]["schema"] if types else {}
        faults = self.faults_of(content, schema)
        return [*(f"{route or target} {status}: {each}" for each in faults), *self.event_faults(content)]

    def body_schema(self, route):
        """None: the route takes no JSON."""
        content = self.operations[route].get("requestBody", {}).get("content", {}).get("application/json")
        return content and self.resolver.resolve(content["schema"]["$ref"])[1]
