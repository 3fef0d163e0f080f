#!/usr/bin/env python3
"""`cafctl init` against the simulator of each venue, at a terminal and from a script."""
import concurrent.futures
import json
import os
import subprocess

from conformance_rig import Simulator
from conformance_venues import VENUES
from keyboard import Keyboard
from real_processes import check, expect, wait_for

ROWS = {"deribit": "deribit", "bybit": "bybit-linear", "okx": "okx-swap", "binance": "binance"}
KEY = {"id": "sim-key", "secret": "sim-secret", "passphrase": "sim-passphrase"}
WRONG_SECRET = "not-the-right-one"


class Newcomer(Simulator):
    """A simulator, and a home folder with the key's files. A shell and YAML must both quote the folder's name."""

    def __init__(self, binaries, venue):
        super().__init__(binaries, VENUES[ROWS[venue]], {})
        self.home = self.folder / "my home, #1"
        self.home.mkdir(mode=0o700)
        self.made = self.home / f"{venue}-testnet"
        self.environment = {"PATH": f"{binaries}:{os.environ['PATH']}", "XDG_RUNTIME_DIR": str(self.folder),
                            "CAF_ADDR": str(self.folder / "caf-node/testnet.sock"), "CAF_NODE_CONTROL_PORT": "0"}
        self.init = f"cafctl init --venue {venue} --testnet --url ws://127.0.0.1:{self.port}"
        parts = [part for part in KEY if part != "passphrase" or venue == "okx"]
        for part in parts:
            self.save(part, KEY[part])
        self.scripted = self.init + "".join(f" --{part}-file {part}" for part in parts)

    def save(self, name, text, mode=0o600):
        (self.home / name).write_text(f"{text}\r\n")
        (self.home / name).chmod(mode)

    def shell(self, line, code=0):
        """Standard output, and then standard error."""
        done = subprocess.run(["bash", "-c", line], cwd=self.home, env=self.environment, text=True, timeout=120,
                              stdin=subprocess.DEVNULL, capture_output=True, check=False)
        said = done.stdout + done.stderr
        expect(code in (None, done.returncode), f"{line} ended with {done.returncode}, not {code}:\n{said}")
        expect_no_secret(said)
        return said

    def at_terminal(self, flags=""):
        return Keyboard(["bash", "-c", f"umask 0; exec {self.init} {flags}"], cwd=self.home, env=self.environment)

    def files(self):
        return {path: path.is_file() and path.read_bytes() for path in self.home.rglob("*")}


def expect_no_secret(text):
    expect(not any(each in text for each in (KEY["secret"], KEY["passphrase"], WRONG_SECRET)), f"a secret: {text}")


def follow_printed_steps(binaries, venue):
    with Newcomer(binaries, venue) as user:
        said = json.loads(user.shell(f"{user.scripted} -o json"))
        expect(said["check"]["ok"] and sorted(os.listdir(user.made)) == said["files"], f"{venue}: {said}")
        start, look, place, cancel = said["next"]
        with subprocess.Popen(["bash", "-c", f"exec {start}"], cwd=user.home, env=user.environment) as node:
            try:
                wait_for(f"{venue} is live", lambda: " live " in user.shell(look, None))
                wait_for(f"{venue} takes the order", lambda: "nothing was sent" not in user.shell(place, None))
                wait_for(f"the order rests at {venue}", lambda: len(user.book()) == 1)
                user.shell(cancel)
                wait_for(f"the order has left {venue}", lambda: not user.book())
            finally:
                node.terminate()


def the_printed_steps_place_an_order_at_each_venue(binaries, _):
    with concurrent.futures.ThreadPoolExecutor() as threads:
        list(threads.map(lambda venue: follow_printed_steps(binaries, venue), ROWS))


