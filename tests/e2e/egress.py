#!/usr/bin/env python3
"""Real nodes reach the simulator through real proxies. After each part, its log shows that no address has passed a
fifth of its limits, and that none was the node's own."""
import concurrent.futures
import json
import os
import pathlib
from unittest import mock

from egress_rig import (PASSWORDS, PRICES, SOCKETS_MAX, TICKER, USERNAME, expect_no_password, proxied,
                        skip_without_proxies)
from real_cluster import ALL, TOKYO
from real_processes import check, expect, wait_for

KINDS = ("socks5", "http", "https")


def address_of(entry):
    return entry["peer"].rsplit(":", 1)[0]


def subscribers(rig, channel):
    """The address of each socket that has such a channel, as the simulator sees it."""
    return sorted(address_of(each) for each in rig.market.ask("/connections")
                  if any(name.startswith(channel) for name in each["channels"]))


def wait_for_prices(rig, name="prices"):
    before = rig.connection(name)["frames_in"]
    wait_for(f"{name} gets market data", lambda: rig.connection(name)["frames_in"] > before + 2)


def start_with_an_order(rig):
    """Gives the proxy of the order's connection, once each proxy could take over."""
    rig.start()
    rig.wait_for_state("ready", *rig.proxies.values())
    rig.wait_until_live()
    rig.place("rests")
    return wait_for("the connection has a proxy", lambda: rig.proxy_of("orders"))


def trade_through_each_kind(binaries, tls):
    with proxied(binaries, *KINDS, tls=tls) as rig:
        rig.connections.clear()
        for entry in rig.egress["proxies"]:
            kind = entry["group"] = entry["type"]
            rig.connections += [{"name": kind, "egress": kind}, {"name": f"{kind}-prices", "egress": kind, **PRICES}]
        rig.exchange["egress"] = "socks5"
        rig.start()
        rig.wait_until_live()
        for kind in KINDS:
            rig.place(f"through-{kind}", kind)
            wait_for_prices(rig, f"{kind}-prices")
        addresses = sorted(each.address for each in rig.proxies.values())
        expect(subscribers(rig, "user.orders") == addresses == subscribers(rig, TICKER), "each uses its own group")
        expect(len(rig.market.book()) == 3, "three orders rest")
        listed = rig.ctl("egress ls")
        expect(all(name in listed for name in rig.proxies), f"cafctl lists every proxy: {listed}")
        expect(all(each["active"] and each["latency_us"] > 0 for each in rig.routes().values()), f"{rig.routes()}")
        rig.ctl("egress check")


def every_kind_carries_orders_and_prices(binaries, _):
    trade_through_each_kind(binaries, tls=True)


def every_kind_works_without_tls(binaries, _):
    trade_through_each_kind(binaries, tls=False)


def a_key_uses_only_the_addresses_on_its_list(binaries, _):
    with proxied(binaries, "socks5") as rig, mock.patch.dict(os.environ, CAF_DERIBIT_CLIENT_ID="listed"):
        line = {"id": "line", "type": "direct", "source_address": "127.0.0.21", "role": "backup"}
        rig.egress["proxies"].append(line)
        rig.market.tell("POST", "/keys", account="sim-key", client_id="listed", client_secret="sim-secret",
                        addresses=[line["source_address"]])
        rig.start()
        rig.wait_until_live()
        rig.place("rests")
        expect(subscribers(rig, "user.orders") == [line["source_address"]], "orders take the backup, a source address")
        expect(subscribers(rig, TICKER) == ["127.0.0.11"], "market data takes the primary")
        wait_for("the refusal is shown", lambda: rig.routes()["socks5-11"]["logins_refused"] == ["orders"])


def a_changed_allow_list_stops_the_key_on_that_address_only(binaries, _):
    with proxied(binaries, "socks5", "http") as rig:
        first = start_with_an_order(rig)
        other, = (each for each in rig.proxies.values() if each is not first)
        wait_for("both have the key", lambda: all(each["logins_accepted"] for each in rig.routes().values()))
        rig.market.tell("POST", "/keys", account="sim-key", client_id="sim-key", client_secret="sim-secret",
                        addresses=[other.address])
        rig.ctl("conn close orders")
        wait_for("the session is on the listed address", lambda: subscribers(rig, "user.orders") == [other.address])
        wait_for("its order is restored", lambda: len(rig.market.log("order_placed")) == 2)
        expect(rig.routes()[first.id]["logins_refused"] == ["orders"] and rig.events("egress_banned"), "it is told")


