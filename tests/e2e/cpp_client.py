#!/usr/bin/env python3
"""Every scenario on real nodes that uses the Python client, with the C++ client in its place; and the C++ example."""
import contextlib
import inspect
import os
import pathlib
import re
import signal
import subprocess

import cpp_adapter
import direct_pool
import strategy_api
import strategy_failover
import strategy_status
import strategy_stops
import strategy_ways
from exclusive_keys import amounts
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


async def the_example_takes_turns_with_its_copy(binaries):
    with trading_nodes(binaries, is_alone=True) as nodes:
        secret = nodes.key("maker", "--exclusive --lease 2s")
        async with cafnode.Client(nodes.url(), "maker", secret) as client:
            expect(await client.ask("load") is None, "a new key has a value")
            await client.ask("save", state="kept")
        async with cafnode.Client(nodes.url(), "maker", secret) as client:
            expect(await client.ask("load") == "kept", "the saved value has not come along")
        login = os.environ | {"CAF_KEY": "maker", "CAF_SECRET": secret, "CAF_GATEWAY": nodes.url()}
        with contextlib.ExitStack() as stack:
            def start(amount):
                maker = stack.enter_context(subprocess.Popen([MAKER, "BTC-PERPETUAL", amount], env=login))
                stack.callback(maker.kill)
                return maker

            def waits():
                return any(session.get("waiting") for session in nodes.ctl("key show maker")["sessions"])
            first = start("10")
            await eventually("the first quotes", lambda: amounts(nodes) == [10, 10])
            second = start("20")
            await eventually("the second waits", waits)
            first.send_signal(signal.SIGSTOP)
            await eventually("the second quotes", lambda: amounts(nodes) == [20, 20])
            first.send_signal(signal.SIGCONT)
            await eventually("the first waits again", waits)
            second.terminate()
            await eventually("the first has the second's quotes", lambda: not waits() and 20 in amounts(nodes))
            expect(second.wait(10) == 0 and first.poll() is None, "a copy has failed")


if __name__ == "__main__":
    cafnode.Client = cpp_adapter.Client
    check_async("cpp_client", [*scenarios_in(strategy_api, strategy_status, strategy_failover, strategy_ways,
                                             direct_pool),
                               *strategy_stops.OF_CLIENTS,
                               the_example_quotes_through_the_loss_of_a_region, the_example_takes_turns_with_its_copy,
                               the_example_names_what_is_wrong_and_cancels_when_it_is_stopped])
