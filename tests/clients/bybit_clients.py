#!/usr/bin/env python3
"""bybit-api and ccxt, unchanged, log in, trade and stream against `exchange-sim --venue bybit`.

    bybit_clients.py SIMULATOR FOLDER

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

PACKAGES = "bybit-api@4.7.7 ccxt@4.5.92"
ALONE = ["unshare", "--map-root-user", "--net", "sh", "-ec", 'ip link set lo up; exec "$@"', "sh"]


def check(simulator, folder, script):
    running, addresses = start(simulator, ["--venue", "bybit"])
    root = re.match(r"\w+://[^/]+", addresses["http"]).group()
    print(f"-- {script}", flush=True)
    try:
        return subprocess.run(["node", HERE / script, root], env={**os.environ, "CAFNODE_CLIENTS_DIR": str(folder)},
                              timeout=150).returncode
    finally:
        running.terminate()
        if running.wait(10) != 0:
            sys.exit(f"{simulator} ended with {running.returncode}")


def main():
    simulator, folder = sys.argv[1], pathlib.Path(sys.argv[2]).resolve()
    if sys.argv[3:] == ["--inside"]:
        sys.exit(check(simulator, folder, "bybit_api_check.mjs") or check(simulator, folder, "bybit_ccxt_check.mjs"))
    if not shutil.which("unshare") or subprocess.run([*ALONE, "true"], capture_output=True).returncode != 0:
        skip("there are no network namespaces")
    provide(folder, PACKAGES)
    sys.exit(subprocess.run([*ALONE, sys.executable, __file__, simulator, folder, "--inside"]).returncode)


if __name__ == "__main__":
    main()
