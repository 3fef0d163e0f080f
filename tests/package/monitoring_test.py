#!/usr/bin/env python3
"""The shipped alert rules and dashboard, against promtool and against the /metrics of a real cluster.

    monitoring_test.py rules | monitoring_test.py metrics FOLDER_OF_PROGRAMS | monitoring_test.py scrape FOLDER
"""
import contextlib
import json
import os
import pathlib
import random
import re
import shutil
import subprocess
import sys
import tempfile
import urllib.request

HERE = pathlib.Path(__file__).resolve().parent
sys.path.append(str(HERE.parent / "e2e"))
from egress_rig import proxied  # noqa: E402
from real_cluster import ALL, ROOT, TOKYO, free_ports, ground, regions  # noqa: E402
from real_processes import exchange, expect, failed, wait_for  # noqa: E402

RULES = ROOT / "packaging/monitoring/alerts.yml"
DASHBOARD = json.loads((ROOT / "packaging/monitoring/dashboard.json").read_text())
QUERIES = [target["expr"] for panel in DASHBOARD["panels"] for target in panel.get("targets", [])]
SELECTOR = re.compile(r"\b((?:caf_node|process)_\w+)(?:\{([^}]*)\})?")
SKIPPED = 77


def promtool(*words):
    done = subprocess.run(["promtool", *words], capture_output=True, text=True, check=False)
    expect(done.returncode == 0, f"promtool {words}: {done.stdout}{done.stderr}")


def rules():
    links = re.findall(r"runbook: ([\w/.-]+)#?(.*)", RULES.read_text())
    expect(len(links) == RULES.read_text().count("- alert:"), "a rule names no part of the manual")
    for page, anchor in links:
        titles = re.findall(r"^#+ (.*)", (ROOT / "docs" / page).read_text(), re.MULTILINE)
        expect(not anchor or anchor in [each.lower().replace(" ", "-") for each in titles], f"no {page}#{anchor}")
    if not shutil.which("promtool"):
        print("there is no promtool; scripts/setup.sh --full installs it")
        sys.exit(SKIPPED)
    cases = HERE / "alerts_test.yml"
    promtool("test", "rules", cases)
    untested = set(re.findall(r"- alert: (\w+)", RULES.read_text())) - set(
        re.findall(r"alertname: (\w+)\n +exp_alerts", cases.read_text()))
    expect(not untested, f"no test makes these fire: {untested}")
    records = [{"record": f"panel{number}", "expr": query.replace("$__rate_interval", "1m")}
               for number, query in enumerate(QUERIES)]
    with tempfile.NamedTemporaryFile("w") as file:
        json.dump({"groups": [{"name": "dashboard", "rules": records}]}, file)
        file.flush()
        promtool("check", "rules", file.name)


def wanted_series():
    """Each metric that is named, with the label values that it is selected by."""
    texts = [RULES.read_text(), *QUERIES, *(each["query"] for each in DASHBOARD["templating"]["list"])]
    return {(name, tuple(each for each in re.findall(r'(\w+)!?=("\w+")', labels) if each[0] != "job"))
            for text in texts for name, labels in SELECTOR.findall(text)}


def missing_in(scraped, wanted):
    samples = [line for line in scraped.splitlines() if not line.startswith("#")]
    return sorted((name, labels) for name, labels in wanted if not any(
        re.match(rf"{name}[ {{]", line) and all(f"{label}={value}" in line for label, value in labels)
        for line in samples))


def scrape_with_a_proxy(binaries):
    """Of a node whose file of proxies has one that needs no server."""
    with proxied(binaries) as rig:
        line = {"id": "line", "type": "direct", "source_address": "127.0.0.2"}
        rig.egress["file"] = rig.write("proxies.json", [line])
        rig.start()
        rig.wait_until_live()
        return rig.call(TOKYO, "GET", "/metrics")[1]


def check_risk_figures(scrapes):
    """Of a long position of 1,000 USD without a stop, in a large account."""
    for series, least, most in (('exposure{coin="BTC",currency="USD"}', 999, 1001),
                                ('position_unprotected_ratio{scope="pool:quotes"', 1, 1),
                                ('day_profit{scope="all"', -20, 20),
                                ('limit_used_ratio{scope="pool:quotes",limit="loss"}', 0, 0.001),
                                ("liquidation_distance_ratio", 0.9, 1)):
        found = [float(line.split()[-1]) for line in "".join(scrapes).splitlines()
                 if line.startswith("caf_node_" + series)]
        expect(len(found) == 1 and least <= found[0] <= most, f"one node should report {series}: {found}")


