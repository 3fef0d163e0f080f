"""Holds requests and responses to an OpenAPI document. Here an object may have no field that the document lacks."""
import re
import urllib.parse

import jsonschema


def closed(schema):
    if isinstance(schema, list):
        return [closed(each) for each in schema]
    if not isinstance(schema, dict):
        return schema
    is_object = schema.get("type") == "object" and "properties" in schema
    return {**{name: closed(each) for name, each in schema.items()},
            **({"additionalProperties": False} if is_object else {})}


class Document:
    def __init__(self, document):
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

    def faults_of(self, value, schema):
        for error in jsonschema.Draft202012Validator(schema, resolver=self.resolver).iter_errors(value):
            error = jsonschema.exceptions.best_match([error])
            path = "".join("[]" if isinstance(step, int) else f".{step}" for step in error.absolute_path)
            yield f"{path or '.'}: {error.message[-200:]}"

    def event_faults(self, value):
        """Of all events that stand anywhere in a response."""
        if isinstance(value, dict) and {"seq", "kind", "fields"} <= value.keys():
            kind = value["kind"]
            faults = self.faults_of(value["fields"], self.events[kind]) if kind in self.events else ["not described"]
            yield from (f"event {kind}: {each}" for each in faults)
        elif isinstance(value, (dict, list)):
            for below in value.values() if isinstance(value, dict) else value:
                yield from self.event_faults(below)

    def response_faults(self, method, target, status, content):
        """`content` is text if the response is not JSON."""
        route = self.route_of(method, target)
        responses = self.operations[route]["responses"] if route else {}
        response = responses.get(str(status), self.document["components"]["responses"]["error"] if status >= 400 else {})
        types = response.get("content", {})
        if isinstance(content, str) and types.keys() - {"application/json"}:
            return []
        if "application/json" not in types:
            return [f"{route or target} {status}: not described"]
        faults = self.faults_of(content, types["application/json"]["schema"])
        return [*(f"{route} {status}: {each}" for each in faults), *self.event_faults(content)]

    def body_schema(self, route):
        """None: the route takes no JSON."""
        content = self.operations[route].get("requestBody", {}).get("content", {}).get("application/json")
        return content and self.resolver.resolve(content["schema"]["$ref"])[1]
