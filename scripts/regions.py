"""The nodes of a cluster on loopback: their certificates, configurations and command lines.

Used by scripts/launcher.py and the tests. Python's standard library only.
"""
import pathlib
import subprocess

REGIONS = ("tokyo", "singapore", "frankfurt")
CONFIG = """# Watches the market; the account is the first node's alone.
apiVersion: caf-node/v1
kind: Node
exchanges:
  - name: deribit
    venue: deribit
    url: {{host: 127.0.0.1, port: {port}, path: /ws/api/v2, tls: false}}
    auth: {{method: none}}
    connections:
      - {{name: prices, channels: [ticker.BTC-PERPETUAL.100ms]}}
"""
POOL = """      - name: quotes
        account: pooled
        auth: {client_id: sim-key-1, client_secret: {from: env, name: CAF_POOL_SECRET}}
        count: 4
        pool: {durability: direct}
"""
POOL_SECRET = {"CAF_POOL_SECRET": "sim-secret-1"}


class member:
    """One node of the cluster."""

    def __init__(self, number, port):
        self.region = REGIONS[number % len(REGIONS)]
        self.name = f"{self.region}-{number // len(REGIONS) + 1}"
        self.port = port


class cluster_plan:
    """`ports` gives each node one; `folder` is for certificates and configurations, and nobody else's."""

    def __init__(self, binaries, folder, ports):
        self.binaries = pathlib.Path(binaries)
        self.folder = pathlib.Path(folder)
        self.is_written = False
        self.members = [member(number, port) for number, port in enumerate(ports)]

    def make_certificates(self, members=None):
        self.folder.mkdir(mode=0o700, parents=True, exist_ok=True)
        self.folder.chmod(0o700)
        if not (self.folder / "ca.crt").exists():
            self.cafctl("tls", "ca", "create", "here")
        for each in members or self.members:
            if not self.identity_of(each).exists():
                self.cafctl("tls", "cert", "create", each.region, each.name)

    def cafctl(self, *words):
        subprocess.run([self.binaries.resolve() / "cafctl", *words], cwd=self.folder, check=True,
                       stdout=subprocess.DEVNULL)

    def identity_of(self, each):
        return self.folder / f"{each.name}.pem"

    def flags_of(self, each):
        """What makes a node one of this cluster."""
        seeds = ",".join(f"127.0.0.1:{other.port}" for other in self.members if other is not each)
        flags = ["--name", each.name, "--region", each.region, "--cluster-port", str(each.port),
                 "--cluster-identity", str(self.identity_of(each))]
        flags += ["--cluster-preferred", "true"] if each is self.members[0] else []  # it has the account
        flags += ["--cluster-voters", "1"] if len(self.members) < 3 else []
        return flags + (["--seed", seeds] if seeds else [])

    def watcher_command(self, each, exchange_port, more=""):
        """A node that watches the market, and has `more` entries of connections."""
        config = self.folder / "watcher.yaml"
        if not self.is_written:  # a node may be reading it
            config.write_text(CONFIG.format(port=exchange_port) + more)
        self.is_written = True
        return [self.binaries / "caf-node", "--config", config, "--control-port", "0", "--control-socket",
                self.folder / f"{each.name}.sock", "--state", self.folder / each.name, *self.flags_of(each)]
