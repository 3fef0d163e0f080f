#!/usr/bin/env python3
"""Starts the exchange simulators and caf-node on loopback, shows how they do, and stops them together.

Called by `caf-node demo`, and by `caf-node --region` for one node of a local trial. Python's standard library only.
"""
import fcntl
import re
import shlex
import signal
import socket
import subprocess
import sys
import time
import urllib.error
import urllib.request

import demo_bad_day
import demo_cluster
import demo_config
import demo_options
import demo_paths
import demo_trial
import demo_trial_maker
import local_etcd
from demo_parts import Part, ask_node, complain, is_free, say

DIRECT = urllib.request.build_opener(urllib.request.ProxyHandler({}))
WATCHED = {signal.SIGCHLD, signal.SIGINT, signal.SIGTERM, signal.SIGHUP}
START_SECONDS = 20
CONNECT_SECONDS = 15
REVIVE_SECONDS = 10
UNREACHABLE = 3  # cafctl's exit code
TEMPORARY_FAILURE = 75  # of a node whose disk is full, for one; a service manager starts it again
HELPERS = len(demo_config.EXCHANGES) + 1  # the parts that start first and stop last: the simulators and the shim


def choose_port(usual, what, address="127.0.0.1"):
    if is_free(usual, address):
        return usual
    with socket.socket() as probe:
        probe.bind((address, 0))
        port = probe.getsockname()[1]
    complain(f"port {usual} ({what}) is taken; using {port}")
    return port


class broken_start(Exception):
    pass


class stopped(Exception):
    """Somebody asked us to stop."""


def get_status(url):
    try:
        with DIRECT.open(url, timeout=2) as answer:
            return answer.status
    except urllib.error.HTTPError as refused:
        return refused.code
    except OSError:
        return 0


def is_well(control_socket):
    """Whether the node says that all its connections are live."""
    return (ask_node(control_socket, "GET", "status") or {}).get("state") == "ok"


