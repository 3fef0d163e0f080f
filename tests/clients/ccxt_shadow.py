#!/usr/bin/env python3
"""One ccxt bot gives the same results at exchange-sim and at a cluster that loses the node with the bot's order.

    ccxt_shadow.py PROGRAMS FOLDER

FOLDER and the exit status are as for run_ccxt.py. All runs in a network namespace that has only loopback.
"""
import collections
import http.client
import json
import os
import pathlib
import shutil
import subprocess
import sys
import threading

sys.dont_write_bytecode = True
sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "e2e"))
from gateway_rig import trading_nodes  # noqa: E402
from master import says  # noqa: E402
from real_cluster import FRANKFURT, SINGAPORE, TOKYO  # noqa: E402
from real_processes import exchange, expect, failed, node, wait_for  # noqa: E402
from run_ccxt import HERE, provide, skip  # noqa: E402
from shadow_client import audit  # noqa: E402

ALONE = ["unshare", "--map-root-user", "--net", "sh", "-ec", 'ip link set lo up; exec "$@"', "sh"]
BOT_SECONDS = 90


def fill_quote(market):
    (order,) = market.ask("/orders")
    status, answer = node.answer_of(http.client.HTTPConnection(market.control, timeout=5), "POST", "/market",
                                    {"action": "fill", "order_id": order["order_id"], "amount": 10})
    expect(status == 200, f"the simulator does not fill the quote: {answer}")


def run_bot(folder, market, port, key, secret, halfway):
    """What the bot prints."""
    host = f"127.0.0.1:{port}"
    command = ["node", HERE / "ccxt_bot.mjs", f"http://{host}", f"ws://{host}/ws/api/v2", key, secret]
    results = []
    with subprocess.Popen(command, env={**os.environ, "CAFNODE_CLIENTS_DIR": str(folder)}, text=True,
                          stdin=subprocess.PIPE, stdout=subprocess.PIPE) as bot:
        watchdog = threading.Timer(BOT_SECONDS, bot.kill)
        watchdog.start()
        try:
            for step, result in map(json.loads, bot.stdout):
                results.append((step, result))
                if step == "pause":
                    halfway() if result == "halfway" else fill_quote(market)
                    print(file=bot.stdin, flush=True)
            expect(bot.wait() == 0, f"the bot ended with {bot.returncode} after {results[-1:]}")
        finally:
            watchdog.cancel()
            bot.kill()
    return results


def at_exchange(binaries, folder):
    with exchange(binaries) as market:
        results = run_bot(folder, market, market.port, "sim-key", "sim-secret", lambda: None)
        return results, len(audit(market, "order_placed"))


def holders(nodes):
    return {each["name"]: each["node"] for each in nodes.ctl("pool show quotes")["connections"]}


def lose_holder(nodes, is_master):
    """Kills the node that holds the quote, and returns once the exchange has cancelled that."""
    holder = holders(nodes)[nodes.book()[0]["label"].split(".")[0]]
    expect(holder != TOKYO, "the order is at another node than the bot")
    wanted = holder if is_master else next(name for name in (SINGAPORE, FRANKFURT) if name != holder)
    if nodes.master() != wanted:
        nodes.ctl(f"master transfer {wanted}")
    wait_for(f"{wanted} is the master", lambda: nodes.master() == wanted)
    says(nodes, TOKYO, "pool ls", "healthy")
    nodes.kill(holder)
    wait_for("the exchange cancels the quote",
             lambda: any(each["reason"] == "cancel_on_disconnect" for each in audit(nodes.market, "order_cancelled")))


def check_audit(market, orders):
    """Each order is there once. Only the quote has a second attempt, for its rest, after the first has ended."""
    expect(not market.ask("/labels_used_twice") and not market.ask("/orders"), "no label twice, and nothing rests")
    stories = collections.defaultdict(list)
    for each in audit(market, "order_placed", "order_cancelled"):
        stories[tuple(each["label"].split(".")[:3])].append((each["kind"], each["amount"], each.get("reason")))
    quote, *others = stories.values()
    expect(len(stories) == orders, f"the exchange has {len(stories)} orders, not {orders}")
    expect([kind for kind, _, _ in quote] == ["order_placed", "order_cancelled"] * 2
           and quote[1][2] == "cancel_on_disconnect" and quote[3][1] == "40", f"the quote's story is {quote}")
    expect(all([kind for kind, _, _ in each].count("order_placed") == 1 for each in others), f"once each: {others}")


def at_cluster(binaries, folder, orders, is_master):
    stay = ("balance: regions", "balance: regions\n          rebalance: false")  # or one returns to the bot's node
    with trading_nodes(binaries, changes=[stay]) as nodes:
        for name, holder in holders(nodes).items():
            if holder == TOKYO:  # the bot's node must not get the order
                nodes.ctl(f"conn move {name} {SINGAPORE}")
        says(nodes, TOKYO, "pool ls", "healthy")
        secret = nodes.key("bot")
        results = run_bot(folder, nodes.market, nodes.ports[TOKYO], "bot", secret,
                          lambda: lose_holder(nodes, is_master))
        check_audit(nodes.market, orders)
        return results


def compare(binaries, folder):
    wanted, orders = at_exchange(binaries, folder)
    for step, result in wanted:
        print(f"{step}: {json.dumps(result)}"[:200], flush=True)
    for is_master in (False, True):
        got = at_cluster(binaries, folder, orders, is_master)
        differences = [f"\n  exchange {one}\n  cluster  {other}" for one, other in zip(wanted, got) if one != other]
        expect(got == wanted, "the results differ:" + "".join(differences))
        print(f"the same {len(got)} results with the loss of {'the master' if is_master else 'a follower'}", flush=True)


def main():
    binaries, folder = (pathlib.Path(each).resolve() for each in sys.argv[1:3])
    if sys.argv[3:] != ["--inside"]:
        provide(folder)
        if shutil.which("unshare") is None or subprocess.run([*ALONE, "true"]).returncode != 0:
            skip("there are no network namespaces")
        os.execvp(ALONE[0], [*ALONE, sys.executable, *sys.argv, "--inside"])
    try:
        compare(binaries, folder)
    except failed as why:
        sys.exit(f"ccxt_shadow: {why}")


if __name__ == "__main__":
    main()