def metrics(binaries):
    wanted = wanted_series()
    expect(len(wanted) > 30, f"only these were read from the files: {wanted}")
    with_a_proxy = scrape_with_a_proxy(binaries)
    os.environ.update(regions.POOL_SECRET)
    with exchange(binaries) as market, ground(binaries, market) as cluster:
        rule = "{instrument: ETH-PERPETUAL, to_pool: quotes, to_instrument: BTC-PERPETUAL, size: amount}"
        pool = regions.POOL.replace("durability: direct", f"hedges: [{rule}]")
        cluster.plan.watcher_command(cluster.member(TOKYO), market.port, pool + "cluster: {lease: 400ms}\n")
        for name in ALL:
            cluster.start(name)
        cluster.wait([TOKYO], dict.fromkeys(ALL, "up"))
        # Some series begin with their first event.
        wait_for("an order is placed", lambda: cluster.ask(
            TOKYO, "order", "place", "--id", "one", "quotes", "buy", "10", "BTC-PERPETUAL",
            "--price", "50000")[0] == 0)
        wait_for("a loss limit is set", lambda: cluster.ask(
            TOKYO, "limit", "set", "--pool", "quotes", "--max-loss", "1000000", "--loss-currency", "USD")[0] == 0)
        wait_for("a position is opened", lambda: cluster.ask(
            TOKYO, "order", "place", "--id", "two", "quotes", "buy", "1000", "BTC-PERPETUAL", "--market")[0] == 0)
        wait_for("a connection is closed", lambda: cluster.ask(TOKYO, "conn", "close", "prices")[0] == 0)
        missing, scrapes = [], []

        def all_exist():
            scrapes[:] = [cluster.call(name, "GET", "/metrics")[1] for name in ALL]
            missing[:] = missing_in("".join([with_a_proxy, *scrapes]), wanted)
            return not missing
        try:
            wait_for("every series exists", all_exist)
        except failed:
            raise failed(f"no node has {missing}") from None
        check_risk_figures(scrapes)
    print(f"{len(wanted)} series exist")


def expect_scraped(binaries, prometheus_file, node_files, *flags):
    """Starts Prometheus and the nodes, and waits until it has their metrics and the shipped rules."""
    web_address = f"127.0.0.1:{free_ports(1)[0]}"
    commands = [[binaries / "caf-node", "--config", file, "--state", file.with_name("state"), "--control-socket", "off",
                 *flags] for file in node_files]
    # Debian's default folder would have the series of earlier runs.
    commands.append(["prometheus", f"--config.file={prometheus_file}", f"--web.listen-address={web_address}",
                     "--storage.tsdb.path=data"])
    with tempfile.TemporaryDirectory() as data, contextlib.ExitStack() as running:
        for command in commands:
            process = running.enter_context(
                subprocess.Popen(command, cwd=data, env={**os.environ, "CAF_NODE_GATEWAY_ENABLED": "false"}))
            running.callback(process.terminate)

        def answer(query):
            return subprocess.run(["promtool", "query", "instant", f"http://{web_address}", query],
                                  capture_output=True, text=True, check=False).stdout
        wait_for(f"Prometheus has the metrics by {prometheus_file}",
                 lambda: answer("caf_node_build_info").count('job="caf-node') == len(node_files))
        with urllib.request.urlopen(f"http://{web_address}/api/v1/rules") as loaded:
            expect(json.load(loaded)["data"]["groups"], f"{prometheus_file} loads no rules")


def scrape_package(binaries, folder):
    """Only the folders and the port differ from the package's files."""
    control_port = str(free_ports(1)[0])
    (folder / "metrics.token").touch(0o600)
    (folder / "metrics.token").write_text("a-token-for-the-metrics")
    (folder / "prometheus.yml").write_text(
        RULES.with_name("prometheus.yml").read_text().replace("/etc/caf-node", str(folder))
        .replace("/usr/share/caf-node/monitoring", str(RULES.parent)).replace("7601", control_port))
    shutil.copy(ROOT / "packaging/node.yaml", folder)
    expect_scraped(binaries, folder / "prometheus.yml", [folder / "node.yaml"], "--control-port", control_port)


def scrape_testnet_node(binaries, folder):
    """Only the port differs from what `cafctl init` has written."""
    control_port, exchange_port = map(str, free_ports(2))
    (folder / "key").touch(0o600)
    (folder / "key").write_text("sim-key")
    subprocess.run([binaries / "cafctl", "init", "--venue", "deribit", "--testnet", "--no-check", "--folder", "made",
                    "--url", f"ws://127.0.0.1:{exchange_port}", "--id-file", "key", "--secret-file", "key"],
                   cwd=folder, check=True)
    written = folder / "made/prometheus.yml"
    written.write_text(written.read_text().replace(":7601", f":{control_port}"))
    expect_scraped(binaries, written, [folder / "made/node.yaml"], "--control-port", control_port)


def scrape_cluster(binaries, folder):
    network = f"127.{random.randrange(1, 255)}.{random.randrange(255)}"  # The usual ports are free there.
    for words in (["init", "desk", f"n1,a,{network}.1", "--install-dir", f"{folder}/desk/hosts/{{node}}"],
                  ["add", "desk", f"n2,b,{network}.2"]):
        subprocess.run([binaries / "cafctl", "cluster", *words], cwd=folder, check=True)
    expect_scraped(binaries, folder / "desk/operator/prometheus.yml",
                   [folder / f"desk/hosts/{name}/node.yaml" for name in ("n1", "n2")])


def scrape(binaries):
    if not shutil.which("prometheus"):
        print("there is no prometheus; scripts/setup.sh --full installs it")
        sys.exit(SKIPPED)
    for set_up in scrape_package, scrape_testnet_node, scrape_cluster:
        with tempfile.TemporaryDirectory() as folder:
            set_up(binaries, pathlib.Path(folder))


if __name__ == "__main__":
    try:
        {"rules": rules, "metrics": metrics, "scrape": scrape}[sys.argv[1]](
            *(pathlib.Path(each).resolve() for each in sys.argv[2:]))
    except failed as why:
        sys.exit(f"monitoring: {why}")
