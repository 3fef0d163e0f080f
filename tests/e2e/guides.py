#!/usr/bin/env python3
"""Runs the commands of the guides, each guide on a demo of its own.

    guides.py FOLDER_OF_PROGRAMS [GUIDE...]
    guides.py FOLDER_OF_PROGRAMS examples    without a demo: the YAML is valid, and each guide with commands has a test
"""
import pathlib
import re
import sys
import tempfile
import textwrap
from typing import NamedTuple

import tutorial
from real_cluster import ROOT
from real_processes import expect, failed

COMMAND_SECONDS_MAX = 600  # freeze-every-actor takes about six minutes
NEEDS_SYSTEMD = re.compile(r"(sudo )?systemctl ")
TESTED_ELSEWHERE = {"cpp-client": "package/package_test.py", "using-the-library": "package/package_test.py",
                    "deploy": "e2e/manual_hosts.py", "operations": "e2e/emergencies.py",
                    "testnet": "e2e/testnet_guide.py", "programs": "e2e/programs.py"}


class Guide(NamedTuple):
    """What a guide leaves to its reader. Each key is a part of a command, and must occur in the guide."""

    before: dict[str, list[str]] = {}  # brings about what the first such command assumes
    instead: dict[str, str] = {}       # the demo's names, for those of the reader's hosts and versions
    after: dict[str, list[str]] = {}   # succeeds once the first such command has done what the guide says


def signal_to(node, name):
    return f'kill -{name} $(cafctl --node {node} status | grep -oP "pid \\K\\d+" | tee {node}.pid)'


def cluster_file(level):
    return f"echo 'log: {{level: {level}}}' | cat var/cluster/cluster.yaml - > cluster.yaml"


CTRL_C_AFTER = "timeout --foreground --preserve-status --signal INT"
REVOKE_MAKER = "cafctl key revoke maker"
BUY = "cafctl order place quotes buy 200 BTC-PERPETUAL --market"
ON_THE_DEMO = {
    "chaos": Guide(
        before={"validate my.yaml": ["cp example-1.yaml my.yaml"]},
        instead={"caf-chaos shim": f"{CTRL_C_AFTER} 3 caf-chaos shim",
                 "127.0.0.12:7700": "127.0.0.12:7700 | grep '^singapore-1: --cluster-address'",
                 "https://10.0.0.7:7601 --token-file operate.token --ca-file ca.crt": "tokyo-1",
                 "--trade-token-file trade.token": "",
                 "10.0.0.5:9444 --exchange-token-file sim.token":
                     "$(grep -oP '^control +http://\\K[\\d.:]+' var/log/exchange-sim.log)"}),
    "cluster-config": Guide(
        before={"plan cluster.yaml": [cluster_file("warn"), "cafctl config apply cluster.yaml --cluster",
                                      cluster_file("error")],
                "plan node.yaml": ["cp var/cluster/tokyo-1.yaml node.yaml"]},
        instead={" 41": " 2", " 42": " 3"},
        after={"apply cluster.yaml": ["cafctl --node frankfurt-1 config show | grep 'level: error'"],
               "rollback 41 --cluster": ["cafctl --node frankfurt-1 config show | grep 'level: warn'"]}),
    "dashboard": Guide(),
    "history": Guide(after={"history days": ["cafctl history fills --from yesterday"]}),
    "losses": Guide(
        after={"--max-loss": ["cafctl account show | grep '^key maker .* 500 USDT'"],
               "cafctl flatten": ["cafctl key ls | grep -E '^maker +halted +quotes +0 '"]}),
    "monitoring": Guide(),
    "risk": Guide(
        before={"key create maker": [REVOKE_MAKER],
                "position set": ["cafctl halt --pool quotes", "cafctl order cancel --all --protective"]},
        after={"limit set": ["cafctl limit ls | grep 'quotes .*BTC-PERPETUAL .*50000'"],
               "cafctl halt": ["cafctl key ls | grep -E '^maker +halted'"]}),
    "stops": Guide(
        before={"--id stop-1": [BUY]},
        after={"edit stop-1": ["cafctl order ls | grep '^stop-1 .*58500'"],
               "--pair-with": ["cafctl order show profit-1 | grep stop-1"]}),
    "strategies": Guide(
        before={"key create basis": [BUY]},
        instead={"python3 ": f"{CTRL_C_AFTER} 20 {sys.executable} >basis.log "},
        after={"basis_trade.py": ["grep 'usdt holds' basis.log", "grep 'swaps holds' basis.log"]}),
    "upgrading": Guide(
        instead={"ssh {node} systemctl restart caf-node": signal_to("{node}", "KILL")}),  # the demo starts it again
    "backup": Guide(
        before={"log recover": [signal_to("singapore-1", "STOP"), signal_to("frankfurt-1", "STOP"),
                                "cafctl log recover 2>&1 | grep -e --accept-loss"]},
        instead={"# exits with 2": "&& exit 1; test $? = 2 #",
                 "sudo ": "", "-o caf-node -g caf-node": "", "/var/lib/caf-node": "restored",
                 "/etc/caf-node/node.yaml": "var/cluster/tokyo-1.yaml --cluster here"},
        after={"backup restore": ["test -d restored/log"],
               "--accept-loss": ["cafctl node ls | grep '^tokyo-1 .*MASTER'",
                                 "kill -KILL $(cat singapore-1.pid frankfurt-1.pid)"]}),
}
STRATEGY = """import asyncio, cafnode
async def main():
    async with cafnode.Client.from_environment() as client:
{}
asyncio.run(main())
"""


