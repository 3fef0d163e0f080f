#!/usr/bin/env python3
"""Calls every route of real nodes, and holds all that they answer to the OpenAPI document that they serve."""
import argparse
import contextlib
import pathlib
import sys
import tempfile

TESTS = pathlib.Path(__file__).resolve().parents[1]
sys.path += [str(TESTS / "compat"), str(TESTS / "e2e")]
import cluster_calls  # noqa: E402
import judges  # noqa: E402
import node_calls  # noqa: E402
from document import Document, events_in  # noqa: E402
from programs import cluster_flags, exchange, expect, failed  # noqa: E402
from recording import Client, RecordedNode  # noqa: E402


def call_all_routes(document, start_node, single, market, bybit, member_flags):
    members = [start_node(name, cluster_calls.member_config(market), *flags) for name, flags in member_flags.items()]
    cluster_calls.call_cluster(members, market)
    for member in members:
        member.read_all(document)
    cluster_calls.lose_majority(members)

    # A recovery is refused for the next ten seconds, so other work goes here.
    faults = list(document.own_faults())
    expect(not faults, "the document is broken:\n" + "\n".join(faults))
    node_calls.call_single(single, market)
    single.read_all(document)
    proxied = start_node("osaka-1", node_calls.proxied_config(bybit))
    node_calls.call_proxied(proxied, bybit)
    proxied.read_all(document)

    survivor = members[0]
    survivor.read_all(document)
    cluster_calls.recover(survivor)
    survivor.read_all(document)
    survivor.change("POST", "alarms/acknowledge?who=anna&why=test")
    survivor.change("GET", "events?kind=alarm_acknowledged")


def check(binaries, work, stack):
    def start_node(name, config, *flags, home=None):
        home = work / (home or name)
        home.mkdir(mode=0o700, exist_ok=True)
        (home / "node.yaml").write_text(config)
        return Client(stack.enter_context(RecordedNode(calls, binaries, home, name, "--allow-chaos", *flags)))

    calls = []
    market = stack.enter_context(exchange(binaries))
    bybit = stack.enter_context(exchange(binaries, "--venue", "bybit"))
    single = start_node("tokyo-1", node_calls.single_config(market), home="single")
    single.node.wait_until_up()
    document = Document(single.change("GET", "openapi.json"))
    call_all_routes(document, start_node, single, market, bybit, cluster_flags(binaries, work))
    faults = {*judges.event_kinds_agree(document, single.node),
              *judges.handlers_know_the_fields(document, calls, single.node),
              *judges.spoiled_responses_are_noticed(document, single.node),
              *judges.spoiled_documents_are_noticed(),
              *judges.all_routes_are_reached(document, calls),
              *judges.bodies_fit(document, calls),
              *judges.responses_fit(document, calls)}  # last, since the others add to the calls
    kinds = {event["kind"] for call in calls for event in events_in(call.content)}
    print(f"{len(calls)} responses, {len(document.operations)} routes, {len(kinds)} of {len(document.events)} kinds of "
          "events")
    return faults


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--bin", required=True, type=pathlib.Path, help="the folder of the programs")
    binaries = parser.parse_args().bin.resolve()
    try:
        with tempfile.TemporaryDirectory(prefix="api-") as folder, contextlib.ExitStack() as stack:
            faults = check(binaries, pathlib.Path(folder), stack)
    except failed as why:
        sys.exit(f"described: {why}")
    if faults:
        sys.exit("described: the nodes and control/api_tables disagree:\n" + "\n".join(sorted(faults)))


if __name__ == "__main__":
    main()
