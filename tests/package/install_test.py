#!/usr/bin/env python3
"""The programs as they are installed: by cmake --install under any prefix, and as a Debian package.

    install_test.py tree | demo | unit | deb  BUILD_FOLDER
"""
import gzip
import json
import os
import pathlib
import re
import shlex
import shutil
import signal
import subprocess
import sys
import tempfile
import time

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path.append(str(ROOT / "tests/e2e"))
from real_processes import expect, failed, wait_for  # noqa: E402

PROGRAMS = ("caf-node", "cafctl", "exchange-sim", "caf-chaos", "caf-bench", "sup-trace")
EXPOSURE_MAX = 22  # in tenths, of systemd-analyze's 10
SKIPPED = 77


def run(*command, code=0, **how):
    done = subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False, **how)
    expect(done.returncode == code, f"{' '.join(map(str, command))} ended with {done.returncode}:\n{done.stdout}")
    return done.stdout


def need(*tools):
    if absent := [each for each in tools if not shutil.which(each)]:
        print(f"there is no {', '.join(absent)}; scripts/setup.sh --full installs it")
        sys.exit(SKIPPED)


def install(build, prefix, **how):
    run("cmake", "--install", build, "--component", "node", "--prefix", prefix, **how)
    return prefix


def commands_below(prefix, *words):
    """By the completion, which reads the command line's own tree and not its help."""
    yield "-".join(("cafctl", *words))
    if "SUBCOMMAND" in run(prefix / "bin/cafctl", *words, "--help"):
        for line in run(prefix / "bin/cafctl", "__complete", *words, "").splitlines():
            yield from commands_below(prefix, *words, line.split("\t")[0])


def check_man_pages(prefix):
    pages = {path.name.rsplit(".", 2)[0]: gzip.decompress(path.read_bytes()).decode().replace("\\-", "-")
             for path in prefix.glob("share/man/man?/*.gz")}
    wanted = {*PROGRAMS, "caf-node-demo", "caf-chaos-run", "cafctl-order-place", *commands_below(prefix)}
    expect(wanted <= pages.keys(), f"no man page for {wanted - pages.keys()}")
    for flag in re.findall(r"^  (--[\w-]+)", run(prefix / "bin/caf-node", "--help"), re.M):
        expect(flag in pages["caf-node"], f"caf-node(1) lacks {flag}")
    for key in re.findall(r"^\| `([\w.]+)` \|", run(prefix / "bin/caf-node", "--print-schema"), re.M):
        expect(f"\\fB{key}\\fR" in pages["caf-node.yaml"], f"caf-node.yaml(5) lacks {key}")


def check_completion(prefix):
    environment = {**os.environ, "PATH": f"{prefix / 'bin'}:{os.environ['PATH']}"}
    scripts = {
        "bash": 'source share/bash-completion/completions/cafctl; COMP_LINE="cafctl ord"; COMP_POINT=10; _cafctl; '
                'echo "${COMPREPLY[@]}"',
        "zsh": "fpath=(share/zsh/site-functions); autoload _cafctl; _describe() { print $offers }; "
               "words=(cafctl ord); CURRENT=2; _cafctl",
        "fish": "source share/fish/vendor_completions.d/cafctl.fish; complete -C 'cafctl ord'"}
    expect(len(list(prefix.glob("share/[bzf]*/*/*cafctl*"))) == len(scripts), "a shell has no completion")
    for shell in filter(shutil.which, scripts):
        offered = run(shell, "-c", scripts[shell], cwd=prefix, env=environment)
        expect(offered.startswith("order"), f"{shell} offers {offered!r}")