class launch:
    def __init__(self, arguments):
        self.arguments = arguments
        self.bin = arguments.bin.resolve()
        self.parts = []
        self.sockets = []
        self.helpers = HELPERS
        self.node_environment = dict(demo_config.ENVIRONMENT)
        is_installed = arguments.libexec and not (self.bin / "demo-shim").exists()
        self.shim = (arguments.libexec if is_installed else self.bin) / "demo-shim"

    def choose_ports(self):
        self.simulators = {each: (choose_port(9443 + 2 * number, f"the {each.title} simulator"),
                                  choose_port(9444 + 2 * number, f"the {each.title} simulator's control API"))
                           for number, each in enumerate(demo_config.EXCHANGES)}
        self.control = choose_port(7601, "caf-node's control API")
        # The last node serves the page, so that it goes on when the first, the master, is killed.
        self.page = choose_port(7602, "the page") if self.arguments.nodes > 1 else self.control
        ports = tuple(choose_port(usual, "the nodes' links", "127.0.0.2") for usual in (7700, 7701))
        gateways = [choose_port(7610 + number, "a node's gateway") for number in range(self.arguments.nodes)]
        self.cluster = demo_cluster.DemoCluster(self.bin, self.folder, gateways, ports)

    def check_programs(self, *programs):
        for path in (self.bin / "caf-node", self.bin / "exchange-sim", *programs):
            if not path.is_file():
                raise broken_start(f"there is no {path}; build or install it first")

    def claim_folder(self):
        self.folder = demo_paths.prepare_folder(self.arguments.dir)
        self.lock = open(self.folder / demo_paths.LOCK, "w")
        try:
            fcntl.flock(self.lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except OSError:
            raise broken_start(f"another demo uses {demo_paths.shown(self.folder)}/; stop it first") from None

    def fresh_log(self, name):
        return demo_paths.fresh_log(self.folder, name)

    def start(self, *arguments, **options):
        self.parts.append(Part(*arguments, **options))
        return self.parts[-1]

    def start_simulator(self, exchange, port, control):
        ending = "" if exchange is demo_config.EXCHANGES[0] else f"-{exchange.venue}"
        name, audit = f"exchange-sim{ending}", self.folder / "sim" / f"audit{ending}.jsonl"
        if audit.exists():
            audit.replace(audit.with_suffix(".jsonl.1"))
        sim = self.start(name, [*exchange.command(self.bin, port, control), "--audit", audit, "--state-dir",
                                self.folder / "sim", "--seed", str(self.arguments.seed)], log=self.fresh_log(name))
        self.wait_for(sim, f"http://127.0.0.1:{control}/status")

    def start_etcd(self):
        """One member. Its ports are not etcd's usual ones, which may be those of a real one."""
        if not (program := local_etcd.find_program()):
            raise broken_start("--etcd needs the program etcd on the PATH; on Debian: apt install etcd-server")
        ports = [choose_port(port, "etcd") for port in (7679, 7680)]
        etcd = local_etcd.LocalEtcd(program, self.folder / "state", ports)
        self.helpers += 1
        self.wait_for(self.start("etcd", etcd.command(0), log=self.fresh_log("etcd")), f"{etcd.urls[0]}/health")
        self.node_environment.update(etcd.node_environment())

    def start_shim(self):
        """Gives, for each node, the ports that lead to the exchanges from as far away as the node's region is."""
        words = self.cluster.shim_arguments([port for port, _ in self.simulators.values()])
        shim = self.start("demo-shim", [self.shim, *words], log=self.fresh_log("demo-shim"))
        return list(zip(*(map(int, self.find_in_log(shim, rf"{each.site} ports ([\d ]+)\n", "its ports").split())
                          for each in self.simulators)))

    def start_nodes(self, exchange_ports):
        self.nodes = ["caf-node", *self.cluster.names[1:]]
        for number, name in enumerate(self.nodes):
            control = self.control if number == 0 else self.page if name == self.nodes[-1] else 0
            node = self.start(name, self.cluster.node_command(number, exchange_ports[number], control),
                              log=self.fresh_log(name), environment=self.node_environment)
            if control:
                self.wait_for(node, f"http://127.0.0.1:{control}/livez")
            if number == 0:
                self.socket = self.find_in_log(node, r'"socket":"([^"]+)"', "where its control socket is")
        self.sockets = [self.socket, *map(self.cluster.socket_of, range(1, len(self.nodes)))]
        self.cluster.publish_names(self.socket)
        for each in self.sockets:
            demo_paths.exchange_file(each).write_text(f"127.0.0.1:{self.simulators[demo_config.EXCHANGES[0]][1]}\n")

    def publish_config(self, exchange_ports):
        file = self.cluster.write_cluster_file(exchange_ports)
        deadline = time.monotonic() + START_SECONDS
        while why_not := demo_config.publish(self.bin, self.socket, file):
            if time.monotonic() > deadline:
                return complain(f"the nodes run their own files, since the cluster's was refused: {why_not}")
            self.next_signal(0.5)

    def find_in_log(self, child, pattern, what):
        deadline = time.monotonic() + START_SECONDS
        while not (told := re.findall(pattern, child.log.read_text(errors="replace"))):
            if child.ended():
                child.tell_end()
            if child.ended() or time.monotonic() > deadline:
                raise broken_start(f"{child.name} did not say {what}; see {child.log}")
            self.next_signal(0.05)
        return told[-1]

    def make_link(self):
        done = subprocess.run([self.bin / "cafctl", "--addr", self.sockets[-1], "ui", "--print", "--valid-for", "24h"],
                              capture_output=True, text=True)
        if done.returncode != 0:
            raise broken_start(f"there is no link to the page: {done.stderr.strip()}")
        self.link = done.stdout.strip()

    def wait_for(self, child, url):
        """Waits until `url` answers that all is well."""
        deadline = time.monotonic() + START_SECONDS
        while get_status(url) != 200:
            if child.ended():
                child.tell_end()
                raise broken_start(f"{child.name} did not start")
            if time.monotonic() > deadline:
                raise broken_start(f"{child.name} was not ready within {START_SECONDS} s; see {child.log}")
            self.next_signal(0.05)

    def next_signal(self, seconds):
        """Waits for a signal; raises `stopped` for one that asks us to stop."""
        caught = signal.sigtimedwait(WATCHED, seconds)
        # If the time ran out while we were suspended (Ctrl-Z), Python 3.11 returns garbage in place of None.
        if caught is not None and caught.si_signo in WATCHED - {signal.SIGCHLD}:
            raise stopped

    def announce(self):
        cafctl = demo_paths.typed(self.bin / "cafctl")
        page_node = f"--addr {shlex.quote(str(self.sockets[-1]))} " if self.arguments.nodes > 1 else ""
        is_found = self.control == 7601 and not demo_paths.other_sockets(self.sockets)
        address = "" if is_found else f"CAF_ADDR={self.socket} "
        say(f"\nOpen the map:  {self.link}\n")
        say(f"log in again   {cafctl} {page_node}ui   (a link logs in once)")
        say(f"inspect it     {address}{cafctl} status | sup tree | conn ls | event tail; see the tutorial")
        if self.arguments.nodes > 1:
            say(f"ask any node   export CAF_ADDR={shlex.quote(','.join(map(str, self.sockets)))}")
        say(f"ports          control API {self.control}, gateway {self.cluster.gateway_ports[0]}")
        say("simulators     " + ", ".join(f"{each.title} {port} and {control}"
                                          for each, (port, control) in self.simulators.items()))
        if self.arguments.etcd:
            say(f"etcd           {self.node_environment['CAF_NODE_CLUSTER_ETCD_ENDPOINTS']}")
        say(f"log files      {demo_paths.shown(self.folder / 'log')}")
        if self.arguments.nodes > 1:
            say("\nThe status below counts the connections and orders of one node. The map counts those of all nodes.")
        say()

    def wait_for_connections(self):
        """Gives the connections a moment, so that the first thing to see is not their start."""
        deadline = time.monotonic() + CONNECT_SECONDS
        while not is_well(self.socket) and time.monotonic() < deadline:
            self.next_signal(0.05)

    def start_orders(self):
        connections = [f"quotes-{number}" for number in range(1, 5)] if self.cluster.has_pool else ["alpha", "bravo"]
        self.start("order flow", [sys.executable, "-B", demo_paths.SCRIPTS / "demo_orders.py", *self.sockets,
                                  "--connections", *connections], log=self.fresh_log("order-flow"))

    def start_market_maker(self, name, maker):
        """Each node has a runner of it, as each host would. Gives their names."""
        deadline = time.monotonic() + START_SECONDS
        while (done := self.cluster.create_maker_key(maker, self.socket)).returncode != 0:
            if time.monotonic() > deadline:
                complain(f"the {name} has no key: {done.stderr.strip()}")
                return []
            self.next_signal(0.25)
        secret = self.cluster.secret_of(maker)
        command = demo_cluster.maker_command(maker.instrument, str(maker.amount), *demo_cluster.MAKER_OPTIONS)
        return [self.start(f"{name} at {node}",
                           demo_cluster.runner_command(self.bin, maker.key, secret, port, command),
                           log=self.fresh_log(f"{maker.key}-{node}"), environment=demo_cluster.CLIENT_ENVIRONMENT).name
                for node, port in zip(self.cluster.names, self.cluster.gateway_ports)]

    def start_view(self, socket):
        every = "1s" if sys.stdout.isatty() else "10s"
        self.view = self.start("status view", [self.bin / "cafctl", "status", "--watch", every, "--addr", socket])

    def look_through(self, socket):
        self.view.stop()
        self.parts.remove(self.view)
        if sys.stdout.isatty():  # its last picture would pass for the present
            print("\x1b[H\x1b[2J", end="")
            self.announce()
        self.start_view(socket)

    def revive(self, node):
        """Somebody tries what the loss of a node does: time to see it, through another node where it was the first."""
        is_viewed = node.name == "caf-node" and self.arguments.nodes > 1
        if node.back_at is None:
            node.back_at = time.monotonic() + REVIVE_SECONDS
            if is_viewed:
                self.look_through(self.sockets[1])
        elif time.monotonic() >= node.back_at:
            again = self.parts[self.parts.index(node)] = node.again()
            if is_viewed:
                self.wait_for(again, f"http://127.0.0.1:{self.control}/livez")
                self.look_through(self.socket)

    def run(self):
        if runs := demo_options.chaos_runs(self.arguments):
            self.check_programs(self.bin / "caf-chaos")
            return demo_options.play(self.bin / "caf-chaos", runs)
        signal.pthread_sigmask(signal.SIG_BLOCK, WATCHED)
        self.check_programs(self.bin / "cafctl", self.shim)
        self.claim_folder()
        self.choose_ports()
        for exchange, ports in self.simulators.items():
            self.start_simulator(exchange, *ports)
        self.cluster.prepare()
        if self.arguments.etcd:
            self.start_etcd()
        exchange_ports = self.start_shim()
        self.start_nodes(exchange_ports)
        if self.cluster.has_pool:  # before anybody is invited to push
            self.publish_config(exchange_ports)
        if self.arguments.bad_day:
            self.wait_for_connections()
            control_ports = {exchange: ports[1] for exchange, ports in self.simulators.items()}
            drill = demo_bad_day.BadDay(self.sockets, control_ports, self.next_signal)
            return drill.run(self.parts[self.helpers].process.kill)
        self.make_link()
        self.announce()
        self.wait_for_connections()
        if sys.stdout.isatty():
            say("Ctrl-C stops everything.\n")
        self.start_view(self.socket)
        self.start_orders()
        makers = [runner for each in demo_cluster.MAKERS.items() for runner in self.start_market_maker(*each)]
        while True:
            self.next_signal(0.25)
            for each in list(self.parts):
                is_passing = each.process.poll() == TEMPORARY_FAILURE and each.name in self.nodes
                if is_passing or (each.process.poll() == -signal.SIGKILL and each.name in (*self.nodes, *makers)):
                    self.revive(each)
                elif each.name in makers and each.ended():
                    each.tell_end()
                    self.parts.remove(each)
                elif each is self.view and each.process.poll() == UNREACHABLE:
                    pass  # its node was killed too; it returns with the first node
                elif each.ended() and each in self.parts:
                    each.tell_end()
                    return 1

    def stop(self):
        clean = True
        for each in self.sockets:
            demo_paths.exchange_file(each).unlink(missing_ok=True)
        for each in self.parts[self.helpers:]:  # together, so that no node leaves its orders to another
            each.ask_to_stop()
        for each in reversed(self.parts):  # the nodes before the shim and the exchanges
            clean = each.stop() and clean
        return clean


def main():
    arguments = demo_options.read_arguments()
    if arguments.trial:
        return demo_trial.become_node(arguments.bin.resolve(), arguments.trial, arguments.trial_venue)
    if arguments.maker is not None:
        return demo_trial_maker.serve(arguments.bin.resolve(), arguments.maker)
    started = launch(arguments)
    demo_options.drop_foreign_variables()
    status = 1
    try:
        status = started.run()
    except stopped:
        status = 0
        if sys.stdout.isatty():
            say("\nstopping")
    except (broken_start, demo_paths.UnusableFolder) as broken:
        complain(broken)
    if not started.stop():
        status = status or 1
    return status


if __name__ == "__main__":
    sys.exit(main())
