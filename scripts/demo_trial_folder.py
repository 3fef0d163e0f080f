"""The folder in which the nodes of a user's local trial find each other.

A node counts as running while it holds the lock on its file. So nothing that kill -9 leaves behind is ever stale.
"""
import contextlib
import fcntl
import itertools
import json
import os
import pathlib
import random
import shutil
import stat
import time
from collections.abc import Iterator
from typing import NamedTuple

import demo_config
import demo_parts
import demo_paths
import regions

NODES_MAX = 15
STATE_MIB = 48  # a node's journals reserve most of it at the start
LOCK_SECONDS = 25
NAME_LENGTH_MAX = 32
SOCKET_PATH_BYTES_MAX = 107
# Apart from the ports of ordinary nodes, and below those that the kernel gives to outgoing connections.
PORTS = range(20_000, 32_000)
PORT_TRIES = 200


class TrialError(Exception):
    def __init__(self, text: str, code: int = os.EX_TEMPFAIL) -> None:
        super().__init__(text)
        self.code = code


class Member(NamedTuple):
    name: str
    region: str
    link_port: int
    control_port: int
    gateway_port: int
    socket: str
    pid: int

    @property
    def ports(self) -> tuple[int, ...]:
        return self.link_port, self.control_port, self.gateway_port


def try_lock(descriptor: int, kind: int = fcntl.LOCK_EX) -> bool:
    try:
        fcntl.flock(descriptor, kind | fcntl.LOCK_NB)
    except BlockingIOError:
        return False
    return True


@contextlib.contextmanager
def locked(path: pathlib.Path) -> Iterator[None]:
    descriptor = os.open(path, os.O_RDONLY)
    try:
        deadline = time.monotonic() + LOCK_SECONDS
        while not try_lock(descriptor):
            if time.monotonic() > deadline:
                raise TrialError(f"another process of the trial has held {path} for {LOCK_SECONDS} s; is it suspended?")
            time.sleep(0.02)
        yield
    finally:
        os.close(descriptor)


def replace_text(path: pathlib.Path, text: str) -> None:
    """No reader sees half of it."""
    draft = path.with_suffix(".new")
    draft.write_text(text, encoding="utf-8")
    draft.replace(path)


def can_hold_trial(folder: pathlib.Path) -> bool:
    """Its size counts, and not its free space, so that every terminal makes the same choice."""
    about = folder.stat()
    longest_socket = folder / "caf-node" / f"trial.{'x' * NAME_LENGTH_MAX}.sock"
    return (about.st_uid == os.geteuid() and not about.st_mode & 0o022
            and len(os.fsencode(longest_socket)) <= SOCKET_PATH_BYTES_MAX
            and shutil.disk_usage(folder).total >= 4 * STATE_MIB << 20)


def socket_folder() -> pathlib.Path:
    """One in which cafctl looks. A terminal that lacks the variable gets the folder of the user's other terminals."""
    user = os.geteuid()
    for each in (os.environ.get("XDG_RUNTIME_DIR", ""), f"/run/user/{user}"):
        if os.path.isabs(each) and os.path.isdir(each) and can_hold_trial(pathlib.Path(each).resolve()):
            return pathlib.Path(each).resolve() / "caf-node"
    return pathlib.Path(f"/tmp/caf-node-{user}")


def make_own_folder(path: pathlib.Path, forbidden_bits: int) -> None:
    with contextlib.suppress(FileExistsError):
        path.mkdir(mode=0o700)
    about = path.lstat()
    if not stat.S_ISDIR(about.st_mode) or about.st_uid != os.geteuid() or about.st_mode & forbidden_bits:
        raise TrialError(f"{path} is not a private folder of this user; remove it, or set XDG_RUNTIME_DIR to a folder "
                         "of yours", os.EX_CONFIG)


def take_port(reserved: set[int], earlier: int = 0) -> int:
    """Drawn at random, since another user's trial may be choosing at the same instant."""
    if earlier and demo_parts.is_free(earlier):
        return earlier
    for port in random.sample(PORTS, PORT_TRIES):
        if port not in reserved and demo_parts.is_free(port):
            reserved.add(port)
            return port
    raise TrialError(f"no port from {PORTS.start} to {PORTS.stop - 1} is free at 127.0.0.1; is loopback up?")


