#!/usr/bin/env python3
"""The manual as a user of the package has it, in a tree that is installed like the package.

    manual_test.py paths | guide | demo | uses  BUILD_FOLDER

paths   each link and each path of the installed manual exists, and the system's Python finds the client
guide   the commands of the testnet guide run from an empty folder
demo    so do those of the tutorial, and of the guides that need only the demo
uses    so do those of the page on the three uses
"""
import os
import pathlib
import re
import sys
import tempfile

from install_test import ROOT, install, run

sys.path.append(str(ROOT / "scripts/checks"))
import guides  # noqa: E402
import local_trial  # noqa: E402
import pages  # noqa: E402
import testnet_guide  # noqa: E402
import tutorial  # noqa: E402
from real_processes import exchange, expect, failed  # noqa: E402

PYTHON = "/usr/bin/python3"
FOR_CONTRIBUTORS = ("CONTRIBUTING.md", "docs/internals/")
NEEDS_A_CHECKOUT = re.compile(r"(build|clients/cpp|runtime|scripts|sim|tests|var|web)(/|$)|.*\.[ch]pp$")
PATH = re.compile(r"(?<![\w./-])(?:\./)?(/?[\w-]+(?:/[\w.-]*[\w-])+)")


def search_path(root):
    """Where the system's Python would look if `root` were `/`."""
    folders = run(PYTHON, "-I", "-c", "import sys; print(*sys.path, sep='\\n')").splitlines()
    return os.pathsep.join(f"{root}{each}" for each in folders)


def absent_paths(root, manual, text):
    for path in PATH.findall(text):
        if path.startswith(("/usr/share/", "/usr/bin/", "/usr/lib/")):
            there = root / path[1:]
        elif not path.startswith("/") and (ROOT / path).exists() and not NEEDS_A_CHECKOUT.match(path):
            there = manual / path
        else:
            continue
        if not there.exists():
            yield f"'{path}' is not installed"


def paths(root):
    manual = root / "usr/share/doc/caf-node"
    installed = [path.relative_to(manual) for path in (*manual.glob("*.md"), *manual.glob("docs/**/*.md"))]
    expect(pathlib.Path("docs/guides/testnet.md") in installed, "the manual is not installed")
    faults = []
    for page in installed:
        text = (manual / page).read_text(encoding="utf-8")
        prose = re.sub(r"^```.*?^```", "", text, flags=re.M | re.S)
        faults += [f"{page}: {each}" for each in pages.link_faults(manual, page, prose)]
        if not str(page).startswith((*FOR_CONTRIBUTORS, *pages.HISTORY)):
            faults += [f"{page}: {each}" for each in absent_paths(root, manual, text)]
    faults += [f"{path} leads nowhere" for path in root.rglob("*") if not path.exists()]
    expect(not faults, "\n".join(faults))
    found = run(PYTHON, "-B", "-c", "import cafnode; print(cafnode.__file__)", cwd=root,
                env={"PYTHONPATH": search_path(root)})
    expect(found.startswith(str(root)), f"another client was imported: {found}")


def new_user(root):
    """An empty folder, and an environment that has only the installed tree."""
    home = pathlib.Path(tempfile.mkdtemp(dir=root))
    return home, {"PATH": f"{root}/usr/bin:{os.environ['PATH']}", "PYTHONPATH": search_path(root),
                  "XDG_RUNTIME_DIR": str(home)}


def guide(root):
    with exchange(root / "usr/bin") as simulator:
        testnet_guide.follow_page(*new_user(root), simulator, False)


def demo(root):
    tutorial.follow_page(*new_user(root), False)
    for name in guides.ON_THE_DEMO:
        guides.follow_page(name, *new_user(root), root / "usr/share/doc/caf-node")


def uses(root):
    steps = tutorial.steps_of((root / "usr/share/doc/caf-node/docs/start/three-uses.md").read_text(encoding="utf-8"))
    for part in ("sup tree", "config set --cluster", "config rollback", "sup kill", "run kill-every-actor"):
        expect(any(part in command for command, _ in steps), f"the page does not show {part}")
    with local_trial.Trial(root / "usr/bin") as trial:
        trial.environment.update(PATH=f"{root}/usr/bin:/usr/bin:/bin", LANG="C.UTF-8")
        nodes = [(trial.run(["bash", "-c", f"exec {command}"]), shown) for command, shown in steps[:3]]
        for node, shown in nodes:
            node.says("pool quotes is healthy")
            expect(tutorial.matches(shown, node.output()), f"the page shows {shown}, and the node:\n{node.output()}")
        reader = tutorial.terminal(trial.folder, trial.environment)
        reader.seconds_max = 240
        for command, shown in steps[3:]:
            reader.follow(command, shown, once=not re.match(r"cafctl \w+ (ls|tree|show)\b", command))
        for node, _ in nodes:
            expect(node.stop() == 0, f"Ctrl-C did not end a node well:\n{node.output()}")


if __name__ == "__main__":
    with tempfile.TemporaryDirectory(prefix="manual-") as name:
        try:
            install(sys.argv[2], "/usr", env={**os.environ, "DESTDIR": name})
            {"paths": paths, "guide": guide, "demo": demo, "uses": uses}[sys.argv[1]](pathlib.Path(name))
        except failed as why:
            sys.exit(f"manual_test: {why}")
