"""Real nodes that keep a record of each request and its response."""
import contextlib
import dataclasses
import http.client
import json
import socket

import survey_nodes
from programs import Node, expect, failed, wait_for
from real_processes import PATIENCE_SECONDS, log_in
from stream_socket import StreamSocket


@dataclasses.dataclass(frozen=True)
class Call:
    method: str
    target: str
    body: object  # a dict if it was JSON
    status: int
    content_type: str
    content: object  # parsed if it is JSON; a list for lines of JSON; otherwise text


class RecordedNode(Node):
    def __init__(self, calls, *arguments):
        super().__init__(*arguments)
        self.calls = calls

    @contextlib.contextmanager
    def respond(self, method, target, body=None):
        """The response, still unread, and its media type."""
        with contextlib.closing(http.client.HTTPConnection("localhost")) as connection:
            connection.sock = socket.socket(socket.AF_UNIX)
            connection.sock.settimeout(PATIENCE_SECONDS)
            connection.sock.connect(str(self.socket))
            text, media = (json.dumps(body), "json") if isinstance(body, dict) else (body, "yaml")
            connection.request(method, target, text,
                               {"X-Caf-Node": "1", **({"Content-Type": f"application/{media}"} if text else {})})
            with connection.getresponse() as response:
                yield response, response.headers.get_content_type()

    def ask(self, method, target, body=None):
        with self.respond(method, target, body) as (response, content_type):
            data = response.read()
        content = json.loads(data) if content_type == "application/json" else data.decode(errors="replace")
        self.calls.append(Call(method, target, body, response.status, content_type, content))
        return response.status, content

    def follow_events(self):
        """Reads only the first event, which the node has already."""
        target = survey_nodes.API + "events?follow&limit=1"
        with self.respond("GET", target) as (response, content_type):
            expect(response.status == 200, f"{target} was answered with {response.status}")
            first = json.loads(next(line for line in response if line.strip()))
        self.calls.append(Call("GET", target, None, response.status, content_type, [first]))

    def open_stream(self):
        with contextlib.closing(StreamSocket(self.tcp_address(), **log_in(self.socket))) as stream:
            self.calls.append(Call("GET", survey_nodes.API + "stream", None, stream.status, "", ""))


class NoSurvey:
    """The record is kept by the node, which also sees the requests that go past the client."""

    def add(self, *_):
        pass


class Client(survey_nodes.Client):
    def __init__(self, node):
        super().__init__(NoSurvey(), node)

    def insist(self, method, target, body=None):
        """Asks until it succeeds: a node refuses much while it has no master, no data or another change under way."""
        def has_succeeded():
            last[:] = self.ask(method, target, body)
            return last[0] < 300
        last = []
        try:
            wait_for(f"{method} {target} succeeds", has_succeeded)
        except failed as why:
            raise failed(f"{why}; the last response was {last}") from None
        return last[1]

    def read_all(self, document):
        """Each read that needs no argument. An error is a response to check, too."""
        for path in document.plain_reads():
            self.ask("GET", path)
        self.change("GET", "events?limit=10000")