def a_drain_waits_for_orders_that_a_move_would_cancel(binaries, _):
    with proxied(binaries, "socks5", "http") as rig:
        drained = start_with_an_order(rig)
        rig.ctl("order place --id brief orders buy 10 BTC-PERPETUAL --price 49000 --after-loss cancel")
        before = rig.market.book()
        wait_for("both have the key", lambda: all(each["logins_accepted"] for each in rig.routes().values()))
        rig.ctl(f"egress drain {drained.id} --wait 3s", code=7)
        expect(rig.market.book() == before and subscribers(rig, "user.orders") == [drained.address], "it has stayed")
        expect(rig.routes()[drained.id]["waiting_for_orders"] == ["orders"], "the drain says what it waits for")
        rig.ctl("order cancel orders brief")
        wait_for("it moves then", lambda: subscribers(rig, "user.orders") not in ([], [drained.address]))
        expect(rig.market.book() == before[:1], "and keeps its other order")
        wait_for("it is live", lambda: rig.connection("orders")["phase"] == "live")
        rig.ctl("order place orders buy 10 BTC-PERPETUAL --price 48000 --after-loss cancel")
        second = rig.proxy_of("orders")
        rig.ctl(f"egress drain {drained.id} --undo")
        rig.ctl(f"egress drain {second.id} --wait 0s")
        rig.ctl("conn close orders")
        wait_for("an operator can force it", lambda: subscribers(rig, "user.orders") == [drained.address])


def a_push_ends_only_once_connections_have_moved(binaries, _):
    with proxied(binaries, "socks5") as rig:
        start_with_an_order(rig)
        before, new = rig.market.book(), rig.add_proxy("http")
        rig.egress["proxies"][:] = [new.entry()]
        rig.ctl(f"config apply {rig.write('next.yaml', rig.config)}")
        expect(rig.routes()[new.id]["connections"].count("orders") == 1, "the session is on the new proxy")
        expect(rig.connection("orders")["phase"] == "live" and rig.market.book() == before, "live, with its order")


def a_killed_proxy_loses_no_order(binaries, _):
    with proxied(binaries, *KINDS, tls=True) as rig:
        start_with_an_order(rig)
        for _ in range(2):
            lost, before = wait_for("it has a proxy", lambda: rig.proxy_of("orders")), rig.market.book()
            lost.kill()
            wait_for("the order is restored", lambda: len(book := rig.market.book()) == 1 and book != before)
            expect(subscribers(rig, "user.orders") not in ([], [lost.address]), "on another address")
            rig.wait_for_state("ejected", lost)
            rig.wait_until_live()
            wait_for_prices(rig)
            lost.start()
            rig.wait_for_state("ready", lost)
        expect(len(rig.market.log("order_placed")) == 3, "it was restored once for each loss")
        expect(not rig.market.ask("/labels_used_twice"), "no order was placed twice")


def drain_keeps_orders_and_rotate_moves_prices(binaries, _):
    with proxied(binaries, *KINDS) as rig:
        drained, before = start_with_an_order(rig), rig.market.book()
        rig.ctl(f"egress drain {drained.id}")
        wait_for("the session has moved", lambda: subscribers(rig, "user.orders") not in ([], [drained.address]))
        rig.wait_until_live()
        expect(rig.market.book() == before and len(rig.market.log("order_placed")) == 1, "the order has its place")
        expect("draining" in rig.ctl(f"egress show {drained.id}"), "the proxy is shown as drained")
        rig.ctl(f"egress drain {drained.id} --undo")
        rig.wait_for_state("ready", drained)
        prices, orders = subscribers(rig, TICKER), subscribers(rig, "user.orders")
        rig.ctl("egress rotate")
        wait_for("market data has moved", lambda: len(now := subscribers(rig, TICKER)) == 1 and now != prices)
        wait_for_prices(rig)
        expect(subscribers(rig, "user.orders") == orders, "the session with orders has stayed")
        rig.ctl("order cancel rests")
        wait_for("the adopted order is cancelled", lambda: not rig.market.book())


