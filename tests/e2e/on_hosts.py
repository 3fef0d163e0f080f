"""The node under a service manager and in a container. Usage: on_hosts.py FOLDER_OF_THE_PROGRAMS"""
import ctypes
import json
import pathlib
import platform
import resource
import signal
import socket
import struct
import subprocess
import sys
import tempfile
import time
import unittest

from real_cluster import free_ports

BIN = pathlib.Path(sys.argv.pop(1)).resolve()
EMPTY = "apiVersion: caf-node/v1\nkind: Node\nexchanges: []\n"
TRADING = """apiVersion: caf-node/v1
kind: Node
exchanges:
  - name: deribit
    venue: deribit
    url: {host: 127.0.0.1, port: PORT, tls: false}
    auth: {client_id: sim-key, client_secret: {from: env, name: SIM_SECRET}}
    connections: [{name: alpha}]
"""
# clock_adjtime and adjtimex, which systemd's @system-service does not have.
CLOCK_CALLS = {"x86_64": (305, 159), "aarch64": (266, 171)}


def forbid_clock_calls():
    def step(code, yes, no, value):
        return struct.pack("HBBI", code, yes, no, value)

    load, jump_if_equal, answer, allow, kill = 0x20, 0x15, 0x06, 0x7FFF0000, 0x80000000
    first, second = CLOCK_CALLS[platform.machine()]
    rules = ctypes.create_string_buffer(
        step(load, 0, 0, 0) + step(jump_if_equal, 2, 0, first) + step(jump_if_equal, 1, 0, second)
        + step(answer, 0, 0, allow) + step(answer, 0, 0, kill))
    libc, no_new_privileges, set_seccomp = ctypes.CDLL(None), 38, 22
    if libc.prctl(no_new_privileges, 1, 0, 0, 0) or libc.prctl(
            set_seccomp, 2, struct.pack("HP", 5, ctypes.addressof(rules)), 0, 0):
        raise OSError("no seccomp filter")


def children_of(pid):
    """The state of each child, by its id."""
    found = {}
    for stat in pathlib.Path("/proc").glob("[0-9]*/stat"):
        try:
            state, parent = stat.read_text().rpartition(")")[2].split()[:2]
        except (OSError, ValueError):
            continue
        if int(parent) == pid:
            found[int(stat.parent.name)] = state
    return found


