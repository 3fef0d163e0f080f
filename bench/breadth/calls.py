"""How each route, gateway method, command and client call is timed, or why it is not."""
import dataclasses
from typing import Any, Iterable, Iterator

from .model import Call, Step

API = "/api/v1"
PAGE = "limit=10"  # both sizes fill such a page, so it should cost the same
ORDER = {"id": "$new", "instrument": "$perpetual", "side": "buy", "amount": "10", "price": "$price"}
SETTLE = Step("fixture settle")
ACCOUNT_TURN = Step("fixture await_account_turn")

UNTIMED = {name: reason for reason, names in {
    "It asks no node, so no size bears on it": (
        "cafctl init", "cafctl cluster init", "cafctl cluster add", "cafctl doctor", "cafctl exchange check"),
    "It ends a node, or needs nodes that are lost for good": (
        f"POST {API}/nodes/{{name}}/kill", f"POST {API}/nodes/{{name}}/forget", f"POST {API}/log/recover",
        "cafctl node kill", "cafctl node forget", "cafctl log recover", "cafctl node roll"),
    "The nodes trade at Deribit, which has no such setting": (
        f"POST {API}/leverage", "cafctl account leverage", "gateway account.set_leverage", "python set_leverage",
        "cpp set_leverage"),
    "It runs until it is stopped": ("cafctl program serve",),
    "It needs a ban by the exchange, which would stop all other calls": (
        f"POST {API}/egress/lift", "cafctl egress lift"),
}.items() for name in names}


def plain(*texts: str, **flags: Any) -> list[Call]:
    """Calls without parameters that need no other step."""
    return [Call(Step(text), **flags) for text in texts]


def gets(*targets: str, **flags: Any) -> list[Call]:
    return plain(*(f"GET {API}/{target}" for target in targets), **flags)


def commands(*lines: str, **flags: Any) -> list[Call]:
    return plain(*(f"cafctl {line}" for line in lines), **flags)


def both(route: Step, command: str, **flags: Any) -> list[Call]:
    """A route, and the command that does the same."""
    return [Call(route, **flags), Call(Step(f"cafctl {command}"), **flags)]


def post(target: str, /, **params: Any) -> Step:
    return Step(f"POST {API}/{target}", **params)


def in_cluster(calls: Iterable[Call]) -> list[Call]:
    return [dataclasses.replace(each, needs_cluster=True) for each in calls]


def operator_reads() -> Iterator[Call]:
    yield from plain("GET /livez", "GET /healthz", "GET /readyz", "GET /healthz/role")
    yield from plain("GET /metrics", is_per_item=True)
    yield from gets(
        "status", "openapi.json", f"connections?{PAGE}", "connections/$feed", f"tree?{PAGE}", f"orders?{PAGE}",
        "orders/$option@python", "cancels", f"fills?{PAGE}", f"history/fills?{PAGE}", f"history/orders?{PAGE}",
        f"history/changes?{PAGE}", "history/days?limit=1", f"instruments?{PAGE}", "instruments/$option",
        "market/ticker?instrument=$perpetual", "market/book?instrument=$perpetual", "programs", "gateway", "config",
        "config/history", "config/version", "egress", "egress/$proxy", f"events?{PAGE}", "events/kinds", "chaos",
        "chaos/runs", "dashboard/history", f"dashboard/tree?{PAGE}", "stream", "ui/session")
    yield from gets("positions", "strategies", "accounts", "dashboard", "dashboard/node", is_per_item=True)
    yield from gets("pools", "pools/$pool", "topology", "nodes", "master", "failovers", "gateway/relay",
                    "log/changes?prefix=user/", needs_cluster=True)
    yield from gets("history/copy?kind=fills&first_number=1&last_number=100", needs_cluster=True)
    yield from commands(
        "status", "sup tree --limit 10", "conn show $feed", "event tail", "order show $option@python", "fills",
        "key show $any_key", "market ticker $perpetual", "market book $perpetual", "gateway", "program ls",
        "egress ls", "egress show $proxy", "instrument show $option", "config validate $first.yaml", "config schema",
        "config status", "config history", "config show", "chaos ls", "completion bash", "tls inspect $first.pem",
        "history days --csv")
    yield from commands("conn ls", "order ls", "position ls", "key ls", "limit ls", "account show", "instrument ls",
                        "history orders --csv", "history changes --csv", is_per_item=True)
    yield from commands("order export --csv", "history fills --csv", is_per_item=True, is_always_shown=True)
    yield from commands("node ls", "node show $last", "link ls", "link matrix", "pool ls", "pool show", "pool explain",
                        "topology plan", "master show", "master explain", "failover ls", "log status",
                        "log watch user/", needs_cluster=True)
    yield from both(Step(f"GET {API}/tree/show?path=$path"), "sup show $path",
                    before=[Step(f"GET {API}/connections/$feed")])