class TrialFolder:
    def __init__(self, binaries: pathlib.Path) -> None:
        self.binaries = binaries
        self.path = socket_folder() / "trial"
        self.run = self.path / "run"  # all that ends with the last node
        self.node_file, self.cluster_file = self.run / "node.yaml", self.run / "cluster.yaml"
        self.simulator_lock = self.path / "simulator.lock"
        self.simulator_token, self.simulator_status = self.run / "simulator.token", self.run / "simulator.status"

    def members(self) -> list[Member]:
        """The stopped nodes too."""
        try:
            return [Member(**each) for each in json.loads((self.run / "members.json").read_text(encoding="utf-8"))]
        except (FileNotFoundError, ValueError, TypeError):
            return []

    def is_running(self, name: str) -> bool:
        try:
            with open(self.run / f"{name}.lock", "rb") as file:
                return not try_lock(file.fileno(), fcntl.LOCK_SH)
        except FileNotFoundError:
            return False

    def running(self) -> list[Member]:
        return [each for each in self.members() if self.is_running(each.name)]

    def simulator_ports(self) -> list[int]:
        """Of the exchange, and of its control API."""
        return json.loads((self.run / "simulator.json").read_text(encoding="utf-8"))

    def exchange(self) -> demo_config.Exchange:
        return demo_config.BY_VENUE[(self.run / "venue").read_text(encoding="utf-8")]

    def join(self, region: str, venue: str) -> tuple[Member, list[Member], int]:
        """Makes this process a member. Also gives the nodes that run already, and the lock that it must keep open."""
        make_own_folder(self.path.parent, 0o022)
        make_own_folder(self.path, 0o077)
        with locked(self.path):
            if not (others := self.running()):
                self._begin(demo_config.BY_VENUE[venue or "deribit"])
            elif venue and venue != self.exchange().venue:
                raise TrialError(f"it runs against {self.exchange().title}; leave --venue out, or stop all its nodes "
                                 "first", os.EX_CONFIG)
            member = self._choose_member(region)
            regions.cluster_plan(self.binaries, self.run, []).make_certificates([member])
            (self.run / member.name).mkdir(mode=0o700, exist_ok=True)
            members = [*(each for each in self.members() if each.name != member.name), member]
            replace_text(self.run / "members.json", json.dumps([each._asdict() for each in members]))
            demo_paths.exchange_file(member.socket).write_text(
                f"127.0.0.1:{self.simulator_ports()[1]}\n{self.simulator_token}\n"
                + (self.run / "venue").read_text(encoding="utf-8"), encoding="utf-8")
            lock = os.open(self.run / f"{member.name}.lock", os.O_RDONLY | os.O_CREAT, 0o600)
            fcntl.flock(lock, fcntl.LOCK_EX)
            return member, others, lock

    def tidy(self) -> None:
        with locked(self.path):
            self._remove_leftovers()

    def _remove_leftovers(self) -> None:
        for each in self.members():
            if not self.is_running(each.name) and not demo_paths.is_listening(pathlib.Path(each.socket)):
                demo_paths.exchange_file(each.socket).unlink(missing_ok=True)
        if not self.running():
            shutil.rmtree(self.run, ignore_errors=True)

    def _begin(self, exchange: demo_config.Exchange) -> None:
        """The simulator starts empty, so the nodes do too."""
        self.simulator_lock.touch()
        with locked(self.simulator_lock):  # the last trial's simulator may still be stopping
            self._remove_leftovers()
        self.run.mkdir(mode=0o700)
        (self.path / "log").mkdir(exist_ok=True)
        reserved: set[int] = set()
        ports = [take_port(reserved), take_port(reserved)]
        replace_text(self.run / "simulator.json", json.dumps(ports))
        replace_text(self.run / "venue", exchange.venue)
        demo_paths.write_token(self.simulator_token)
        # With a configured token, a page's login outlives the node that serves it.
        demo_paths.write_token(self.run / "control.token")
        token = json.dumps(str(self.run / "control.token"), ensure_ascii=False)
        access = f"control:\n  tokens: {{operate: {token}, trade: {token}}}\n"
        for file, kind, more in ((self.node_file, "Node", access), (self.cluster_file, "Cluster", "")):
            replace_text(file, demo_config.trial_document(kind, exchange, ports[0]) + more)

    def _choose_member(self, region: str) -> Member:
        """A stopped node of the region comes back, with its name, its state and the ports that are still free."""
        members = {each.name: each for each in self.members()}
        names = (f"{region[:NAME_LENGTH_MAX - len(f'-{number}')]}-{number}" for number in itertools.count(1))
        name = next(each for each in names
                    if each not in members or (members[each].region == region and not self.is_running(each)))
        earlier = members.get(name)
        if not earlier and len(members) >= NODES_MAX:
            raise TrialError(f"it has {NODES_MAX} nodes, which is the most; stop them all to begin a new trial")
        if not earlier and shutil.disk_usage(self.run).free < STATE_MIB << 20:
            raise TrialError(f"a node needs {STATE_MIB} MiB in {self.path}; make room, or set XDG_RUNTIME_DIR to "
                             "another folder in all terminals")
        reserved = {*self.simulator_ports(), *(port for each in members.values() for port in each.ports)}
        link, control, gateway = (take_port(reserved, each) for each in (earlier.ports if earlier else (0, 0, 0)))
        socket = self.path.parent / f"trial.{name}.sock"  # NAME.sock is for a real node, even if that starts later
        return Member(name, region, link, control, gateway, str(socket), os.getpid())
