"""Deploys three hosts without root by the commands of docs/guides/deploy.md, changes the pool under order
flow, backs up, loses every disk, and restores. The exchange's records say whether an order was lost or doubled.

    deploy.py FOLDER_OF_PROGRAMS
"""
import collections
import concurrent.futures
import contextlib
import http.client
import itertools
import json
import os
import signal
import ssl
import threading

import manual_hosts
from real_processes import expect, wait_for

FOLDER = "/home/trader/caf-node"
CONFIG = f"--config {FOLDER}/node.yaml"


class Trader:
    """Places resting orders at each node in turn, over TLS with the trade token."""

    def __init__(self, site):
        self.trust = ssl.create_default_context(cafile=site.folder / "desk/operator/ca.crt")
        self.token = (site.folder / "desk/operator/trade.token").read_text().strip()
        self.hosts, self.placed = itertools.cycle(site.hosts), set()
        self.amounts = itertools.count(10, 10)

    def offer(self, amount, target):
        order = {"id": f"order-{amount}", "connection": target, "side": "buy", "amount": str(amount),
                 "instrument": "BTC-PERPETUAL", "price": "30000"}
        connection = http.client.HTTPSConnection(next(self.hosts).address, 7601, context=self.trust, timeout=20)
        with contextlib.closing(connection):
            connection.request("POST", "/api/v1/orders", json.dumps(order),
                               {"Content-Type": "application/json", "Authorization": f"Bearer {self.token}"})
            answer = connection.getresponse()
            said = answer.read().decode()
        if answer.status >= 300:
            print(f"order-{amount} is asked for again after {answer.status}: {said[:200]}", flush=True)
        return answer.status < 300

    def place(self, target="quotes"):
        amount = next(self.amounts)
        wait_for(f"order-{amount} is placed", lambda: self.offer(amount, target))
        self.placed.add(amount)

    def wait_for_more(self):
        wanted = len(self.placed) + 6
        wait_for("orders flow", lambda: len(self.placed) >= wanted)

    @contextlib.contextmanager
    def flow(self):
        ended = threading.Event()

        def keep_placing():
            while not ended.wait(0.3):  # within the exchange's rate limit
                self.place()
        with concurrent.futures.ThreadPoolExecutor(1) as thread:
            placing = thread.submit(keep_placing)
            try:
                self.wait_for_more()
                yield
                self.wait_for_more()
            finally:
                ended.set()
            placing.result()


def edit(site, old, new):
    file = site.folder / "desk/cluster.yaml"
    expect(old in file.read_text(), f"cluster.yaml has no {old}")
    file.write_text(file.read_text().replace(old, new))


def wait_for_pool(site, count):
    healthy = f"{count} connections, {count} healthy"
    wait_for(healthy, lambda: healthy in site.run("cafctl pool show quotes", check=False))


def deploy(site):
    (((_, init),),) = manual_hosts.blocks_of("Without root")
    expect("healthy" in site.follow(site.init(init)), "the last archive has not waited for the pool")
    site.follow(manual_hosts.blocks_of("A first order and a strategy")[0][:1])
    wait_for_pool(site, 3)
    said = site.hosts[-1].run(f"cafctl doctor {CONFIG}")
    expect(f"{manual_hosts.TESTNET}:443 answers over verified TLS" in said, f"the doctor misses the exchange:\n{said}")


def change_pool(site, exchange, trader):
    with trader.flow():
        for old, new in ((3, 5), (5, 2)):
            trader.place(f"quotes-{old}")  # the connection that a smaller pool gives up
            before = exchange.book()
            edit(site, f"count: {old}", f"count: {new}")
            site.follow(manual_hosts.blocks_of("Change the configuration")[0])
            wait_for_pool(site, new)
            wait_for("resting orders are as they were", lambda: before.items() <= exchange.book().items())
            trader.wait_for_more()
    wait_for("every order rests once", lambda: exchange.book().keys() == trader.placed)
    expect(set(exchange.placements().values()) == {1}, "an order lost its place in the queue")


def renew_certificates(site, trader):
    """SIGHUP also rereads the host's own file, which has no exchange: the pushed one must stay."""
    with trader.flow():
        for host in site.hosts:
            file = site.folder / f"desk/hosts/{host.name}/control.pem"
            site.run(f"cafctl tls renew {file} --ca-key-file desk/authority/ca.key")
            host.receive(file)
            host.run(f"mv control.pem {FOLDER}")
            os.kill(host.node(), signal.SIGHUP)
            wait_for("the new one is served",
                     lambda: ssl.get_server_certificate((host.address, 7601)) in file.read_text())
    wait_for_pool(site, 2)


def lose_and_restore(site, exchange, trader):
    first, filled = site.hosts[0], min(trader.placed)
    with trader.flow():
        print(first.run("cafctl backup save desk.backup; cafctl backup inspect desk.backup"))
    exchange.ask("/market", {"action": "fill", "order_id": exchange.book()[filled], "amount": filled})
    exchange.ask("/faults", {"type": "no_cod"})  # or the exchange would cancel them all, and nothing could be lost
    before = exchange.book()
    nodes = [host.node() for host in site.hosts]
    for node in nodes:
        os.kill(node, signal.SIGKILL)
    for host, node in zip(site.hosts, nodes):
        os.waitpid(node, 0)  # This process has the id 1, so it adopts every orphan.
        host.run(f"mv {FOLDER}/state lost-state; rm /tmp/caf-node-*/*.sock")
    print(first.run(f"cafctl backup restore desk.backup --state {FOLDER}/state {CONFIG}"))
    for host in site.hosts:
        host.run(f"setsid -f caf-node {CONFIG} --state {FOLDER}/state >> {FOLDER}/node.log 2>&1")
    site.wait_for_cluster()
    wait_for("all vote again", lambda: site.run("cafctl node ls").count(" voter ") == 3)
    wait_for_pool(site, 2)
    wait_for("the fill is found", lambda: f"order-{filled}" in site.run("cafctl fills", check=False))
    site.run("cafctl resume --all")
    with trader.flow():
        expect(before.items() <= exchange.book().items(), "a resting order did not outlast the restore")
    wait_for("every order rests once", lambda: exchange.book().keys() == trader.placed - {filled})


def story(site):
    exchange = site.exchange
    deploy(site)
    trader = Trader(site)
    change_pool(site, exchange, trader)
    renew_certificates(site, trader)
    lose_and_restore(site, exchange, trader)
    expect(not exchange.ask("/labels_used_twice"), "a label was used twice")
    exchange.process.terminate()  # which completes its audit log
    exchange.process.wait()
    expect(exchange.placements() == collections.Counter(trader.placed), "an order was placed again")
    print(f"{len(trader.placed)} orders, each placed once")


if __name__ == "__main__":
    manual_hosts.main(story)