def backups() -> Iterator[Call]:
    save, take = Step("cafctl backup save $new.backup"), post("backup?history=true")
    yield Call(take, is_per_item=True)
    yield Call(post("backup/read?id=$id&offset=0"), [take], is_per_item=True)
    yield Call(save, is_per_item=True, is_always_shown=True)
    yield Call(Step("cafctl backup inspect $new.backup"), [save], is_per_item=True, is_slow=True)
    yield Call(Step("cafctl backup restore $new.backup --state $new --config $first.yaml --name $first $cluster"),
               [save], is_per_item=True, is_slow=True, is_always_shown=True)


def at_gateway(method: str, /, before: Iterable[Step] = (), after: Iterable[Step] = (), is_per_item: bool = False,
               **params: Any) -> Call:
    """Each round has its own socket, so that no subscription burdens a later call."""
    return Call(Step(f"gateway {method}", **params), [Step("gateway login", key="gateway"), *before],
                [*after, Step("gateway close")], is_per_item)


def gateway_reads() -> Iterator[Call]:
    ticker: dict[str, Any] = {"channel": "ticker", "instrument": "$perpetual"}
    login, close = Step("gateway login", key="visitor"), Step("gateway close")
    yield Call(Step("gateway login", key="gateway"), after=[close])
    yield Call(Step("gateway logout"), [login], [close])
    for method in ("lease.renew", "lease.moved", "state.load", "account.balances", "status.subscribe", "rpc.discover"):
        yield at_gateway(method)
    for method in ("orders.subscribe", "fills", "positions", "account.positions", "instruments"):
        yield at_gateway(method, is_per_item=True)
    for method in ("account.summary", "account.subscribe"):
        yield at_gateway(method, [ACCOUNT_TURN], is_per_item=True)
    for kind in ("fills", "orders", "changes", "days"):
        yield at_gateway(f"history.{kind}", limit=10)
    yield at_gateway("order.get", id="$option")
    yield at_gateway("market.subscribe", **ticker)
    yield at_gateway("market.unsubscribe", before=[Step("gateway market.subscribe", **ticker)], **ticker)
    yield at_gateway("market.stats", instrument="$perpetual")
    yield at_gateway("market.candles", instrument="$perpetual")


def gateway_changes() -> Iterator[Call]:
    place, cancel = Step("gateway order.place", **ORDER), Step("gateway order.cancel", id="$new")
    yield at_gateway("order.place", (), [cancel], False, **ORDER)
    yield at_gateway("order.edit", [place], [cancel], id="$new", price="$other_price")
    yield at_gateway("order.cancel", [place], id="$new")
    yield at_gateway("order.cancel_all", [place], instrument="$perpetual")
    yield at_gateway("state.save", value="$new")
    runner, offer = Step("gateway login", key="program", standby=True), Step("gateway program.offer", version="1")
    exited, close = Step("gateway program.exited", copy="$new", how="exit code 0", success=True), Step("gateway close")
    yield Call(offer, [runner], [close])
    yield Call(exited, [runner, Step("gateway program.offer", version="1", copy="$new")], [close])
    yield from commands("program logs program")


def client_reads() -> Iterator[Call]:
    for client, order, account, stats, candles, enter, leave in (
            ("python", "order", "account", "stats", "candles", "__aenter__", "__aexit__"),
            ("cpp", "get_order", "get_account", "get_stats", "get_candles", "connect", "close")):
        yield from plain(*(f"{client} {name}" for name in ("renew", "wait_for_key", "load", "balances")))
        yield from plain(*(f"{client} {name}" for name in ("fills", "instruments", "account_positions")),
                         is_per_item=True)
        yield Call(Step(f"{client} {account}"), [ACCOUNT_TURN], is_per_item=True)
        yield Call(Step(f"{client} {enter}"), after=[Step(f"{client} {leave}")], is_per_item=True)
        yield Call(Step(f"{client} {leave}"), [Step(f"{client} {enter}")], is_per_item=True)
        yield Call(Step(f"{client} {order}", id="$option"))
        yield Call(Step(f"{client} instrument", name="$option"))
        yield Call(Step(f"{client} call", method="state.load"))
        yield from (Call(Step(f"{client} {name}", instrument="$perpetual")) for name in (stats, candles))
        subscribe, unsubscribe = (Step(f"{client} {name}", channel="ticker", instrument="$perpetual")
                                  for name in ("subscribe", "unsubscribe"))
        yield from (Call(subscribe, after=[unsubscribe]), Call(unsubscribe, [subscribe]))
    yield from (Call(Step(f"python history_{kind}", limit=10)) for kind in ("fills", "orders", "changes", "days"))


