"""The driver that `caf-bench breadth` starts. It finds its modules in a checkout or in the installed package."""
import os
import pathlib
import sys

ROOT = pathlib.Path(__file__).resolve().parents[1]
sys.path += [str(ROOT / folder) for folder in ("scripts", "packaging", "clients/python", "demo", "python")]
from demo_cluster import client_python  # noqa: E402

if __name__ == "__main__":
    if (python := client_python()) != sys.executable:
        os.execv(python, [python, "-B", *sys.argv])
    from breadth.run import main
    main()
