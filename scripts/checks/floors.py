#!/usr/bin/env python3
"""Includes only go down the floors, and third-party libraries stay behind their walls.

A folder may include itself and the folders that its line names. A third-party library may be reached, directly or
through our own headers, only from the folders that its wall names.
"""
import functools
import re
import sys

import tree

BASE = "runtime/base"
JSON = "runtime/exact_json"
TERMINAL = "runtime/terminal"
OBSERVE = "runtime/observe"
CONF = "conf"
CONFIG_STORE = "control/config"
VENUES = "actors/venues"
ORDERS = "actors/orders"
RISK = "actors/risk"
STORE = "runtime/store"
PROCESS = "runtime/process"
VIRTUAL = "runtime/virtual"
SUPERVISORS = "supervisors"
FAULTS = "runtime/faults"
IDENTITY = "runtime/identity"
CONSENSUS = "runtime/consensus"
CLUSTER = "runtime/cluster"
NET = "runtime/net"
HOST = "runtime/host"
EGRESS = "actors/egress"
SESSION = "actors/session"
POOL = "actors/pool"
POOL_STATE = "actors/pool/state"
MIGRATE = "migrate"
OLD_HISTORY = "migrate/history"
OLD_PROXIES = "migrate/proxies"
TRADING = "trading"
HISTORY = "history"
CONTROL = "control"
WEB = "web"
GATEWAY = "gateway"
ASSEMBLY = "apps/assembly"
LINE = "sim/line"
ENGINE = "sim/engine"
SIM_HOST = "sim/host"
DIALECTS = "sim/dialects"
DERIBIT = "sim/dialects/deribit"
BYBIT = "sim/dialects/bybit"
COMMON_DIALECT = "sim/dialects/common"
REST_DIALECTS = {BYBIT, "sim/dialects/okx", "sim/dialects/binance"}
SIMULATED = {LINE, ENGINE, SIM_HOST, DIALECTS, DERIBIT, COMMON_DIALECT, *REST_DIALECTS}
WIRE = "sim/wire"
VIRTUAL_SIM = "sim/virtual"
WAYS = "chaos/ways"
SHIM = "chaos/shim"
EXAMPLES = "docs/examples"
CLIENT = "clients/cpp"