def client_changes() -> Iterator[Call]:
    for client, next_event in (("python", "events"), ("cpp", "next_event")):
        place, cancel = Step(f"{client} place", **ORDER), Step(f"{client} cancel", id="$new")
        yield from (Call(place, after=[cancel]), Call(cancel, [place]))
        yield Call(Step(f"{client} edit", id="$new", price="$other_price"), [place], [cancel])
        yield Call(Step(f"{client} cancel_all", instrument="$perpetual"), [place])
        yield Call(Step(f"{client} {next_event}"), [place], [cancel])
        yield Call(Step(f"{client} place_exits", id="$new", instrument="$perpetual", side="sell", amount="10",
                        stop_loss="$price", take_profit="90000"),
                   after=[Step(f"{client} cancel", id=f"$new-{ending}") for ending in ("tp", "sl")])
        yield Call(Step(f"{client} save", state="$new"))


def lasting_subscriptions() -> Iterator[Call]:
    """A client cannot end these, and their notifications would burden the calls after them."""
    for client in ("python", "cpp"):
        yield from plain(f"{client} subscribe_budget")
        yield from plain(f"{client} subscribe_account", is_per_item=True)


def trading_changes() -> Iterator[Call]:
    place, cancel = post("orders", connection="$pool", **ORDER), Step(f"DELETE {API}/orders?id=$new")
    yield Call(Step("fixture fill"))
    yield from both(place, "order place $pool buy 10 $perpetual --price $price --id $new", after=[cancel])
    yield from both(Step(f"PATCH {API}/orders", id="$new", price="$other_price"),
                    "order edit $new --price $other_price", before=[place], after=[cancel])
    yield from both(cancel, "order cancel $new", before=[place])
    yield from both(post("connections/$connection/reconcile"), "order reconcile $connection", is_per_item=True)
    create, revoke = post("keys", name="$new", pools=["quotes"]), Step(f"DELETE {API}/keys/$new")
    yield from both(create, "key create $new --pool $pool", after=[revoke])
    yield from both(revoke, "key revoke $new", before=[create])
    yield from both(post("keys/$any_key/clear-saved"), "key clear-saved $any_key")
    limit = post("limits", key="visitor", instrument="$option", max_amount="$price")
    clear = Step("cafctl limit clear --key visitor --instrument $option")
    yield from both(limit, "limit set --key visitor --instrument $option --max-amount $price", after=[clear])
    yield Call(clear, [limit])
    halt, resume = post("halt", key="visitor"), post("resume", key="visitor")
    yield from both(halt, "halt --key visitor", after=[resume])
    yield from both(resume, "resume --key visitor", before=[halt])
    buy = [Step("gateway login", key="visitor"),
           Step("gateway order.place", id="$new", instrument="$perpetual", side="buy", amount="10", type="market"),
           Step("gateway close")]
    yield from both(post("flatten", key="visitor"), "flatten --key visitor", before=buy, after=[resume], is_slow=True)
    hold, drop = (post("positions", key="$any_key", instrument="$option", size=size, reason="timed", by="bench")
                  for size in ("1", "0"))
    yield from both(hold, "position set $option 1 --key $any_key --reason timed", after=[drop])


