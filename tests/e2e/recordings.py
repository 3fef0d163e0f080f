#!/usr/bin/env python3
"""Recordings of a connection and of `cafctl exchange check`: they hold no secret, and `caf-chaos replay` reads them."""
import contextlib
import json
import re
import socket
import subprocess
import threading

from conformance_accounts import trade_a_round
from conformance_rig import prepared
from conformance_stops import stop
from conformance_venues import VENUES
from exchange_check import Trial
from real_processes import check, expect, wait_for

ROWS = ("deribit", "bybit-linear", "okx-swap", "binance")
ON_THE_WIRE = re.compile(rb'(?i)(?:sign|signature|_token|listenKey|passphrase|client_secret|api-?key)"?[:=] ?"?'
                         rb'([\w+/=.%-]{6,})|"auth","args":\["[^"]*",\d+,"(\w+)')


class Tap:
    """Passes connections on to the simulator, and keeps their bytes: so the secrets are known without the recorder."""

    def __init__(self, port):
        self.listener, self.streams = socket.create_server(("127.0.0.1", 0)), []
        self.url = {"host": "127.0.0.1", "port": self.listener.getsockname()[1], "tls": False}
        threading.Thread(target=self.serve, args=(port,), daemon=True).start()

    def serve(self, port):
        with contextlib.suppress(OSError):
            while True:
                ends = self.listener.accept()[0], socket.create_connection(("127.0.0.1", port))
                for pair in (ends, ends[::-1]):
                    threading.Thread(target=self.copy, args=pair, daemon=True).start()

    def copy(self, source, target):
        self.streams.append(kept := bytearray())
        with contextlib.suppress(OSError):
            while data := source.recv(65536):
                kept.extend(data)
                target.sendall(data)
        with contextlib.suppress(OSError):
            target.shutdown(socket.SHUT_RDWR)

    def secrets(self):
        found = [ON_THE_WIRE.findall(unmasked(bytes(each))) for each in self.streams]
        return {b"".join(groups).decode() for each in found for groups in each} | {"sim-secret", "sim-key"}


def unmasked(stream):
    head, _, rest = stream.partition(b"\r\n\r\n")
    if b"sec-websocket-key" not in head.lower():
        return stream
    while len(rest) >= 6:
        size, at = (int.from_bytes(rest[2:4], "big"), 4) if rest[1] & 127 == 126 else (rest[1] & 127, 2)
        head += b"\n" + bytes(each ^ rest[at + place % 4] for place, each in enumerate(rest[at + 4:at + 4 + size]))
        rest = rest[at + 4 + size:]
    return head


def replay(binaries, file, code, *more):
    done = subprocess.run([binaries / "caf-chaos", "replay", file, "--json", *more], capture_output=True, text=True)
    expect(done.returncode == code, f"the replay ends with {done.returncode}: {done.stdout} {done.stderr}")
    return json.loads(done.stdout) if done.stdout else done.stderr


def expect_clean(binaries, file, tap):
    """Gives the sessions of its replay."""
    secrets, text = tap.secrets(), file.read_text()
    expect(len(secrets) > 3, f"the tap has seen only {secrets}")
    expect(not (shown := [each for each in secrets if each in text]), f"the recording has {shown}")
    expect(file.stat().st_mode & 0o077 == 0, "others can read it")
    sessions = replay(binaries, file, 0)["sessions"]
    expect(all(each["ready"] and not each["http_answers_left_out"] and not each["gave_up"] for each in sessions),
           f"the replay has gone another way: {sessions}")
    return sessions


@contextlib.contextmanager
def recorded(binaries, row):
    with prepared(binaries, VENUES[row]) as (rig, market):
        tap, file = Tap(market.port), market.folder / "frames.jsonl"
        rig.exchange["url"] = tap.url
        rig.exchange["connections"][0]["record"] = str(file)
        rig.start_all()
        trade_a_round(rig, market)
        wait_for("the cancels are recorded", lambda: replay(binaries, file, 0)["sessions"][0]["order_reports"] >= 8)
        yield file, tap