# folder -> the folders that it may include, beside itself
EDGES = {
    BASE: set(),
    CLIENT: {BASE},
    JSON: {BASE},
    TERMINAL: {BASE},
    OBSERVE: {BASE},
    CONF: {BASE},
    CONFIG_STORE: {BASE, MIGRATE},
    STORE: {BASE},
    VENUES: {BASE, JSON},
    ORDERS: {BASE, STORE, VENUES},
    RISK: {BASE, VENUES, ORDERS},
    PROCESS: {BASE},
    VIRTUAL: {BASE, PROCESS},
    SUPERVISORS: {BASE, PROCESS},
    FAULTS: {BASE, PROCESS},
    IDENTITY: {BASE},
    CONSENSUS: {BASE, STORE},
    CLUSTER: {BASE, JSON, STORE, CONSENSUS, OBSERVE, PROCESS, SUPERVISORS, IDENTITY, NET, HOST},
    NET: {BASE, OBSERVE},
    HOST: {BASE, OBSERVE, CONF, PROCESS, SUPERVISORS, NET},
    OLD_PROXIES: set(),
    EGRESS: {BASE, OBSERVE, CONF, VENUES, PROCESS, SUPERVISORS, NET, CONSENSUS, OLD_PROXIES},
    SESSION: {BASE, OBSERVE, CONF, VENUES, ORDERS, RISK, STORE, PROCESS, SUPERVISORS, NET, HOST, EGRESS},
    POOL_STATE: {BASE, OBSERVE, CONF, VENUES, ORDERS, RISK, STORE, CONSENSUS, EGRESS, SESSION},
    MIGRATE: {BASE, CONF, ORDERS, RISK, STORE, CONSENSUS, POOL_STATE},
    POOL: {BASE, OBSERVE, CONF, VENUES, ORDERS, RISK, STORE, PROCESS, SUPERVISORS, CONSENSUS, CLUSTER, SESSION,
           EGRESS, POOL_STATE, MIGRATE},
    TRADING: {BASE, OBSERVE, CONF, VENUES, ORDERS, RISK, PROCESS, SUPERVISORS, CONSENSUS, CLUSTER, SESSION, POOL,
              EGRESS, MIGRATE},
    HISTORY: {BASE, CONFIG_STORE, ORDERS, RISK},
    OLD_HISTORY: {BASE, HISTORY},
    CONTROL: {BASE, JSON, OBSERVE, CONF, VENUES, ORDERS, PROCESS, SUPERVISORS, FAULTS, NET, HOST, SESSION, CONFIG_STORE,
              CONSENSUS, CLUSTER, POOL, RISK, EGRESS, TRADING, HISTORY, MIGRATE},
    GATEWAY: {BASE, JSON, OBSERVE, CONF, VENUES, ORDERS, RISK, NET, SESSION, POOL, CLUSTER, CONTROL, EGRESS, TRADING,
              PROCESS, SUPERVISORS, HISTORY},
    WEB: {CONTROL},
    # No host: sockets, threads, disks and clocks are given to it, so that it runs in virtual time as well.
    ASSEMBLY: {BASE, OBSERVE, CONF, ORDERS, PROCESS, SUPERVISORS, CLUSTER, EGRESS, SESSION, POOL, TRADING, CONTROL,
               GATEWAY},
    "apps": {BASE, JSON, TERMINAL, OBSERVE, CONF, VENUES, ORDERS, STORE, PROCESS, VIRTUAL, SUPERVISORS, FAULTS,
             IDENTITY, NET, CONSENSUS, CLUSTER, HOST, SESSION, POOL, CONFIG_STORE, CONTROL, WEB, RISK, GATEWAY,
             EGRESS, ASSEMBLY, TRADING, HISTORY, MIGRATE, OLD_HISTORY, CLIENT},
    # What a user of the installed library has.
    EXAMPLES: {BASE, PROCESS, VIRTUAL, SUPERVISORS},
    # The simulator writes its own encoders: it would prove nothing if it shared the node's. What an exchange does and
    # what carries bytes meet at a line, and neither knows the other. Engine and host know no dialect.
    LINE: {BASE},
    ENGINE: {BASE},
    SIM_HOST: {BASE, LINE, ENGINE},
    DERIBIT: {BASE, LINE, ENGINE, SIM_HOST},
    COMMON_DIALECT: {BASE, LINE, ENGINE, SIM_HOST},
    **{dialect: {BASE, LINE, ENGINE, SIM_HOST, COMMON_DIALECT} for dialect in REST_DIALECTS},
    DIALECTS: {BASE, *SIMULATED} - {DIALECTS},
    WIRE: {BASE, LINE},
    VIRTUAL_SIM: {BASE, LINE, ENGINE, SIM_HOST, DIALECTS},
    "sim": {BASE, LINE, ENGINE, SIM_HOST, DIALECTS, WIRE},
    # A node and an exchange in one virtual time: what is real in each, and nothing of the programs around them.
    "chaos": {BASE, JSON, TERMINAL, OBSERVE, CONF, CONFIG_STORE, VENUES, ORDERS, STORE, PROCESS, VIRTUAL, SUPERVISORS,
              FAULTS, NET, IDENTITY, CONSENSUS, CLUSTER, SESSION, CONTROL, *SIMULATED, VIRTUAL_SIM, SHIM, WAYS,
              POOL, RISK, EGRESS, GATEWAY, ASSEMBLY, TRADING, "apps", CLIENT},
    # What a network does to what it carries, and the same for real sockets.
    WAYS: {BASE},
    SHIM: {BASE, CLUSTER, WAYS},
    "bench": {BASE, OBSERVE, CONF, CONFIG_STORE, VENUES, ORDERS, STORE, PROCESS, SUPERVISORS, NET, CLUSTER, HOST,
              IDENTITY, CONSENSUS, SESSION, POOL, CONTROL, "apps", "sim", "chaos", WAYS, RISK, GATEWAY, EGRESS,
              WIRE, CLIENT, SHIM},
}
for allowed in EDGES.values():
    if POOL in allowed:
        allowed.add(POOL_STATE)
# In the build folder, and for sources only: a header has to compile without a build.
GENERATED = ("control/generated/", "runtime/observe/generated/")
ANYTHING = "tests"
ALONE = {EXAMPLES}  # projects of their own: they include their own headers as they lie beside each other

