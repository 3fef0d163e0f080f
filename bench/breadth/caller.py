"""Makes a step at one fixture, through the interface that the step names, and times it."""
import asyncio
import contextlib
import http.client
import json
import os
import pathlib
import socket
import string
import subprocess
import time
from typing import Any, Awaitable

import cafnode
import websockets

from .bare_session import BareSession
from .fixture import WAIT_SECONDS, Fixture
from .model import NotMeasured, Step

Timed = tuple[float, Any]  # the seconds and the answer
Params = dict[str, Any]


def with_inputs(value: Any, inputs: Params) -> Any:
    if not isinstance(value, str):
        return value
    return inputs[value[1:]] if value[:1] == "$" and value[1:] in inputs else string.Template(value).substitute(inputs)


async def timed(work: Awaitable[Any]) -> Timed:
    began = time.perf_counter()
    answer = await work
    return time.perf_counter() - began, answer


def parsed(answer: bytes) -> Any:
    with contextlib.suppress(ValueError):
        return json.loads(answer)


class Caller:
    def __init__(self, fixture: Fixture) -> None:
        self.fixture = fixture
        # The user's variables must not lead a command to another node.
        self._environment = {name: value for name, value in os.environ.items() if not name.startswith("CAF_")}
        self._environment |= {"CAF_ADDR": str(fixture.nodes.socket), "SOAK_SECRET": "sim-secret"}
        self._stack = contextlib.AsyncExitStack()

    async def __aenter__(self) -> "Caller":
        fixture = self.fixture
        self._python = await self._stack.enter_async_context(fixture.client_of("python"))
        login = {"CAF_GATEWAY": fixture.nodes.gateway, "CAF_KEY": "cpp", "CAF_SECRET": fixture.secrets["cpp"]}
        self._cpp = self._stack.enter_context(subprocess.Popen(
            [fixture.programs / "caf-bench", "client-calls"], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True,
            bufsize=1, env=self._environment | login))
        return self

    async def __aexit__(self, *_: object) -> None:
        await self._stack.aclose()

    async def make(self, step: Step, inputs: Params) -> Timed:
        """Raises NotMeasured unless the step succeeds."""
        interface, name = with_inputs(step.text, inputs).split(" ", 1)
        params = {key: with_inputs(value, inputs) for key, value in step.params.items()}
        try:
            match interface:
                case "cafctl":
                    return self._run_command(name.split())
                case "gateway":
                    return await self._call_gateway(name, params)
                case "python":
                    return await self._call_python(name, params)
                case "cpp":
                    return self._call_cpp(name, params)
                case "fixture":
                    return await timed(getattr(self.fixture, name)(**params))
                case _:
                    return await self._request(interface, name, params)
        except (cafnode.Error, OSError, subprocess.TimeoutExpired) as why:
            raise NotMeasured(repr(why)) from why

    async def _request(self, method: str, target: str, params: Params) -> Timed:
        """The parameter `file` names a file that is the body. The answer is parsed outside the time."""
        if method == "GET" and target == "/api/v1/stream":
            return await timed(self._read_stream())
        body = pathlib.Path(params["file"]).read_text() if "file" in params else json.dumps(params) if params else None
        with contextlib.closing(http.client.HTTPConnection("localhost")) as connection:
            connection.sock = socket.socket(socket.AF_UNIX)
            connection.sock.settimeout(WAIT_SECONDS)
            connection.sock.connect(str(self.fixture.nodes.socket))
            began = time.perf_counter()
            connection.request(method, target, body, {
                "Content-Type": "application/yaml" if "file" in params else "application/json", "X-Caf-Node": "1"})
            response = connection.getresponse()
            answer = response.read()
            seconds = time.perf_counter() - began
        if response.status not in (200, 202):
            raise NotMeasured(f"{response.status} {answer.decode()}")
        return seconds, parsed(answer)

    async def _read_stream(self) -> None:
        connect = getattr(websockets, "unix_connect")  # its module differs between versions
        async with connect(str(self.fixture.nodes.socket), "ws://localhost/api/v1/stream"):
            pass

    def _run_command(self, words: list[str]) -> Timed:
        began = time.perf_counter()
        done = subprocess.run([self.fixture.programs / "cafctl", *words], stdin=subprocess.DEVNULL, capture_output=True,
                              cwd=self.fixture.folder, env=self._environment, timeout=WAIT_SECONDS)
        seconds = time.perf_counter() - began
        if done.returncode != 0:
            raise NotMeasured(f"exit code {done.returncode}: {(done.stderr or done.stdout).decode()}")
        return seconds, parsed(done.stdout)

    async def _call_gateway(self, method: str, params: Params) -> Timed:
        """A login opens the socket that the following steps use."""
        if method == "login":
            self._gateway = await BareSession.open(self.fixture.nodes.gateway)
            return await timed(self._gateway.log_in(secret=self.fixture.secrets[params["key"]], **params))
        if method == "close":
            return await timed(self._gateway.close())
        return await timed(self._gateway.call(method, **params))

    async def _call_python(self, name: str, params: Params) -> Timed:
        if name == "__aenter__":  # a second client comes and goes, so that the first client stays logged in
            self._second = self.fixture.client_of("python")
            return await timed(self._second.__aenter__())
        if name == "__aexit__":
            return await timed(self._second.__aexit__(None, None))
        if name == "events":
            return await timed(asyncio.wait_for(anext(self._python.events()), WAIT_SECONDS))
        return await timed(getattr(self._python, name)(**params))

    def _call_cpp(self, name: str, params: Params) -> Timed:
        assert self._cpp.stdin and self._cpp.stdout
        self._cpp.stdin.write(json.dumps({"call": name} | params) + "\n")
        answer = self._cpp.stdout.readline()
        if not answer[:1].isdigit():
            raise NotMeasured(answer or "caf-bench client-calls has ended")
        return float(answer) / 1e6, None