def without_a_proxy_nothing_goes_directly(binaries, _):
    with proxied(binaries, "socks5", "https") as rig:
        start_with_an_order(rig)
        for proxy in rig.proxies.values():
            proxy.kill()
        rig.wait_for_state("ejected", *rig.proxies.values())
        wait_for("the connection says why it is down",
                 lambda: (now := rig.connection("orders"))["phase"] != "live" and "proxy" in now["cause"])
        expect(all("Connection refused" in each["cause"] for each in rig.routes().values()), f"{rig.routes()}")
        wait_for("an alert is raised", lambda: rig.events("egress_exhausted"))
        rig.ctl("egress check", code=1)
        expect(not rig.market.ask("/connections"), "the exchange has no socket")
        rig.proxies["https-12"].start()
        rig.wait_until_live()
        wait_for("the order is restored", lambda: len(rig.market.log("order_placed")) == 2)
        wait_for("the alert is over", lambda: rig.events("egress_recovered"))


def a_wrong_password_is_named_and_never_shown(binaries, _):
    wrong = "wrong@:%40word"
    with proxied(binaries, *KINDS) as rig, mock.patch.dict(os.environ, WRONG_PASSWORD=wrong):
        for entry in rig.egress["proxies"]:
            entry["password"] = {"from": "env", "name": "WRONG_PASSWORD"}
        good = rig.add_proxy("socks5")
        rig.egress["proxies"].append(good.entry())
        rig.start()
        rig.wait_until_live()
        wait_for("three refused logins are named",
                 lambda: sum("refused the login" in each["cause"] for each in rig.routes().values()) == 3)
        shown = [rig.call(TOKYO, "GET", path)[1] for path in
                 ("/api/v1/egress", "/api/v1/events?limit=10000", "/api/v1/connections", "/api/v1/config", "/metrics")]
        shown += [rig.ctl("egress show http-12"), rig.ctl("egress check", code=1), rig.log(TOKYO)]
        expect(wrong not in "".join(shown), "the wrong password is shown")
        expect_no_password("".join(shown), "the API")
        expect(list(rig.market.addresses()) == [good.address], "only the good proxy has reached the exchange")


def more_connections_than_room_wait(binaries, _):
    with proxied(binaries, "socks5", "http") as rig:
        rig.connections[1]["count"] = 3 * SOCKETS_MAX
        rig.start()
        wait_for("the addresses are full", lambda: len(subscribers(rig, TICKER)) >= 2 * (SOCKETS_MAX - 2))
        wait_for("the others wait", lambda: rig.get("/egress")["groups"][0]["waiting"] > SOCKETS_MAX)
        rig.place("finds-room")
        rig.proxy_of("orders").kill()
        wait_for("market data gives way, and the order is restored", lambda: len(rig.market.log("order_placed")) == 2)


def a_ban_is_waited_out_on_its_address(binaries, _):
    ban_s = 15
    with proxied(binaries, "socks5", "http") as rig:
        del rig.connections[1]
        banned = start_with_an_order(rig)
        rig.market.tell("POST", "/faults", type="refuse_upgrade", count=1,
                        params={"status": 429, "address": banned.address, "retry_after_s": ban_s})
        rig.wait_for_state("banned", banned)
        wait_for("an alert is raised", lambda: rig.events("egress_banned"))
        rig.market.tell("POST", "/kill")
        wait_for("the connection waits", lambda: rig.connection("orders")["phase"] == "idle")
        rig.ask(TOKYO, "egress", "check")
        rig.kill()
        rig.start()
        rig.wait_for_state("banned", banned)
        rig.wait_until_live()
        began = rig.market.log("upgrade_refused")[0]["t_us"]

        def during_the_ban(kind):
            return [each for each in rig.market.log(kind) if began < each["t_us"] < began + ban_s * 1_000_000]
        expect(banned.address not in map(address_of, during_the_ban("opened")), "the banned address has dialed")
        expect(not during_the_ban("subscribed"), "the connection has gone round the ban")
        wait_for("the order is restored", lambda: len(rig.market.log("order_placed")) == 2)


