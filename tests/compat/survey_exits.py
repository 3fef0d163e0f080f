"""Exit codes: each program is brought into each situation, and the code is noted as SITUATION=CODE."""
import signal
import socket

from programs import Node, config_text, run, start


def note(survey, binaries, program, situations):
    for situation, words in situations.items():
        survey.add(f"exit {program}", f"{situation}={run(binaries / program, *words).returncode}")


def survey_silent_node(survey, binaries, home):
    """A socket that accepts and never answers."""
    path = home / "silent.sock"
    with socket.socket(socket.AF_UNIX) as listener:
        listener.bind(str(path))
        listener.listen()
        listener.settimeout(60)
        with start(binaries / "cafctl", "--addr", path, "--timeout", "60s", "status") as waiting, listener.accept()[0]:
            waiting.send_signal(signal.SIGINT)
            survey.add("exit cafctl", f"interrupted={waiting.wait()}")
        note(survey, binaries, "cafctl", {"timed_out": ["--addr", path, "--timeout", "100ms", "status"]})


def survey_running_node(survey, binaries, home):
    with Node(binaries, home, "tokyo-1") as node:
        node.wait_until_live()
        here, port = ["--addr", node.socket], node.tcp_address().rsplit(":", 1)[1]
        note(survey, binaries, "cafctl", {
            "ok": [*here, "status"],
            "failed": [*here, "order", "place", "alpha", "buy", "10", "NO-SUCH", "--price", "1"],
            "not_allowed": ["--addr", node.tcp_address(), "conn", "close", "alpha"],
            "not_found": [*here, "conn", "show", "nobody"],
            "conflict": [*here, "sup", "restart", "tokyo"]})
        note(survey, binaries, "caf-node", {
            "port_in_use": ["--config", home / "node.yaml", "--state", home / "second", "--control-socket", "off",
                            "--control-port", port]})
        note(survey, binaries, "exchange-sim", {"port_in_use": ["--port", port, "--no-control"]})
        node.process.terminate()
        survey.add("exit caf-node", f"stopped={node.process.wait(60)}")
    with Node(binaries, home, "tokyo-1") as node:
        node.wait_until_live()
        node.ctl("sup", "kill", "tokyo", "--yes")
        survey.add("exit caf-node", f"root_killed={node.process.wait(60)}")


def survey_exit_codes(survey, binaries, market, home):
    home.mkdir(mode=0o700)
    (home / "node.yaml").write_text(config_text(market.port))
    bad = home / "bad.yaml"
    bad.write_text("no_such_key: 1\n")
    for program in survey.subjects("exit"):
        note(survey, binaries, program, {"help": ["--help"], "usage": ["--no-such-flag"]})
    note(survey, binaries, "cafctl", {"unreachable": ["--addr", home / "nobody.sock", "status"],
                                      "bad_config": ["config", "validate", bad]})
    note(survey, binaries, "caf-node", {"bad_config": ["--config", bad, "--check-config"]})
    note(survey, binaries, "exchange-sim", {"bad_config": ["--config", bad, "--print-settings"]})
    note(survey, binaries, "sup-trace", {"bad_script": [bad]})
    note(survey, binaries, "caf-chaos", {"bad_script": ["validate", bad]})
    survey_silent_node(survey, binaries, home)
    survey_running_node(survey, binaries, home)