# library -> (what its includes look like, the folders from which it may be reached)
WALLS = {
    "Beast": (r"boost/beast", {NET, WIRE, "bench", CLIENT}),
    "Asio": (r"boost/asio", {NET, CLUSTER, HOST, CONTROL, SESSION, "apps", WIRE, "sim", SHIM, "bench", CLIENT}),
    "Boost.JSON": (r"boost/json", {JSON, "apps", *(SIMULATED - {LINE, ENGINE}), VIRTUAL_SIM, "sim",
                                   "chaos", "bench", CLUSTER, CLIENT}),
    "CAF": (r"caf/", {PROCESS, VIRTUAL, SUPERVISORS, FAULTS, CLUSTER, HOST, SESSION, CONTROL, EXAMPLES, "apps", "chaos",
                      POOL, "bench", GATEWAY, EGRESS, ASSEMBLY, TRADING}),
    "yaml-cpp": (r"yaml-cpp/", {CONF}),
    "spdlog": (r"spdlog/", {OBSERVE}),
    "prometheus-cpp": (r"prometheus/", {OBSERVE}),
    "c-ares": (r"ares\.h", {NET}),
    "OpenSSL": (r"openssl/", {VENUES, IDENTITY, CLUSTER, NET, CONFIG_STORE, SIM_HOST, DERIBIT, *REST_DIALECTS, WIRE,
                              "bench", "apps", CLIENT}),
    "SQLite": (r"sqlite3\.h", {CONFIG_STORE, "chaos"}), # there it gets a disk in memory
    "CLI11": (r"CLI/", {"apps", "sim", "chaos", "bench"}),
    "doctest": (r"doctest/", set()),
    # Whole lives of an exchange run in one thread, in virtual time.
    "threads and sockets": (r"(thread|mutex|condition_variable|future|sys/socket\.h)$",
                            set(EDGES) - {*SIMULATED, VIRTUAL_SIM}),
}

# program -> the libraries that it must not reach although its folder may
PROGRAM_WALLS = {re.compile(r"apps/ctl/"): {"CAF"}}  # cafctl starts at once: no actor runtime in it

INCLUDE = re.compile(r'^\s*#\s*include\s*([<"])([^>"]+)[>"]', re.M)


def folder_of(path):
    """The line of the table that a path stands under, or None."""
    text = str(path)
    for folder in sorted([*EDGES, ANYTHING], key=len, reverse=True):
        if text.startswith(folder + "/"):
            return folder
    return None


class includes:
    """The include graph of a tree."""

    def __init__(self, root):
        self.root = root
        self.reach = functools.lru_cache(None)(self._reach)

    @functools.lru_cache(None)
    def of(self, path):
        """(line, quoted, name) of every include in `path`."""
        text = tree.read(self.root, path)
        return [(text.count("\n", 0, hit.start(2)) + 1, hit[1] == '"', hit[2]) for hit in INCLUDE.finditer(text)]

    @functools.lru_cache(None)
    def has(self, name):
        return (self.root / name).is_file()

    def _reach(self, path, pattern):
        """How `path` comes to include something like `pattern`: the chain of files, or None."""
        seen, waiting = {path}, [(path, (path,))]
        while waiting:
            here, chain = waiting.pop(0)
            for _, quoted, name in self.of(here):
                if not quoted and re.match(pattern, name):
                    return chain + (name,)
                if quoted and name not in seen and self.has(name):
                    seen.add(name)
                    waiting.append((name, chain + (name,)))
        return None


def edge_faults(graph, path, folder):
    for line, quoted, name in graph.of(path):
        if not quoted:
            continue
        target = folder_of(name)
        if folder in ALONE and (graph.root / folder / name).is_file():
            continue
        if not (graph.root / name).is_file() and not (name.startswith(GENERATED) and path.endswith(".cpp")):
            yield f"{path}:{line}: \"{name}\" is not a path from the project root"
        elif target == ANYTHING:
            yield f"{path}:{line}: includes \"{name}\": nothing but tests may use tests"
        elif target != folder and target not in EDGES[folder]:
            yield f"{path}:{line}: {folder} may not include {target} (\"{name}\")"


def wall_faults(graph, path, folder):
    for library, (pattern, allowed) in WALLS.items():
        forbidden = any(program.match(path) and library in walls for program, walls in PROGRAM_WALLS.items())
        if folder in allowed and not forbidden:
            continue
        chain = graph.reach(path, pattern)
        if chain:
            yield f"{path}:1: reaches {library}, which is walled off here: {' -> '.join(chain)}"


def faults_in(root):
    graph = includes(root)
    found = []
    for path in tree.cpp_files(root):
        folder = folder_of(path)
        if folder == ANYTHING:
            continue
        if folder is None:
            found.append(f"{path}:1: stands in no folder that the table of floors knows")
            continue
        found += edge_faults(graph, str(path), folder)
        found += wall_faults(graph, str(path), folder)
    return found


if __name__ == "__main__":
    sys.exit(tree.report(faults_in(tree.root_from(sys.argv[1:])), "floors"))
