#!/usr/bin/env python3
"""Every scenario on real nodes that uses the Python client, with the C++ client in its place; and the C++ example."""
import inspect
import os
import pathlib
import re
import subprocess

import cpp_adapter
import direct_pool
import strategy_api
import strategy_failover
import strategy_status
import strategy_stops
import strategy_ways
from gateway_rig import check_async, eventually, trading_nodes
from real_processes import expect

import cafnode

MAKER = pathlib.Path(cpp_adapter.FOLDER, "market-maker")


def scenarios_in(*modules):
    return [each for module in modules for each in vars(module).values()
            if inspect.iscoroutinefunction(each) and list(inspect.signature(each).parameters) == ["binaries"]
            and re.search(r"cafnode\.Client\(|client_of\(", inspect.getsource(each))]


async def the_example_quotes_through_the_loss_of_a_region(binaries):
    await strategy_failover.quote_through_the_loss_of_a_region(binaries, [MAKER])


async def the_example_names_what_is_wrong_and_cancels_when_it_is_stopped(binaries):
    with trading_nodes(binaries, is_alone=True) as nodes:
        secret = nodes.plan.folder / "secret"
        secret.write_text(nodes.key("maker", "--lease 60s") + "\r\n")
        right = os.environ | {"CAF_KEY": "maker", "CAF_SECRET_FILE": str(secret), "CAF_GATEWAY": nodes.url()}
        for words, wrong, said in (
                (["X", "0"], {}, "usage"), (["NO-SUCH"], {}, "does not list NO-SUCH"), ([], {"CAF_KEY": ""}, "CAF_KEY"),
                ([], {"CAF_SECRET_FILE": f"{secret}-not"}, "No such file"), ([], {"CAF_KEY": "other"}, "credentials"),
                ([], {"CAF_GATEWAY": "a:port"}, "is no address"), ([], {"CAF_GATEWAY": nodes.url(path="/v0")}, "404"),
                ([], {"CAF_GATEWAY": nodes.url().replace("ws:", "wss:"), "CAF_GATEWAY_CA": str(secret)}, "PEM")):
            done = subprocess.run([MAKER, *words], env=right | wrong, capture_output=True, text=True, timeout=20)
            expect(done.returncode in (1, 2) and said in done.stderr, f"{words} {wrong} gives {done}")
        with subprocess.Popen([MAKER], env=right) as maker:
            try:
                await eventually("it quotes", lambda: len(nodes.book()) == 2)
            finally:
                maker.terminate()
        expect(maker.returncode == 0, f"it has ended with {maker.returncode}")
        await eventually("its orders are cancelled", lambda: not nodes.book(), 10)


if __name__ == "__main__":
    cafnode.Client = cpp_adapter.Client
    check_async("cpp_client", [*scenarios_in(strategy_api, strategy_status, strategy_failover, strategy_ways,
                                             direct_pool),
                               *strategy_stops.OF_CLIENTS,
                               the_example_quotes_through_the_loss_of_a_region,
                               the_example_names_what_is_wrong_and_cancels_when_it_is_stopped])