def take(table, command):
    return [each for part in list(table) if part in command for each in table.pop(part)]


def follow_commands(reader, steps, guide):
    for part in (*guide.before, *guide.instead, *guide.after):
        expect(any(part in command for command, _ in steps), f"no command of the guide has '{part}'")
    before, after = dict(guide.before), dict(guide.after)
    for command, shown in steps:
        typed = command
        for part, instead in guide.instead.items():
            typed = typed.replace(part, instead)
        for each in take(before, command):
            reader.follow(each, [])
        reader.follow(typed, shown, once=True)
        for each in take(after, command):
            reader.follow(each, [])


def run_python(reader, blocks):
    (reader.folder / "example.py").write_text(STRATEGY.format(textwrap.indent("".join(blocks), " " * 8)))
    reader.follow("cafctl key create example --pool quotes --secret-file example.secret", [], once=True)
    reader.follow(f"CAF_KEY=example CAF_SECRET_FILE=example.secret {sys.executable} example.py", [], once=True)


def follow_page(name, folder, environment, manual=ROOT):
    """`manual` is the folder to which the manual's paths are relative."""
    page = (manual / f"docs/guides/{name}.md").read_text(encoding="utf-8")
    steps = [(command.replace(" clients/", f" {manual}/clients/"), shown) for command, shown in tutorial.steps_of(page)
             if not NEEDS_SYSTEMD.match(command)]
    expect(steps, f"{name}.md has no commands")
    for number, block in enumerate(tutorial.blocks_of(page, "yaml"), 1):
        (folder / f"example-{number}.yaml").write_text(block)
    with tutorial.running_demo(folder, environment, manual == ROOT) as reader:
        reader.seconds_max = COMMAND_SECONDS_MAX
        reader.follow("cafctl key ls | grep -c maker", ["4"])
        reader.follow("cafctl pool ls | grep -c healthy", ["4"])
        reader.follow("export CAF_GATEWAY=127.0.0.1:$(grep -oP 'gateway: {port: \\K\\d+' var/cluster/frank*.yaml)", [])
        follow_commands(reader, steps, ON_THE_DEMO[name])
        if blocks := tutorial.blocks_of(page, "python"):
            run_python(reader, blocks)


def check_examples(folder, binaries):
    reader = tutorial.terminal(folder, {"PATH": f"{binaries}:/usr/bin:/bin"})
    for path in (*sorted((ROOT / "docs/guides").glob("*.md")), ROOT / "docs/reference/configuration.md",
                 ROOT / "docs/reference/chaos-scripts.md"):
        page = path.read_text(encoding="utf-8")
        expect(not tutorial.steps_of(page) or path.stem in {*ON_THE_DEMO, *TESTED_ELSEWHERE},
               f"no test runs the commands of {path.name}")
        for block in tutorial.blocks_of(page, "yaml"):
            if "scrape_configs:" in block:  # Prometheus's
                continue
            program, head = "cafctl config", "kind: Node" if "exchanges:" in block else "kind: Node\nexchanges: []"
            if path.stem.startswith("chaos"):
                program, head = "caf-chaos", "kind: Chaos\nname: example"
            text = block if block.startswith("apiVersion") else f"apiVersion: caf-node/v1\n{head}\n{block}"
            (folder / f"{path.stem}.yaml").write_text(text)
            reader.follow(f"{program} validate {path.stem}.yaml", [], once=True)


def main():
    binaries = pathlib.Path(sys.argv[1]).resolve()
    for name in sys.argv[2:] or ON_THE_DEMO:
        with tempfile.TemporaryDirectory(prefix="guides-") as temporary:
            folder = pathlib.Path(temporary)
            try:
                if name == "examples":
                    check_examples(folder, binaries)
                else:
                    environment = tutorial.checkout_in(folder, binaries)
                    follow_page(name, folder, {**environment, "PYTHONPATH": str(folder / "clients/python")})
            except failed as why:
                sys.exit(f"guides: {name}: {why}")


if __name__ == "__main__":
    main()
