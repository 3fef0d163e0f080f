"""The command lines of an etcd cluster on loopback, for the demo and the tests. Python's standard library only."""
import os
import pathlib
import shutil
from collections.abc import Sequence


def find_program() -> str | None:
    """CAFNODE_ETCD, or the etcd on the PATH."""
    return shutil.which(os.environ.get("CAFNODE_ETCD") or "etcd")


class LocalEtcd:
    """`ports` has two for each member: that of its clients, and that of its peers."""

    def __init__(self, program: str, folder: pathlib.Path, ports: Sequence[int], scheme: str = "http") -> None:
        self.program = program
        self.folder = folder
        self.client_ports = list(ports[0::2])
        self.urls = [f"{scheme}://127.0.0.1:{port}" for port in self.client_ports]
        self.peer_urls = [f"http://127.0.0.1:{port}" for port in ports[1::2]]

    def member_flags(self, number: int) -> list[str]:
        """Those that a restore of its snapshot takes, too."""
        members = ",".join(f"etcd-{place + 1}={url}" for place, url in enumerate(self.peer_urls))
        return [f"--name=etcd-{number + 1}", f"--data-dir={self.folder / f'etcd-{number + 1}'}",
                f"--initial-advertise-peer-urls={self.peer_urls[number]}", f"--initial-cluster={members}"]

    def command(self, number: int) -> list[str]:
        return [self.program, *self.member_flags(number), f"--listen-peer-urls={self.peer_urls[number]}",
                f"--listen-client-urls={self.urls[number]}", f"--advertise-client-urls={self.urls[number]}",
                "--auto-compaction-retention=5m", "--pre-vote"]

    def node_environment(self) -> dict[str, str]:
        """Puts a node's log there."""
        return {"CAF_NODE_CLUSTER_LOG": "etcd", "CAF_NODE_CLUSTER_ETCD_ENDPOINTS": ",".join(self.urls)}
