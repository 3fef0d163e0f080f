"""`cafctl cluster init`, `cluster add` and `doctor` on loopback. Usage: cluster_init.py FOLDER_OF_THE_PROGRAMS"""
import http.client
import json
import os
import pathlib
import random
import re
import resource
import signal
import socket
import subprocess
import sys
import tempfile
import time
import unittest

import real_processes
from real_processes import exchange, wait_for

BIN = pathlib.Path(sys.argv.pop(1)).resolve()
EXCHANGE = """exchanges:
  - name: deribit
    venue: deribit
    url: {url}
    auth: {{method: client_signature, client_id: sim-key, client_secret: {{from: file, path: {secret}}}}}
    connections: [{{name: alpha}}]
"""


class Setup(unittest.TestCase):
    def setUp(self):
        own = tempfile.TemporaryDirectory(prefix="init-")
        self.addCleanup(own.cleanup)
        self.folder = pathlib.Path(own.name)
        self.environment = {"PATH": f"{BIN}:{os.environ['PATH']}", "XDG_RUNTIME_DIR": own.name,
                            "CAF_NODE_CLUSTER_LEASE": "400ms"}
        # Addresses of its own, so that the usual ports are free.
        self.network = f"127.{random.randrange(1, 255)}.{random.randrange(255)}"

    def shell(self, line, code=0, **more):
        done = subprocess.run(["bash", "-ec", line], cwd=self.folder, env=self.environment, text=True,
                              capture_output=True, timeout=60, **more)
        if code is not None:
            self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done.stdout + done.stderr

    def init(self, count, flags=""):
        hosts = " ".join(f"n{each},r{each},{self.network}.{each}" for each in range(1, count + 1))
        made = self.shell(f"cafctl cluster init desk {hosts} --install-dir '{self.folder}/opt/{{node}}' -o json "
                          + flags)
        return json.loads(made)["hosts"]

    def install(self, host):
        """Without the archive, which would also start the node."""
        self.shell(f"install -D -m 0600 -t {host['install_dir']} desk/hosts/{host['name']}/*")
        return pathlib.Path(host["install_dir"])

    def start(self, host):
        node = subprocess.Popen(["caf-node", "--config", "node.yaml", "--state", "state"], cwd=host["install_dir"],
                                env=self.environment, stderr=subprocess.DEVNULL)
        self.addCleanup(node.wait)
        self.addCleanup(node.kill)
        wait_for("its socket is there", (self.folder / f"caf-node/{host['name']}.sock").exists)
        return node

    def doctor(self, code, flags="", **more):
        said = json.loads(self.shell(f"cafctl doctor --config opt/n1/node.yaml -o json {flags}", code, **more))
        self.assertEqual(said["ok"], code == 0)
        return "\n".join(f"{each['result']} {each['check']}: {each['message']}" for each in said["findings"])

    def files(self):
        return {path: path.is_file() and path.read_bytes() for path in self.folder.rglob("*")}

    def test_the_hosts_files_make_a_cluster_that_takes_a_further_host(self):
        hosts = self.init(3)
        for host in hosts:
            self.install(host)
        self.assertRegex(self.doctor(0), rf"(?s)n1 does not run.*7700/udp is free.*warn peers: {self.network}.2:7700")
        hosts += json.loads(self.shell(f"cafctl cluster add desk N4 r1 {self.network}.1:7701 -o json"))["hosts"]
        self.install(hosts[-1])
        for host in hosts:
            self.start(host)
        for host in hosts[0], hosts[-1]:
            ask = f". desk/operator/env; cafctl --addr {host['control']} node ls -o json"
            wait_for("four are up", lambda: self.shell(ask, None).count('"state":"up"') == 4)
        write = ". desk/operator/env; cafctl log put user/a 1"
        wait_for("the token may write", lambda: self.shell(write, None).startswith("revision"))
        self.shell(f"cafctl --addr {hosts[0]['control']} --ca-file desk/operator/ca.crt log put user/a 2", 4)
        self.assertRegex(self.doctor(0), r"(?s)n1 runs.*7700/udp is held by this node.*n4 is linked")

    def run_archive(self, host):
        """Also ends its node after the test."""
        try:
            return self.shell("\n".join(host["commands"]))
        finally:
            node = int(pathlib.Path(host["install_dir"], "node.pid").read_text())
            self.addCleanup(os.kill, node, signal.SIGKILL)

    def test_archives_start_a_pool_and_a_further_host_with_the_key(self):
        self.shell("umask 077; mkdir key; echo sim-key > key/deribit.id; echo sim-secret > key/deribit.secret")
        with exchange(BIN) as market:
            (host,) = self.init(1, f"--key-folder key --url ws://127.0.0.1:{market.port}")
            said = self.run_archive(host)
            self.assertRegex(said, r"quotes .*healthy")
            (host,) = json.loads(self.shell(f"cafctl cluster add desk n2,r2,{self.network}.2 -o json"))["hosts"]
            said += self.run_archive(host)
            wait_for("both have it", lambda: self.shell("cafctl --addr n2 config status --cluster", None)
                     .count("synced") == 2)
        self.assertNotIn("sim-secret", said + (self.folder / "desk/cluster.yaml").read_text())
        self.assertEqual(list(self.folder.glob("*.run")), [])
        self.assertEqual({path.stat().st_mode & 0o777 for path in self.folder.glob("opt/*/deribit.*")}, {0o600})

    def test_a_key_reaches_the_host_as_it_is(self):
        secret = "it's $(exit 1) \\n `x` \"%s\"\n"
        self.shell("umask 077; mkdir key; echo id > key/deribit.id; cat > key/deribit.secret", input=secret)
        self.init(1, "--key-folder key")
        unpack = "sed '/^}$/q' desk/archives/n1.run > head; put() { printf %s \"$2\" > \"${1#*/}\"; }; . ./head; unpack"
        self.shell(unpack)
        self.assertEqual((self.folder / "deribit.secret").read_text(), secret)

    def test_the_operators_shell_has_every_host_that_was_ever_added(self):
        def addresses():
            return self.shell(". desk/operator/env; echo $CAF_ADDR $OWN").strip()
        hosts = [each["control"] for each in self.init(2)]
        self.assertEqual(addresses(), ",".join(hosts))
        file = self.folder / "desk/operator/env"  # the second host is put first by hand
        file.write_text(f"export CAF_ADDR={hosts[1]},{hosts[0]}\nOWN=kept\n")
        self.shell(f"rm -r desk/hosts/n1; cafctl cluster add desk n3,r3,{self.network}.3")
        self.assertEqual(addresses(), f"{hosts[1]},{hosts[0]},https://{self.network}.3:7601 kept")
        file.write_text("export CAF_ADDR=$HOSTS\n")
        self.assertIn("by hand", self.shell(f"cafctl cluster add desk n4,r4,{self.network}.4"))
        self.assertEqual(file.read_text(), "export CAF_ADDR=$HOSTS\n")

    def test_a_folder_without_files_for_prometheus_gets_them_with_its_next_host(self):
        self.init(1)
        self.shell(f"rm desk/operator/*.yml; cafctl cluster add desk n2,r2,{self.network}.2")
        self.assertEqual(self.shell("cd desk/operator; stat -c %a *.yml; grep -c :7601 targets.yml"), "600\n600\n2\n")

    def test_each_venue_that_is_named_gets_one_pool(self):
        self.shell(f"cafctl cluster init desk --venue OKX,bybit --venue okx --venue 'binance, deribit' "
                   f"a,x,{self.network}.1 b,x,{self.network}.2 --install-dir '{self.folder}/{{node}}'")
        self.shell("cafctl config validate desk/cluster.yaml")
        text = (self.folder / "desk/cluster.yaml").read_text()
        self.assertEqual(re.findall(r"- name: (.*)", text), ["okx", "quotes", "bybit", "bybit-quotes", "binance",
                                                             "binance-quotes", "deribit", "deribit-quotes"])
        self.assertEqual(text.count("count: 2"), 4)
        self.assertIn("names no venue", self.shell(f"cafctl cluster init other --venue okx,x a,x,{self.network}.1", 2))

    def test_pools_are_direct_where_hosts_are_in_several_regions(self):
        for name, region, is_direct in (("near", "x", False), ("far", "y", True)):
            said = self.shell(f"cafctl cluster init {name} a,x,{self.network}.1 b,{region},{self.network}.2 "
                              f"--install-dir '{self.folder}/{{node}}'")
            self.shell(f"cafctl config validate {name}/cluster.yaml")
            self.assertEqual("durability: direct" in (self.folder / name / "cluster.yaml").read_text(), is_direct)
            self.assertEqual("durability: direct" in said, is_direct)

    def test_files_are_private_and_only_one_has_the_authoritys_key(self):
        self.shell("umask 0; cafctl cluster init desk --hosts - <<< 'a x 10.0.0.7'")
        files = self.files()
        self.assertEqual({(path.is_dir(), path.stat().st_mode & 0o777) for path in files},
                         {(True, 0o700), (False, 0o600)})
        key = (self.folder / "desk/authority/ca.key").read_bytes().split(b"BEGIN PRIVATE KEY")[1]
        self.assertEqual([path.name for path, text in files.items() if text and key in text], ["ca.key"])
        self.assertEqual(len({text for path, text in files.items() if path.suffix == ".token"}), 3)

    def test_a_refusal_leaves_everything_as_it_was(self):
        self.init(1)
        (self.folder / "desk/hosts/n3").touch()
        (self.folder / "hosts").write_text("a x 10.0.0.7\nb x 10.0.0.300\nA x 10.0.0.9\n")
        before = self.files()
        self.assertIn("exists", self.shell("cafctl cluster init desk a,x,10.0.0.7", 6))
        self.assertRegex(self.shell("cafctl cluster init other --hosts hosts", 2), r"(?s)hosts:2.*hosts:3.*hosts:1")
        self.assertIn("cannot be 3 voters", self.shell("cafctl cluster init other a,x,10.0.0.7 --voters 3", 2))
        for flags, cause in (("--package hosts", "no Debian package"), ("--key-folder desk", "desk/deribit.id"),
                             ("--ask-key < hosts", "no terminal"), ("--url 'ftp://x'", "url")):
            self.assertIn(cause, self.shell(f"cafctl cluster init other a,x,10.0.0.7 {flags}", 2))
        self.assertIn("n1 is taken", self.shell("cafctl cluster add desk n1,x,127.0.0.9", 2))
        self.assertIn("n3 exists", self.shell("cafctl cluster add desk n2,x,127.0.0.2 n3,x,127.0.0.3", 6))
        self.assertIn("too large", self.shell("trap '' XFSZ; ulimit -f 0; cafctl cluster init other a,x,10.0.0.7", 1))
        self.assertEqual(self.files(), before)

    def test_control_certificate_is_renewed_and_is_no_identity(self):
        folder = self.install(self.init(1)[0])
        self.shell("cafctl tls renew opt/n1/control.pem --ca-key-file desk/authority/ca.key --days 100")
        shown = json.loads(self.shell("cafctl tls inspect opt/n1/control.pem --ca-cert-file opt/n1/ca.crt -o json"))
        self.assertEqual(shown["certificates"][0]["names"],
                         [f"{self.network}.1", "n1", "localhost", "127.0.0.1", "::1"])
        self.assertRegex(self.doctor(0), "ok certificates: control.tls .* 99 days")
        (folder / "node.pem").write_bytes((folder / "control.pem").read_bytes())
        self.assertIn("fail certificates: cluster.identity", self.doctor(1))

    def test_doctor_names_each_fault_of_a_host(self):
        folder = self.install(self.init(1)[0])
        (folder / "read.token").chmod(0o644)
        (folder / "control.pem").chmod(0o644)
        (folder / "state").touch()
        self.shell(f"cafctl cluster init other n1,r1,{self.network}.1; cp other/hosts/n1/node.pem opt/n1")
        with socket.socket(type=socket.SOCK_DGRAM) as holder:
            holder.bind((f"{self.network}.1", 7700))
            said = self.doctor(1, preexec_fn=lambda: resource.setrlimit(resource.RLIMIT_NOFILE, (128, 128)))
        for fault in ("secrets: control.tokens.read", "certificates: control.tls", "disk: .*no folder",
                      "certificates: cluster.identity.*not of this cluster's authority", "limits: .* 128",
                      "ports: .*7700/udp is in use"):
            self.assertRegex(said, "fail " + fault)
        (folder / "node.yaml").unlink()
        self.assertRegex(self.doctor(1), r"\Aok user: .*\nfail config: .*\Z")

    def with_exchange(self, url):
        """The host's file with an exchange."""
        (self.folder / "secret").write_text("sim-secret\n")
        (self.folder / "secret").chmod(0o600)
        text = (self.folder / "desk/hosts/n1/node.yaml").read_text()
        return text.replace("exchanges: []\n", EXCHANGE.format(url=url, secret=self.folder / "secret"))

    def test_doctor_asks_the_exchange_that_the_running_node_has(self):
        (host,) = self.init(1)
        self.install(host)
        node = self.start(host)
        self.assertIn("none was dialed", self.doctor(0))
        with exchange(BIN) as market:
            (self.folder / "next.yaml").write_text(self.with_exchange(f"ws://127.0.0.1:{market.port}/ws/api/v2"))
            self.shell("cafctl config apply next.yaml")
            self.assertRegex(self.doctor(0), "ok exchange: deribit at .*\nok clock: this clock is")
            fault = {"type": "clock_offset", "params": {"ms": 90_000}}
            real_processes.node.answer_of(http.client.HTTPConnection(market.control), "POST", "/faults", fault)
            self.assertRegex(self.doctor(1), "fail clock: .* behind deribit's")
        node.send_signal(signal.SIGSTOP)
        self.assertIn("fail node: n1 runs, but does not answer", self.doctor(1, "--timeout 1s"))

    def test_doctor_gives_a_silent_exchange_up_in_time(self):
        folder = self.install(self.init(1)[0])
        with socket.create_server(("127.0.0.1", 0)) as silent:
            url = f"wss://127.0.0.1:{silent.getsockname()[1]}/ws/api/v2"
            (folder / "node.yaml").write_text(self.with_exchange(url))
            began = time.monotonic()
            self.assertIn("fail exchange: deribit: gave up agreeing on TLS", self.doctor(1, "--timeout 2s"))
            self.assertLess(time.monotonic() - began, 8)


if __name__ == "__main__":
    unittest.main(warnings="ignore")
