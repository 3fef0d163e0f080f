#!/usr/bin/python3
"""Stands in for `systemctl is-active` and `systemctl enable --now` on the hosts of manual_hosts.py.

It starts a unit's command with that unit's variables, folders and credentials, as a user without privileges.
"""
import os
import pathlib
import re
import shlex
import shutil
import subprocess
import sys

UNITS = pathlib.Path("/usr/local/share/caf-node/units")
PLACES = {"@bin_dir@": "/usr/local/bin", "@config_dir@": "/etc/caf-node", "@data_dir@": "/usr/local/share",
          "%S": "/var/lib", "%d": "/run/credentials"}


def start(unit: str) -> None:
    template, at, instance = unit.partition("@")
    text = (UNITS / f"{template}{at}.service.in").read_text(encoding="utf-8")
    for mark, meant in {**PLACES, "%i": instance}.items():
        text = text.replace(mark, meant)

    def values(key: str) -> list[str]:
        return re.findall(rf"^{key}=(.*)", text, re.M)

    user = (values("User") or ["dynamic"])[0]
    variables = dict(os.environ)
    for key, parent in (("State", "/var/lib"), ("Runtime", "/run")):
        for name in values(f"{key}Directory"):
            variables[f"{key.upper()}_DIRECTORY"] = folder = f"{parent}/{name}"
            os.makedirs(folder, mode=0o700, exist_ok=True)
            shutil.chown(folder, user, user)
    for name, _, source in (each.partition(":") for each in values("LoadCredential")):
        subprocess.run(["install", "-D", "-o", user, "-m", "0400", source, f"{PLACES['%d']}/{name}"], check=True)
    settings = " ".join(values("Environment")).split()
    for file in values("EnvironmentFile"):
        if not file.startswith("-") or os.path.exists(file[1:]):
            settings += pathlib.Path(file.removeprefix("-")).read_text(encoding="utf-8").splitlines()
    variables.update(each.split("=", 1) for each in settings)
    command = re.sub(r"\$(\w+)", lambda found: variables.get(found[1], ""), values("ExecStart")[0])
    with open(f"/run/{template}.log", "ab") as log:
        process = subprocess.Popen(shlex.split(command), env=variables, user=user, group=user, extra_groups=[],
                                   cwd=(values("WorkingDirectory") or ["/"])[0], start_new_session=True,
                                   stdin=subprocess.DEVNULL, stdout=log, stderr=log)
    pathlib.Path(f"/run/{unit}.pid").write_text(str(process.pid), encoding="ascii")


if __name__ == "__main__":
    os.umask(0o022)
    is_active = os.path.exists(f"/run/{sys.argv[-1]}.pid")
    if sys.argv[1:-1] != ["enable", "--now"]:
        sys.exit(0 if is_active else 3)
    if not is_active:
        start(sys.argv[-1])
