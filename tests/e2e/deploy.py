"""Deploys three hosts without root by the commands of docs/guides/deploy.md, pushes a pool, changes it under order
flow, backs up, loses every disk, and restores. The exchange's records say whether an order was lost or doubled.

    deploy.py FOLDER_OF_PROGRAMS
"""
import collections
import concurrent.futures
import contextlib
import http.client
import itertools
import json
import signal
import ssl
import subprocess
import threading

import manual_hosts
import real_processes
import testnet_guide
from real_processes import expect, wait_for

EXCHANGE = "10.0.0.3"
FOLDER = "/home/trader/caf-node"
CONFIG = f"--config {FOLDER}/node.yaml"
FIRST_AMOUNT = 10  # of the page's own order


class Exchange:
    """The simulator, with TLS, at an address of its own."""

    def __init__(self, site):
        site.run(f"ip address add {EXCHANGE}/24 dev wire; cafctl cluster init market exchange,x,{EXCHANGE}")
        self.audit = site.folder / "audit.jsonl"
        self.authority = (site.folder / "market/operator/ca.crt").rename(site.folder / "exchange.crt")
        certificate = site.folder / "market/hosts/exchange/control.pem"
        self.process = subprocess.Popen(
            ["exchange-sim", "--address", EXCHANGE, "--tls", "--cert", certificate, "--key", certificate, "--audit",
             self.audit], env=manual_hosts.ENVIRONMENT, stdout=subprocess.DEVNULL)

    def ask(self, path, body=None):
        connection = http.client.HTTPConnection("127.0.0.1:9444", timeout=20)
        status, answer = real_processes.node.answer_of(connection, "POST" if body else "GET", path, body)
        expect(status < 300, f"the simulator answered {path} with {answer}")
        return answer

    def book(self):
        """The open orders by amount, which is different for each order of the test."""
        orders = self.ask("/orders")
        book = {int(float(each["amount"])): each["order_id"] for each in orders}
        expect(len(book) == len(orders), f"an order rests twice: {orders}")
        return book

    def placements(self):
        """How often each order was placed. No two placements of one may ever have been open together."""
        placed, resting = collections.Counter(), {}
        for line in map(json.loads, self.audit.read_text().rpartition("\n")[0].splitlines()):
            if line.get("label", "").startswith(("check", "cafmark")):  # of `exchange check`, and markers
                continue
            if line["kind"] == "order_placed":
                amount = int(float(line["amount"]))
                expect(amount not in resting.values(), f"an order was doubled: {line}")
                placed[amount] += 1
                resting[line["order_id"]] = amount
            elif line["kind"] == "order_cancelled":  # a filled one stays: it must never come again
                resting.pop(line["order_id"], None)
        return placed


class Trader:
    """Places resting orders at each node in turn, over TLS with the trade token."""

    def __init__(self, site):
        self.trust = ssl.create_default_context(cafile=site.folder / "desk/operator/ca.crt")
        self.token = (site.folder / "desk/operator/trade.token").read_text().strip()
        self.hosts, self.placed = itertools.cycle(site.hosts), set()
        self.amounts = itertools.count(FIRST_AMOUNT + 10, 10)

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


def without_root(block):
    """What "Without root" says about the other sections."""
    own = "-g caf-node -m 0640 -t /etc/caf-node", f"-m 0600 -t {FOLDER}"
    return [(is_on_host, line.removeprefix("sudo ").replace(*own)) for is_on_host, line in block]


def edit(site, old, new):
    file = site.folder / "desk/cluster.yaml"
    expect(old in file.read_text(), f"cluster.yaml has no {old}")
    file.write_text(file.read_text().replace(old, new))


def wait_for_pool(site, count):
    healthy = f"{count} connections, {count} healthy"
    wait_for(healthy, lambda: healthy in site.run("cafctl pool show quotes", check=False))


def deploy(site):
    """Returns the command that starts a node."""
    (((_, init), *commands, doctor),) = manual_hosts.blocks_of("Without root")
    site.expect_printed(site.run(init), commands)
    for host in site.hosts:
        site.follow([*commands[:2], doctor, commands[2]], host)
    site.follow(manual_hosts.blocks_of("A three-node cluster")[-1][:1])
    site.wait_for_cluster()
    return commands[2][1]