def proxies_change_live(binaries, _):
    with proxied(binaries) as rig:
        first, second, third = (rig.add_proxy(kind) for kind in KINDS)
        del rig.egress["proxies"]
        with mock.patch.dict(os.environ, PROXY_CONFIG_FILE=rig.write("proxies.json", {"proxies": [first.entry()]})):
            rig.start()
        rig.wait_until_live()
        rig.place("rests")
        before = rig.market.book()
        rig.write("proxies.json", '{"proxies": [')
        wait_for("the broken file is named", lambda: "proxies.json" in rig.get("/egress")["file_trouble"])
        expect(rig.proxy_of("orders") is first, "the last good content stays in force")
        rig.write("proxies.json", {"share_percent": 2, "proxies": [first.entry()]})
        wait_for("what no start would take is refused", lambda: "socket" in rig.get("/egress")["file_trouble"])
        rig.write("proxies.json", "\ufeff" + json.dumps({"proxies": [second.entry()]}, indent=1).replace("\n", "\r\n"))
        wait_for("the first proxy is gone", lambda: list(rig.routes()) == [second.id])
        wait_for("the session has moved", lambda: subscribers(rig, "user.orders") == [second.address])
        rig.egress["proxies"] = [third.entry()]
        rig.ctl(f"config apply {rig.write('next.yaml', rig.config)} --timeout 30s")
        rig.wait_for_state("ready", second, third)
        rig.write("proxies.json", {"proxies": []})
        wait_for("the session has moved again", lambda: subscribers(rig, "user.orders") == [third.address])
        rig.wait_until_live()
        expect(rig.market.book() == before, "the order has kept its place throughout")


def keep_a_group_at_its_size(binaries, source):
    with proxied(binaries) as rig:
        spare = [rig.add_proxy("socks5") for _ in range(3)]
        password = {"password": PASSWORDS["socks5"], "username": USERNAME}
        listed = rig.write("list.json", [each.entry(**password) for each in spare])
        rig.egress["groups"] = [{"name": "default", "size": 2, "refresh_every": "1s", **source(listed)}]

        def ready():
            return [route["address"] for route in rig.routes().values() if route["state"] == "ready"]
        rig.start()
        rig.wait_until_live()
        wait_for("two of three serve", lambda: len(ready()) == 2)
        expect(len(rig.market.addresses()) == 2, "the third is not dialed")
        rig.place("rests")
        lost = rig.proxy_of("orders")
        lost.kill()
        wait_for("the third takes its place", lambda: len(now := ready()) == 2 and lost.address not in now)
        wait_for("the order is restored", lambda: len(rig.market.log("order_placed")) == 2)


def a_group_is_replenished_from_a_file(binaries, _):
    keep_a_group_at_its_size(binaries, lambda path: {"file": path})


def a_group_is_replenished_from_a_command(binaries, _):
    keep_a_group_at_its_size(binaries, lambda path: {"command": f"cat {path}"})


def a_command_that_hangs_is_ended(binaries, _):
    def has_ended(pid):
        try:
            return pathlib.Path(f"/proc/{pid}/stat").read_text().rsplit(")", 1)[1].split()[0] == "Z"
        except OSError:
            return True
    with proxied(binaries, "http") as rig:
        script = rig.write("hangs.sh", f"echo $$ >> {rig.folder}/pids; exec sleep 120\n")
        rig.egress["groups"] = [{"name": "default", "size": 2, "command": f"sh {script}", "command_deadline": "1s"}]
        rig.start()
        rig.wait_until_live()
        wait_for("the cause is named", lambda: rig.get("/egress")["groups"][0]["list_trouble"])
        wait_for("an alert is raised", lambda: rig.events("egress_list_failed"))
        wait_for("the command was ended", lambda: has_ended((rig.folder / "pids").read_text().split()[0]))
        rig.place("all-the-same")


def a_cluster_shares_each_address(binaries, _):
    with proxied(binaries, *KINDS, is_cluster=True) as rig:
        del rig.egress["check_every"]
        rig.connections[0] = {"name": "quotes", "count": 4, "pool": {"lost_after": "1s"}}

        def is_healthy(by):
            return "4 healthy" in rig.ask(by, "pool", "show", "quotes")[1]
        for name in ALL:
            rig.start(name)
        wait_for("the pool is healthy", lambda: is_healthy(TOKYO))
        wait_for("each node has market data", lambda: len(subscribers(rig, TICKER)) == 3)
        wait_for("the nodes' parts add up to the share at most", lambda: all(
            sum(rig.routes(by)[key]["sockets_max"] for by in ALL) <= SOCKETS_MAX for key in rig.proxies))
        rig.place("rests", "quotes-1")
        before = rig.market.book()
        places = json.loads(rig.ctl("pool show quotes -o json"))["connections"]
        lost = next(each["node"] for each in places if each["name"] == "quotes-1")
        rig.kill(lost)
        wait_for("the order is restored", lambda: len(book := rig.market.book()) == 1 and book != before)
        wait_for("the pool is healthy again", lambda: is_healthy(next(iter(rig.processes))))
        rig.start(lost)
        wait_for("the node has market data again", lambda: len(subscribers(rig, TICKER)) == 3)
        expect(not rig.market.ask("/labels_used_twice"), "no order was placed twice")


