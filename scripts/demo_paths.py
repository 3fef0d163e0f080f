"""Where the demo finds its files, in a checkout or installed, and the folder that it writes to."""
import os
import pathlib
import stat
import tempfile

SCRIPTS = pathlib.Path(__file__).resolve().parent
_ROOT = SCRIPTS.parent
_IS_CHECKOUT = (_ROOT / "conf").is_dir()
EXAMPLES = _ROOT / ("conf" if _IS_CHECKOUT else "examples")
CHAOS = _ROOT / ("conf/chaos" if _IS_CHECKOUT else "chaos")
CLIENT = _ROOT / ("clients/python" if _IS_CHECKOUT else "python")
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
