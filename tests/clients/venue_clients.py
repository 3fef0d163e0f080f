#!/usr/bin/env python3
"""A venue's public clients, unchanged, log in, trade and stream against `exchange-sim --venue VENUE`.

    venue_clients.py SIMULATOR FOLDER VENUE PACKAGES SCRIPT...

PACKAGES are npm's, pinned, with spaces between them. Each SCRIPT gets a simulator of its own, and as arguments the
roots of its HTTP API and of its control API.
FOLDER and the exit status are as for run_ccxt.py. The clients run in a network namespace that has only loopback,
so a URL that was not replaced leads nowhere.
"""
import os
import pathlib
import re
import shutil
import subprocess
import sys

sys.dont_write_bytecode = True
from run_ccxt import HERE, provide, skip, start  # noqa: E402

ALONE = ["unshare", "--map-root-user", "--net", "sh", "-ec", 'ip link set lo up; exec "$@"', "sh"]


def check(simulator, folder, venue, script):
    running, addresses = start(simulator, ["--venue", venue], control=True)
    root = re.match(r"\w+://[^/]+", addresses["http"]).group()
    print(f"-- {script}", flush=True)
    try:
        return subprocess.run(["node", HERE / script, root, addresses["control"].rstrip("/")],
                              env={**os.environ, "CAFNODE_CLIENTS_DIR": str(folder)}, timeout=150).returncode
    finally:
        running.terminate()
        if running.wait(10) != 0:
            sys.exit(f"{simulator} ended with {running.returncode}")


def main():
    simulator, folder = sys.argv[1], pathlib.Path(sys.argv[2]).resolve()
    venue, packages, *scripts = sys.argv[3:]
    if packages == "--inside":
        sys.exit(any(check(simulator, folder, venue, script) for script in scripts))
    if not shutil.which("unshare") or subprocess.run([*ALONE, "true"], capture_output=True).returncode != 0:
        skip("there are no network namespaces")
    provide(folder, packages)
    inside = [sys.executable, __file__, simulator, folder, venue, "--inside", *scripts]
    sys.exit(subprocess.run([*ALONE, *inside]).returncode)


if __name__ == "__main__":
    main()
