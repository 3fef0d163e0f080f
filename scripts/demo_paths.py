"""Where the demo finds its files, in a checkout or installed, and the folder that it writes to."""
import os
import pathlib
import secrets
import shlex
import shutil
import socket
import stat
import tempfile
from collections.abc import Sequence

SCRIPTS = pathlib.Path(__file__).resolve().parent
_ROOT = SCRIPTS.parent
_IS_CHECKOUT = (_ROOT / "conf").is_dir()
CHAOS = _ROOT / ("conf/chaos" if _IS_CHECKOUT else "chaos")
CLIENT = _ROOT / ("clients/python" if _IS_CHECKOUT else "python")
MANUAL = _ROOT / "docs" if _IS_CHECKOUT else _ROOT.parent / "doc/caf-node/docs"
LOCK = "run.lock"
SUBFOLDERS = ("cluster", "log", "sim", "state")


class UnusableFolder(Exception):
    pass


def default_folder() -> pathlib.Path:
    """Not below the home: a service user has none, and a socket's path must be short."""
    return pathlib.Path(tempfile.gettempdir()) / f"caf-node-demo-{os.geteuid()}"


def prepare_folder(chosen: pathlib.Path | None) -> pathlib.Path:
    """Makes the folder. The demo empties parts of it at each start, so it takes none that holds other data there."""
    folder = chosen or default_folder()
    try:
        folder.mkdir(mode=0o700, parents=True, exist_ok=True)
        about = folder.lstat()
        if chosen is None and (not stat.S_ISDIR(about.st_mode) or about.st_uid != os.geteuid()):
            raise UnusableFolder(f"{folder} is not a folder of this user; name another with --dir")
        taken = [name for name in SUBFOLDERS if os.path.lexists(folder / name)]
        if taken and not (folder / LOCK).exists():
            raise UnusableFolder(f"{folder / taken[0]} is not from a demo; name an empty folder with --dir")
        (folder / LOCK).touch()
        for name in ("log", "sim"):
            (folder / name).mkdir(exist_ok=True)
    except OSError as error:
        raise UnusableFolder(f"cannot write to {folder}: {error.strerror}; name another folder with --dir") from None
    return folder.resolve()


def shown(path: pathlib.Path) -> str:
    """Relative where it is below the current folder."""
    try:
        here = pathlib.Path.cwd()
        return str(path if here == here.parent else path.relative_to(here))
    except (ValueError, OSError):
        return str(path)


def typed(program: pathlib.Path) -> str:
    """What the user must type to run it."""
    on_path = shutil.which(program.name)
    if on_path and os.path.realpath(on_path) == os.path.realpath(program):
        return program.name
    return shlex.quote(f"{shown(program.parent)}/{program.name}")


def fresh_log(folder: pathlib.Path, name: str) -> pathlib.Path:
    """The path of a log; what the last run wrote is kept beside it."""
    path = folder / "log" / f"{name}.log"
    if path.exists():
        path.replace(path.with_suffix(".log.1"))
    return path


def write_token(path: pathlib.Path) -> None:
    with open(path, "w", encoding="ascii", opener=lambda name, flags: os.open(name, flags, 0o600)) as file:
        file.write(secrets.token_hex(32))


def exchange_file(control_socket: str | pathlib.Path) -> pathlib.Path:
    """Where caf-chaos finds a node's simulator: a line with its control address, and maybe one with its token file."""
    return pathlib.Path(f"{control_socket}.exchange")


def is_listening(path: pathlib.Path) -> bool:
    with socket.socket(socket.AF_UNIX) as probe:
        probe.setblocking(False)
        try:
            probe.connect(str(path))
        except OSError as error:
            return isinstance(error, BlockingIOError)  # its backlog is full
        return True


def other_sockets(ours: Sequence[str | pathlib.Path]) -> list[pathlib.Path]:
    """The sockets of further nodes, beside the first of `ours`. With those, cafctl needs an address."""
    known = [pathlib.Path(each) for each in ours]
    return [each for each in known[0].parent.glob("*.sock") if each not in known and is_listening(each)]