def a_connection_is_recorded_without_secrets(binaries, _):
    for row in ROWS:
        with recorded(binaries, row) as (file, tap):
            expect(expect_clean(binaries, file, tap)[0]["fills"] == 1, f"the replay of {row} lacks the fill")


def stops_are_replayed(binaries, _):
    for row in ("deribit", "bybit-linear", "okx-swap", "binance"):
        with prepared(binaries, VENUES[row]) as (rig, market):
            tap, file = Tap(market.port), market.folder / "frames.jsonl"
            rig.exchange["url"] = tap.url
            rig.exchange["connections"][0]["record"] = str(file)
            rig.start_all()
            stop(rig, "loss", 50_000)
            rig.edit("loss", trigger_price=50_100)
            market.fault("close", params={"how": "rst"})
            wait_for("the stops are listed", lambda: "expect_stops_in" in file.read_text())
            rig.wait_until_ready()
            rig.cancel("loss")
            rig.place("last", None)
            wait_for("all is recorded", lambda: replay(binaries, file, 0)["sessions"][-1]["fills"])
            expect_clean(binaries, file, tap)


def a_check_is_recorded_without_secrets_and_account(binaries, _):
    for row in ROWS:
        with Trial(binaries, row) as trial:
            tap, file = Tap(trial.port), trial.folder / "check.jsonl"
            trial.entry["url"] = tap.url
            found, _ = trial.finish(trial.start("--record", file), 0)
            expect(len(expect_clean(binaries, file, tap)) >= 4, "the check has more sessions")
            account = found["account"]["message"].removeprefix("its ID is ")
            expect(not re.search(rf"(?<![\w.]){account}(?![\w.])", file.read_text()), f"{row} shows {account}")


def a_replay_says_what_it_cannot_read(binaries, _):
    with recorded(binaries, "bybit-linear") as (file, _):
        text, other = file.read_text(), file.with_name("other.jsonl")

        def replayed(changed, code):
            other.write_text(changed)
            return str(replay(binaries, other, code))
        expect("Hibernating" in replayed(text.replace("PartiallyFilled", "Hibernating"), 1), "a new state")
        expect("unknown_error" in replayed(text.replace(r'\"retCode\":0,\"retMsg\":\"OK\",\"op\":\"order.amend',
                                                        r'\"retCode\":7,\"retMsg\":\"OK\",\"op\":\"order.amend'), 1),
               "a new code")
        replayed(text.replace(r'\"orderStatus', r'\"tomorrow\":[{}],\"orderStatus'), 0)
        replayed("\ufeff" + text.replace("\n", "\r\n"), 0)
        expect("cut short" in replayed(text[:text.index("PartiallyFilled")], 0), "a cut")
        replayed(text.replace("\n", "\n> "), 1)
        for venue in ("deribit", "okx", "binance"):
            replayed(text.replace('"venue":"bybit"', f'"venue":"{venue}"'), 1)
        expect("not of okx" in replay(binaries, file, 2, "--venue", "okx"), "another venue")
        for changed, words in ((text.replace('"venue":"bybit"', '"venue":"kraken"'), "kraken"), ("", "empty"),
                               (text[50:], "no recording"), (text.replace('"recording":1', '"recording":2'), "later")):
            expect(words in replayed(changed, 2), words)


def a_connection_that_cannot_be_recorded_trades(binaries, _):
    with prepared(binaries, VENUES["deribit"]) as (rig, market):
        (other := market.folder / "trades.jsonl").write_text("{}\n")
        rig.exchange["connections"][0]["record"] = str(other)
        rig.start_all()
        rig.place("a")
        expect("is no recording" in str(rig.events("upkeep_failed")) and other.read_text() == "{}\n", "another file")


if __name__ == "__main__":
    check("recordings", [a_connection_is_recorded_without_secrets, stops_are_replayed,
                         a_check_is_recorded_without_secrets_and_account,
                         a_replay_says_what_it_cannot_read, a_connection_that_cannot_be_recorded_trades])
