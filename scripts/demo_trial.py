"""`caf-node --region REGION`: sets up one node of the local trial, and then becomes that node."""
import contextlib
import os
import pathlib
import shlex
import signal
import subprocess
import sys
import traceback

import demo_config
import demo_options
import demo_paths
import demo_trial_monitor
from demo_trial_folder import Member, TrialError, TrialFolder

OTHER_ROOTS = ("egress", "services")  # a region names a root of the tree, beside these


def node_command(folder: TrialFolder, member: Member, others: list[Member], log: pathlib.Path) -> list[str]:
    # With fewer than two seeds a node waits 7 s for nodes that it does not know. The folder knows all, so the node's
    # own address fills the list.
    seeds = ",".join(f"127.0.0.1:{each.link_port}" for each in (*(others or [member]), member))
    return [str(each) for each in (
        folder.binaries / "caf-node", "--region", member.region, "--name", member.name, "--config", folder.node_file,
        "--state", folder.run / member.name, "--counter", folder.run / f"{member.name}.counter",
        "--cluster-identity", folder.run / f"{member.name}.pem",
        "--cluster-port", member.link_port, "--seed", seeds, "--control-port", member.control_port,
        "--control-socket", member.socket, "--log-file", log, "--allow-chaos")]


def introduction(folder: TrialFolder, member: Member, others: list[Member], log: pathlib.Path,
                 has_address: bool) -> str:
    cafctl, chaos = (demo_paths.typed(folder.binaries / each) for each in ("cafctl", "caf-chaos"))
    exchange, guide = folder.exchange(), demo_paths.shown(demo_paths.MANUAL / "guides/deploy.md")
    venue = "" if exchange is demo_config.EXCHANGES[0] else f" --venue {exchange.venue}"
    lines = [f"{member.name} (pid {member.pid}) is a node of a local trial: on this machine only, against a simulated "
             f"{exchange.title}."]
    if not others:
        lines.append("It is the first node, so the trial starts empty.")
    if twins := [each.name for each in others if each.region == member.region]:
        lines.append(f"The region {member.region} already has {', '.join(twins)}, so this is a further node there.")
    lines.append("")
    if has_address or demo_paths.other_sockets([each.socket for each in (member, *folder.members())]):
        lines.append(f"first       export CAF_ADDR={shlex.quote(member.socket)}   (cafctl may find other nodes)")
    return "\n".join([
        *lines,
        f"look        {cafctl} sup tree",
        f"push        {cafctl} config set --cluster restart.intensity=10",
        f"break       {chaos} run kill-every-actor{venue} --addr",
        f"trade       {demo_paths.typed(folder.binaries / 'caf-node')} maker",
        f"strategies  CAF_GATEWAY=127.0.0.1:{member.gateway_port}",
        f"real hosts  {cafctl} cluster init --from-trial; see {guide}",
        f"log         {log}",
        "stop        Ctrl-C; the simulator and all state go with the last node", ""])


def start_monitor(folder: TrialFolder, member: Member, lock: int) -> None:
    """It must outlive the node, so it is neither the node's child nor within reach of Ctrl-C."""
    if child := os.fork():
        os.waitpid(child, 0)
        return
    try:
        os.close(lock)
        os.setsid()
        if os.fork() == 0:
            with contextlib.suppress(FileNotFoundError):  # the folder is gone, as after a logout
                demo_trial_monitor.run(folder, member)
    except Exception:
        traceback.print_exc()
    finally:
        os._exit(0)


def become_node(binaries: pathlib.Path, region: str, venue: str) -> int:
    """Returns only if the node cannot be started, with an exit code."""
    signal.signal(signal.SIGINT, signal.SIG_DFL)
    try:
        for program in (binaries / "cafctl", binaries / "exchange-sim"):
            if not program.is_file():
                raise TrialError(f"there is no {program}; build or install it first", os.EX_UNAVAILABLE)
        if region in OTHER_ROOTS:
            raise TrialError(f"the region cannot be '{region}': a part of the supervision tree has that name",
                             os.EX_CONFIG)
        has_address = bool(os.environ.get("CAF_ADDR"))
        demo_options.drop_foreign_variables()
        folder = TrialFolder(binaries)
        member, others, lock = folder.join(region, venue)
        log = demo_paths.fresh_log(folder.path, member.name)
        demo_trial_monitor.write_line(introduction(folder, member, others, log, has_address))
        start_monitor(folder, member, lock)
        os.set_inheritable(lock, True)
        command = node_command(folder, member, others, log)
        os.execve(command[0], command, {**os.environ, "CAF_POOL_SECRET": folder.simulator_token.read_text("ascii"),
                                        "CAF_OKX_PASSPHRASE": demo_config.ENVIRONMENT["CAF_OKX_PASSPHRASE"],
                                        "CAF_NODE_GATEWAY_PORT": str(member.gateway_port)})
    except (TrialError, OSError, subprocess.CalledProcessError) as error:
        print(f"caf-node: the local trial cannot start this node: {error}", file=sys.stderr)
        return error.code if isinstance(error, TrialError) else os.EX_TEMPFAIL