def a_typed_key_is_not_shown_and_its_files_are_private(binaries, _):
    with Newcomer(binaries, "okx") as user, user.at_terminal("--no-check") as terminal:
        for question, part in ("API key: ", "id"), ("secret key: ", "secret"), ("passphrase: ", "passphrase"):
            terminal.answer(question, f" {KEY[part]} \n")
        shown = terminal.finish(0)
        expect_no_secret(shown + (user.made / "node.yaml").read_text())
        expect("cafctl exchange check okx-testnet/node.yaml" in shown and not user.addresses(), shown)
        expect(all((user.made / f"okx.{part}").read_text() == f"{text}\n" for part, text in KEY.items()), "another key")
        modes = [path.stat().st_mode & 0o777 for path in (user.made, *user.made.iterdir())]
        expect(modes == [0o700, *[0o600] * 6], f"the modes are {modes}")


def a_dialog_that_is_given_up_leaves_nothing(binaries, _):
    pasted = f"-----BEGIN PRIVATE KEY-----\n{WRONG_SECRET}\n-----END PRIVATE KEY-----\n"
    with Newcomer(binaries, "binance") as user:
        for keys, code, cause in ("\x03", 130, ""), ("\x04", 2, "no secret key"), ("\n", 2, "no secret key"), \
                                 (pasted, 2, "--secret-file"):
            with user.at_terminal("--id-file id") as terminal:
                terminal.answer("secret key: ", keys)
                shown = terminal.finish(code)
            expect_no_secret(shown)
            expect(cause in shown and not user.made.exists(), shown)


def a_refusal_names_its_cause_and_changes_nothing(binaries, _):
    with Newcomer(binaries, "bybit") as user:
        user.save("open", KEY["secret"], 0o644)
        (user.home / "mine").mkdir()
        before, good = user.files(), user.scripted
        for line, code, cause in (
                (user.init, 2, "--id-file"),
                (good.replace(" --testnet", ""), 2, "add --testnet"),
                (good.replace("bybit", "other"), 2, "binance"),
                (good.replace("-file secret", "-file open"), 2, "chmod 0600"),
                (good.replace("-file secret", f"-file {WRONG_SECRET}"), 2, "cannot be opened"),
                (f"{good} --passphrase-file secret", 2, "has no passphrase"),
                (f"{good} --folder mine", 6, "mine exists"),
                (f"{good} --folder absent/below", 1, "cannot make"),
                (good.replace("ws://", "http://"), 2, "ws://"),
                (good.replace("ws://", f"ws://me:{WRONG_SECRET}@"), 2, "password"),
                (good.replace(f":{user.port}", f":{user.port}/v5"), 2, "give only the host"),
                (good.replace("127.0.0.1", "0.0.0.0"), 4, "known testnet")):  # this machine, but not known to be
            said = user.shell(line, code)
            expect(cause in said and user.files() == before, f"{line}: {said}")
        expect(not user.addresses(), "the exchange was dialled")


def a_failed_login_says_what_to_look_at(binaries, _):
    for venue in ROWS:
        with Newcomer(binaries, venue) as user:
            user.save("secret", WRONG_SECRET)
            said = user.shell(user.scripted, 4)
            expect("Testnet and production have separate keys" in said and said.count("not checked") == 1, said)
            again = f"cafctl exchange check {venue}-testnet/node.yaml"
            expect(again in said and "caf-node --config" not in said, said)
            report = json.loads(user.shell(f"{again} -o json", 4))
            expect(len(report["findings"]) > 20 and all(each in said for each in report["advice"]), str(report))
    with Newcomer(binaries, "deribit") as user:
        user.fault("refuse_upgrade", params={"status": 503})
        said = user.shell(user.scripted, 3)
        expect("is the exchange up?" in said and "separate keys" not in said, said)


if __name__ == "__main__":
    check("testnet_init", [a_typed_key_is_not_shown_and_its_files_are_private, a_dialog_that_is_given_up_leaves_nothing,
                           a_refusal_names_its_cause_and_changes_nothing, a_failed_login_says_what_to_look_at,
                           the_printed_steps_place_an_order_at_each_venue])