def check_backup_service(prefix, work):
    """Runs the unit's commands as systemd would, beside a node."""
    unit = (prefix / "lib/systemd/system/caf-node-backup.service").read_text().replace("$$", "$").replace("%%", "%")
    save, prune, save_history = map(shlex.split, re.findall(r"^ExecStart=(.*)", unit, re.M))
    backups = work / "backups"
    backups.mkdir()
    # After a jump of the clock all seem old. With the one that is saved here, these are a week's hourly backups.
    newest = [f"auto-recent-{hour:03}.backup" for hour in range(7 * 24 - 1)]
    for name, days in (("auto-old.backup", 61), *((name, 60) for name in newest), ("mine.backup", 62)):
        (backups / name).touch()
        os.utime(backups / name, (time.time() - days * 86400,) * 2)
    environment = {"PATH": os.environ["PATH"], "STATE_DIRECTORY": str(backups), "CAF_ADDR": str(work / "node.sock"),
                   **dict(re.findall(r"^Environment=(\w+)=(.*)", unit, re.M))}
    with subprocess.Popen([prefix / "bin/caf-node", "--config", prefix / "etc/caf-node/node.yaml",
                           "--control-port", "0", "--control-socket", work / "node.sock", "--state", work / "state"],
                          stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as node:
        try:
            wait_for("the unit saves a backup",
                     lambda: subprocess.run(save, env=environment, capture_output=True, check=False).returncode == 0)
            run(*save_history, env=environment)
            first = (backups / "history.backup").stat().st_ino
            run(*save_history, env=environment)
            expect((backups / "history.backup").stat().st_ino == first, "the history is saved twice in a day")
        finally:
            node.terminate()
    run(*prune, env=environment)
    saved, *others = sorted(os.listdir(backups))
    expect(others == [*newest, "history.backup", "mine.backup"],
           f"the unit has kept {saved} and {others}")
    run(prefix / "bin/cafctl", "backup", "inspect", backups / saved)


def tree(build, work):
    prefix = install(build, work / "a prefix")
    data, config = prefix / "share/caf-node", prefix / "etc/caf-node/node.yaml"
    check_man_pages(prefix)
    check_completion(prefix)
    check_backup_service(prefix, work)
    for program in PROGRAMS:
        headers = run("readelf", "--wide", "--dynamic", "--program-headers", prefix / "bin" / program)
        expect("BIND_NOW" in headers and "GNU_RELRO" in headers, f"{program} is not linked with full RELRO")
        symbols = run("readelf", "--wide", "--dyn-syms", prefix / "bin" / program)
        expect("__stack_chk_fail" in symbols, f"{program} is built without the stack protector")
    expect(sorted(os.listdir(data / "chaos")) == sorted(os.listdir(ROOT / "conf/chaos")), "a chaos script is missing")
    for path in (config, *data.glob("examples/*.yaml")):
        run(prefix / "bin/cafctl", "config", "validate", path)
    for kind in ("node", "cluster", "chaos"):
        expect("kind" in json.loads((data / f"schema/{kind}.schema.json").read_text())["properties"], f"no {kind}")
    expect((prefix / "share/doc/caf-node/docs/../conf/node.yaml").is_file(), "the manual's links lead nowhere")
    unit = (prefix / "lib/systemd/system/caf-node.service").read_text()
    expect(f'ExecStart="{prefix}/bin/caf-node" --config "{config}"' in unit, f"the unit is for another prefix:\n{unit}")
    config.write_text("edited\n")
    install(build, prefix)
    expect(config.read_text() == "edited\n", "a second install replaced the configuration")


def files_in(folder):
    return {path.relative_to(folder) for path in folder.rglob("*") if not path.is_dir()}


def check_demo_refusals(program, work):
    for words in (["--nodes", "0"], ["--soak", "soon"], ["--smoke", "--nodes", "2"]):
        expect("caf-node demo: error" in run(program, "demo", *words, code=2), f"{words} is not explained")
    expect("must come first" in run(program, "--name", "x", "demo", code=2), "a flag before demo is dropped")
    precious = work / "mine/state/orders"
    precious.mkdir(parents=True)
    said = run(program, "demo", "--dir", work / "mine", code=1)
    expect("is not from a demo" in said and precious.exists(), f"it took a folder with other data: {said}")
    alone = shutil.copy(program, work / "mine")
    expect("install the whole package" in run(alone, "demo", code=69), "missing scripts are not explained")


def check_home_moves(cafctl, socket):
    """Only the demo has distances to an exchange."""
    def shown():
        return run(cafctl, "--addr", socket, "pool", "show", "quotes")
    wait_for("the home is beside the exchange", lambda: "home      frankfurt-1" in shown())
    expect("moves it" not in shown(), f"a near home has a warning: {shown()}")
    run(cafctl, "--addr", socket, "conn", "move", "quotes-1", "tokyo-1", "--force")
    expect(re.search(r"and frankfurt-1 only .*`conn move quotes-1` moves it", shown()), f"no warning: {shown()}")
    said = run(cafctl, "--addr", socket, "conn", "move", "quotes-1", "--force")
    expect("live on frankfurt-1" in said, f"the home does not go to the nearest node: {said}")


def demo(build, work):
    """From a tree that was moved, in an empty folder, with the variables of a real node set."""
    prefix = install(build, work / "first").rename(work / "moved")
    check_demo_refusals(prefix / "bin/caf-node", work)
    installed, elsewhere = files_in(prefix), work / "elsewhere"
    elsewhere.mkdir()
    environment = {"PATH": os.environ["PATH"], "HOME": str(elsewhere), "TMPDIR": str(work),
                   "XDG_RUNTIME_DIR": str(work), "CAF_NODE_LOG_FILE": str(elsewhere / "real.log")}

    def orders():
        return subprocess.run([prefix / "bin/cafctl", "--addr", work / "caf-node/tokyo-1.sock", "order", "ls", "-o",
                               "json"], capture_output=True, text=True, check=False).stdout
    with subprocess.Popen([prefix / "bin/caf-node", "demo"], cwd=elsewhere, env=environment) as running:
        try:
            wait_for("the order flow trades", lambda: "demo-" in orders())
            wait_for("the example strategy trades", lambda: "maker" in orders())
            check_home_moves(prefix / "bin/cafctl", work / "caf-node/tokyo-1.sock")
            said = run(prefix / "bin/caf-node", "demo", code=1, env=environment)
            expect("another demo" in said, f"a second demo said: {said}")
        finally:
            running.send_signal(signal.SIGINT)
    expect(running.returncode == 0, f"it ended with {running.returncode} after Ctrl-C")
    expect((work / f"caf-node-demo-{os.geteuid()}/log/caf-node.log").exists(), "its logs are not in its folder")
    expect(files_in(prefix) == installed and not files_in(elsewhere), "it wrote outside its folder")


def unit(build, work):
    need("systemd-analyze")
    prefix = install(build, work / "prefix")
    units = prefix / "lib/systemd/system"
    services = [units / "caf-node.service", units / "caf-node-backup.service"]
    said = run("systemd-analyze", "verify", "--man=no", *services, units / "caf-node-backup.timer",
               units / "caf-program@.service")
    expect("caf-" not in said, f"systemd complains: {said}")
    for path in services:
        said = run("systemd-analyze", "security", "--offline=true", f"--threshold={EXPOSURE_MAX}", path)
        print(said.splitlines()[-1])


def deb(build, work):
    need("cpack", "dpkg-shlibdeps", "lintian")
    run(ROOT / "scripts/package.sh", "--from", build, "--output", work)
    package, = work.glob("caf-node_*.deb")
    said = run("lintian", "--fail-on", "error,warning", package)
    expect(not re.search(r"^[EWO]: ", said, re.M), said)
    run("dpkg-deb", "--raw-extract", package, work / "deb")
    install(build, "/usr", env={**os.environ, "DESTDIR": str(work / "cmake")})
    differs = {path.name for path in files_in(work / "deb") ^ files_in(work / "cmake") if path.parts[0] != "DEBIAN"}
    expect(differs == {"copyright", "changelog.gz", "caf-node.conf"}, f"cmake --install differs by {differs}")
    expect("/etc/caf-node/node.yaml" in (work / "deb/DEBIAN/conffiles").read_text(), "node.yaml is no conffile")
    expect("libcaf-core" in run("dpkg-deb", "--field", package, "Depends"), "the libraries are not in Depends")


if __name__ == "__main__":
    with tempfile.TemporaryDirectory(prefix="install-") as name:
        try:
            {"tree": tree, "demo": demo, "unit": unit, "deb": deb}[sys.argv[1]](sys.argv[2], pathlib.Path(name))
        except failed as why:
            sys.exit(f"install_test: {why}")