def operator_changes() -> Iterator[Call]:
    yield from both(post("alarms/acknowledge"), "alarm ack")
    link = post("ui/links", read_only=True)
    yield from both(link, "ui --print")
    yield Call(post("ui/session", code="$code"), [link])
    yield Call(Step("cafctl tls ca create $new --folder $new"), [Step("fixture make_folder", name="$new")])
    yield from commands("tls cert create tokyo $new", "tls renew $last.pem")
    yield from both(post("egress/check", target="$proxy"), "egress check $proxy")
    yield from both(post("egress/rotate", target="$proxy"), "egress rotate $proxy")
    drain, undrain = post("egress/drain", target="$proxy", force=True), Step("cafctl egress undrain $proxy")
    yield from both(drain, "egress drain $proxy --force", after=[undrain])
    yield Call(undrain, [drain])
    hold, heal = post("chaos/hold", run="$new"), Step(f"DELETE {API}/chaos/faults")
    fault = post("chaos/faults", run="$new", type="fail_starts", target="$path")
    feed = Step(f"GET {API}/connections/$feed")
    yield from (Call(hold, after=[heal]), Call(post("chaos/renew", run="$new"), [hold], [heal]))
    yield Call(fault, [feed], [heal])
    yield from both(heal, "chaos heal", before=[feed, fault])
    yield Call(post("chaos/runs", id="$hex", run="$new", script="timed", who="bench", via="$first", state="passed"))
    put, remove = post("log/value?key=user/$new", value="$price"), Step(f"DELETE {API}/log/value?key=user/$new")
    yield from in_cluster([
        *both(put, "log put user/$new $price", after=[remove]), *both(remove, "log rm user/$new", before=[put]),
        *both(Step(f"GET {API}/log/value?key=user/$new"), "log get user/$new", before=[put], after=[remove])])


def configuration_changes(prefix: str, flag: str) -> Iterator[Call]:
    """A plan compares every connection, so these calls handle all items."""
    file = "$folder/changed.yaml"
    write = Step("fixture write_config", path=file, keep_days="$number", is_for_cluster=bool(flag))
    apply, current = post(f"{prefix}config/apply", file=file), Step(f"GET {API}/{prefix}config")
    flags: dict[str, Any] = {"is_per_item": True, "is_slow": bool(flag), "needs_cluster": bool(flag)}
    yield Call(post(f"{prefix}config/plan", file=file), [write], **flags)
    yield Call(apply, [write], **flags)
    # The history keeps its rows, whichever number of days a rollback returns to.
    earlier = [write, apply, current, Step("cafctl config set history.keep_days=99" + flag)]
    yield Call(post(f"{prefix}config/rollback?version=$version"), earlier, **flags)
    yield Call(Step(f"GET {API}/{prefix}config/diff?from=$version"), [current], needs_cluster=bool(flag))
    if flag:
        yield from gets("cluster/config", "cluster/config/history", "cluster/config/version", needs_cluster=True)
    else:
        yield from commands(f"config plan {file}", f"config apply {file}", "config set history.keep_days=$number",
                            before=[write], **flags)
        yield Call(Step("cafctl config rollback $version --yes"), earlier, **flags)
        yield Call(Step("cafctl config diff $version"), [current])


def disruptions() -> Iterator[Call]:
    slow: dict[str, Any] = {"is_slow": True, "after": [SETTLE]}
    feed = [Step(f"GET {API}/connections/$feed")]
    yield from both(post("connections/$feed/close"), "conn close $feed", **slow)
    yield from both(post("tree/restart", path="$path"), "sup restart $path", before=feed, **slow)
    yield from both(post("tree/kill", path="$path"), "sup kill $path --yes", before=feed, **slow)
    drain, undrain = post("nodes/$last/drain"), post("nodes/$last/undrain")
    demote, promote = post("nodes/$last/demote"), post("nodes/$last/promote")
    yield from in_cluster([
        *both(post("master/transfer?to=$last"), "master transfer $last", **slow),
        *both(demote, "node demote $last", after=[promote], is_slow=True),
        *both(promote, "node promote $last", before=[demote], **slow),
        *both(post("connections/$connection/move?to=$last"), "conn move $connection $last", is_per_item=True, **slow),
        *both(post("pools/$pool/rotate"), "pool rotate", is_per_item=True, **slow),
        *both(drain, "node drain $last", after=[undrain, SETTLE], is_slow=True),
        *both(undrain, "node undrain $last", before=[drain], **slow),
        *commands("topology apply", **slow)])
    yield Call(Step("fixture start"), [Step("fixture kill")], is_per_item=True, is_always_shown=True, **slow)


# Reads come first, since each change adds to the history, and so makes the two sizes more alike.
QUIET_CALLS = (*operator_reads(), *gateway_reads(), *client_reads(), *backups(), *gateway_changes(), *client_changes(),
               *trading_changes(), *operator_changes(), *configuration_changes("", ""),
               *configuration_changes("cluster/", " --cluster"), *lasting_subscriptions())
DISRUPTIONS = tuple(disruptions())