class OnHosts(unittest.TestCase):
    def setUp(self):
        own = tempfile.TemporaryDirectory(prefix="hosts-")
        self.addCleanup(own.cleanup)
        self.folder = pathlib.Path(own.name)
        self.folder.chmod(0o755)  # a private folder would excuse every mode below it
        self.socket = self.folder / "run" / "node.sock"
        self.log = self.folder / "log"
        (self.folder / "node.yaml").write_text(EMPTY)

    def wait_for(self, holds):
        end = time.monotonic() + 20
        while not holds():
            self.assertLess(time.monotonic(), end, self.log.read_text())
            time.sleep(0.02)

    def start(self, *flags, before=(), **more):
        with self.log.open("w") as log:
            node = subprocess.Popen(
                [*before, BIN / "caf-node", "--config", "node.yaml", "--region", "tokyo", "--control-port", "0",
                 "--control-socket", self.socket, "--state", "state", *flags],
                cwd=self.folder, stdout=log, stderr=log, **more)
        self.addCleanup(node.wait)
        self.addCleanup(node.kill)
        self.wait_for(lambda: "the node is up" in self.log.read_text() or node.poll() is not None)
        self.assertIsNone(node.poll(), self.log.read_text())
        return node

    def stop(self, node):
        node.terminate()
        self.assertEqual(node.wait(20), 0, self.log.read_text())

    def try_ctl(self, *words):
        return subprocess.run([BIN / "cafctl", "--addr", self.socket, *words], cwd=self.folder, capture_output=True,
                              text=True)

    def ctl(self, *words):
        done = self.try_ctl(*words)
        self.assertEqual(done.returncode, 0, done.stderr)
        return done.stdout

    def get(self, path):
        """As socat asks: it closes its sending side after the request."""
        with socket.socket(socket.AF_UNIX) as line:
            line.connect(str(self.socket))
            line.sendall(f"GET {path} HTTP/1.0\r\n\r\n".encode())
            line.shutdown(socket.SHUT_WR)
            with line.makefile("rb") as answer:
                return json.loads(answer.read().partition(b"\r\n\r\n")[2])

    def in_namespaces(self, *flags):
        words = ["unshare", *flags]
        if subprocess.run([*words, "true"], capture_output=True).returncode != 0:
            self.skipTest("this user may make no namespaces")
        return words

    def change_and_restart(self, between, before=()):
        (self.folder / "next.yaml").write_text(EMPTY + "drain_timeout: 7s\n")
        node = self.start(before=before)
        self.ctl("config", "apply", "next.yaml")
        self.stop(node)
        subprocess.run(between, shell=True, check=True, cwd=self.folder)
        self.start(before=before)
        self.assertIn("drain_timeout: 7s", self.ctl("config", "show"))

    def test_state_directory_of_systemd_keeps_a_configuration(self):
        (self.folder / "state").mkdir()
        (self.folder / "state").chmod(0o755)
        self.change_and_restart("true")

    def test_state_directory_loses_its_groups_right_to_write(self):
        (self.folder / "state").mkdir()
        (self.folder / "state").chmod(0o775)
        self.change_and_restart("true")
        self.assertEqual((self.folder / "state").stat().st_mode & 0o7777, 0o755)

    def test_volume_after_fsgroup_keeps_a_configuration(self):
        self.change_and_restart("chmod -R g+rwX state run && find state run -type d -exec chmod g+s {} +")

    def test_empty_dir_takes_state_and_socket(self):
        for name in ("volume", "state"):
            (self.folder / name).mkdir()
        (self.folder / "volume").chmod(0o777)
        self.socket = self.folder / "volume" / "node.sock"
        mount = 'mount --bind volume state && mount --bind volume volume && exec "$@"'
        self.change_and_restart("true", before=[*self.in_namespaces("--mount"), "sh", "-c", mount, "sh"])

    def test_cancel_on_a_disk_that_takes_no_write_says_so(self):
        port = str(free_ports(1)[0])
        exchange = subprocess.Popen([BIN / "exchange-sim", "--port", port, "--control-port", "0"],
                                    stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        self.addCleanup(exchange.wait)
        self.addCleanup(exchange.kill)
        (self.folder / "node.yaml").write_text(TRADING.replace("PORT", port))
        node = self.start(env={"SIM_SECRET": "sim-secret"})
        place = "order place --id one alpha buy 10 BTC-PERPETUAL --price 1000".split()
        self.wait_for(lambda: self.try_ctl(*place).returncode == 0)
        resource.prlimit(node.pid, resource.RLIMIT_FSIZE, (0, 0))  # no overwrite either, as on a full ZFS
        said = self.try_ctl("--timeout", "2s", "order", "cancel", "one").stderr
        self.assertIn("the order is not open at the exchange, but the cancel was not known to be on disk", said)
        self.assertIn("make room on that disk", self.try_ctl("status").stdout)
        self.assertEqual(self.get("/api/v1/orders/one")["state"], "cancelled")

    def start_cluster(self, **more):
        return self.start("--insecure-dev", "--cluster-voters", "1", "--cluster-port", str(free_ports(1)[0]), **more)

    @unittest.skipUnless(platform.machine() in CLOCK_CALLS, "the numbers of this machine's system calls are not known")
    def test_filter_that_kills_for_clock_calls_leaves_the_clock_error_unknown(self):
        node = self.start_cluster(preexec_fn=forbid_clock_calls)
        self.wait_for(lambda: any((each.get("health") or {}).get("memory_permille")
                                  for each in self.get("/api/v1/nodes")["nodes"]))
        self.assertIsNone(self.get("/api/v1/nodes")["nodes"][0]["health"]["clock_error_us"])
        self.stop(node)

    def test_ignored_sigchld_is_not_inherited(self):
        node = self.start(preexec_fn=lambda: signal.signal(signal.SIGCHLD, signal.SIG_IGN))
        status = dict(line.split(":", 1) for line in pathlib.Path(f"/proc/{node.pid}/status").read_text().splitlines())
        self.assertEqual(int(status["SigIgn"], 16) >> (signal.SIGCHLD - 1) & 1, 0)

    def test_process_1_reaps_orphans(self):
        orphan = '(until [ -e go ]; do sleep 0.02; done &); exec "$@"'
        outer = self.start(before=[*self.in_namespaces("--pid", "--fork", "--kill-child"), "sh", "-c", orphan, "sh"])
        (node,) = children_of(outer.pid)
        self.assertEqual(len(children_of(node)), 1)
        (self.folder / "go").touch()
        self.wait_for(lambda: not children_of(node))


if __name__ == "__main__":
    unittest.main()