def push_pool(site, exchange):
    secrets, push, _ = map(without_root, manual_hosts.blocks_of("The first push"))
    edit(site, "wss://test.deribit.com/ws/api/v2",
         f"wss://{EXCHANGE}:9443/ws/api/v2\n    url.ca_file: /home/trader/exchange.crt")
    site.run("echo sim-key > deribit.id; echo sim-secret > deribit.secret")
    for host in site.hosts:
        host.receive(exchange.authority)
        site.follow(secrets, host)
    site.run("cafctl config apply desk/cluster.yaml --cluster || test $? = 4")
    expect(not exchange.ask("/connections"), "a token was enough to add an exchange")
    # The simulator is neither on the host itself nor a known testnet.
    site.follow([(is_on_host, line.replace("exchange check", "exchange check --live")) for is_on_host, line in push])
    wait_for_pool(site, 3)
    said = site.hosts[-1].run(f"cafctl doctor {CONFIG}")
    expect(f"{EXCHANGE}:9443 answers over verified TLS" in said, f"the doctor misses the pushed exchange:\n{said}")


def trade_by_hand(site, exchange):
    commands, exports = manual_hosts.blocks_of("A first order and a strategy")
    site.follow(commands)
    expect(not exchange.book(), "the first order was not cancelled")
    site.run("\n".join([f"export PYTHONPATH={manual_hosts.ROOT / 'clients/python'}", *(line for _, line in exports),
                        f"/usr/bin/python3 -B -c '{testnet_guide.LOGS_IN}'"]))


def change_pool(site, exchange, trader):
    with trader.flow():
        for old, new in ((3, 5), (5, 2)):
            trader.place(f"quotes-{old}")  # the connection that a smaller pool gives up
            before = exchange.book()
            edit(site, f"count: {old}", f"count: {new}")
            site.follow(manual_hosts.blocks_of("The first push")[-1])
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
            host.node.send_signal(signal.SIGHUP)
            wait_for("the new one is served",
                     lambda: ssl.get_server_certificate((host.address, 7601)) in file.read_text())
    wait_for_pool(site, 2)


def lose_and_restore(site, exchange, trader, start):
    first, filled = site.hosts[0], min(trader.placed)
    with trader.flow():
        print(first.run("cafctl backup save desk.backup; cafctl backup inspect desk.backup"))
    exchange.ask("/market", {"action": "fill", "order_id": exchange.book()[filled], "amount": filled})
    exchange.ask("/faults", {"type": "no_cod"})  # or the exchange would cancel them all, and nothing could be lost
    before = exchange.book()
    for host in site.hosts:
        host.node.kill()
    for host in site.hosts:
        host.node.wait()
        host.run(f"mv {FOLDER}/state lost-state; rm /tmp/caf-node-*/*.sock")
    print(first.run(f"cafctl backup restore desk.backup --state {FOLDER}/state {CONFIG}"))
    for host in site.hosts:
        host.follow(start)
    site.wait_for_cluster()
    wait_for("all vote again", lambda: site.run("cafctl node ls").count(" voter ") == 3)
    wait_for_pool(site, 2)
    wait_for("the fill is found", lambda: f"order-{filled}" in site.run("cafctl fills", check=False))
    site.run("cafctl resume --all")
    with trader.flow():
        expect(before.items() <= exchange.book().items(), "a resting order did not outlast the restore")
    wait_for("every order rests once", lambda: exchange.book().keys() == trader.placed - {filled})


def story(site):
    exchange = Exchange(site)
    start = deploy(site)
    push_pool(site, exchange)
    trade_by_hand(site, exchange)
    trader = Trader(site)
    change_pool(site, exchange, trader)
    renew_certificates(site, trader)
    lose_and_restore(site, exchange, trader, start)
    expect(not exchange.ask("/labels_used_twice"), "a label was used twice")
    exchange.process.terminate()  # which completes its audit log
    exchange.process.wait()
    expect(exchange.placements() == collections.Counter({FIRST_AMOUNT, *trader.placed}), "an order was placed again")
    print(f"{len(trader.placed)} orders, each placed once")


if __name__ == "__main__":
    manual_hosts.main(story)