def a_refused_probe_leaves_its_node_eligible(binaries, _):
    with proxied(binaries, "socks5", "http", is_cluster=True) as rig:
        rig.connections[:] = [{"name": "quotes", "count": 1, "pool": {"lost_after": "2s"}}]
        for name in ALL:
            rig.start(name)
        rig.wait_for_state("ready", *rig.proxies.values())
        wait_for("the probe is live", lambda: rig.connection("quotes-probe")["phase"] == "live")
        refused = wait_for("it has a proxy", lambda: rig.proxy_of("quotes-probe"))
        rig.market.tell("POST", "/faults", type="refuse_upgrade", params={"status": 403, "address": refused.address})
        rig.ctl("conn close quotes-probe")
        wait_for("the probe waits", lambda: "refuses the address" in json.dumps(rig.connection("quotes-probe")))

        def checks():
            return sum(each["checks"] for each in rig.routes().values())
        enough = checks() + 3
        wait_for("the node has reported since", lambda: checks() >= enough)
        expect("does not reach" not in rig.ctl("pool explain quotes"), "the other proxy reaches the exchange")


def a_push_with_a_wrong_password_is_undone(binaries, _):
    with proxied(binaries, "socks5") as rig:
        start_with_an_order(rig)
        before = rig.market.book()
        rig.egress["proxies"][0]["password"] = {"from": "file", "path": rig.write("wrong", "not-the-password")}
        code, said = rig.ask(TOKYO, "config", "apply", rig.write("next.yaml", rig.config), "--healthy-within", "3s")
        expect(code != 0 and "socks5-11" in said, f"it is undone, and names the proxy: {said}")
        rig.wait_for_state("ready", *rig.proxies.values())
        expect(rig.market.book() == before, "the order has stayed")


def shares_are_given_in_a_large_log(binaries, _):
    """Reading it takes several pages, and it no longer has all that was replaced."""
    with proxied(binaries, "socks5", is_cluster=True) as rig:
        rig.connections[:] = [{"name": "prices", **PRICES}]
        del rig.config["egress"], rig.exchange["auth"]
        rig.config["exchanges"] = []
        for name in ALL:
            rig.start(name)

        def put(number):
            target = f"/api/v1/log/value?key=user/{number}"
            wait_for("the log takes a value", lambda: rig.post(TOKYO, target, {"value": "x"}) == 200)
        with concurrent.futures.ThreadPoolExecutor(16) as writers:
            list(writers.map(put, [*range(2500), *[2499] * 1200]))
        rig.config.update(egress=rig.egress, exchanges=[rig.exchange])
        rig.ctl(f"config apply {rig.write('next.yaml', rig.config)}")
        expect(rig.routes()["socks5-11"]["sockets_max"] == SOCKETS_MAX, "the only node that uses it has all of it")


if __name__ == "__main__":
    skip_without_proxies()
    check("egress", [every_kind_carries_orders_and_prices, every_kind_works_without_tls, a_killed_proxy_loses_no_order,
                     a_key_uses_only_the_addresses_on_its_list, drain_keeps_orders_and_rotate_moves_prices,
                     without_a_proxy_nothing_goes_directly, a_wrong_password_is_named_and_never_shown,
                     more_connections_than_room_wait, a_ban_is_waited_out_on_its_address, proxies_change_live,
                     a_group_is_replenished_from_a_file, a_group_is_replenished_from_a_command,
                     a_command_that_hangs_is_ended, a_cluster_shares_each_address,
                     a_changed_allow_list_stops_the_key_on_that_address_only, a_refused_probe_leaves_its_node_eligible,
                     a_drain_waits_for_orders_that_a_move_would_cancel, a_push_ends_only_once_connections_have_moved,
                     a_push_with_a_wrong_password_is_undone, shares_are_given_in_a_large_log])
