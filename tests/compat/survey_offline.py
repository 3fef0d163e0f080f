"""What can be seen without a running node: flags, configuration keys, names of metrics and installed headers."""
import json
import re

from programs import expect, run


def words_of_help(text):
    """Subcommands, positionals and flags as CLI11 lists them, and NAME=CHOICE for each value that one may take."""
    for line in re.findall(r"^ {2,8}([-\w].*)", text, re.MULTILINE):
        names = re.sub(r"{\w+}", "", line.split()[0]).split(",")
        yield from names
        if choices := re.match(r"\S+ \S*{([^}]*)}", line):
            yield from (f"{names[-1]}={choice}" for choice in choices[1].split(","))


def survey_flags(survey, binaries):
    for command in survey.subjects("command"):
        program, *subcommands = command.split()
        text = run(binaries / program, *subcommands, "--help").stdout
        # The help of an unknown subcommand is that of the command above it.
        if re.search(rf"^Usage: \S*{re.escape(command)} ", text, re.MULTILINE):
            survey.add(f"command {command}", *words_of_help(text))


def keys_of(schema, path):
    """Each key as PATH, and PATH=WORD for each word that it may be."""
    yield path
    yield from (f"{path}={word}" for word in schema.get("enum", []))
    for name, below in schema.get("properties", {}).items():
        yield from keys_of(below, f"{path}.{name}".lstrip("."))
    for below in [*schema.get("anyOf", []), *schema.get("oneOf", []), *schema.get("allOf", []), schema.get("items")]:
        if isinstance(below, dict):
            yield from keys_of(below, path)


def paths_of(document, path=""):
    if not isinstance(document, dict):
        return [path]
    return [each for name, below in document.items() for each in paths_of(below, f"{path}.{name}".lstrip("."))]


def survey_keys(survey, binaries):
    schema = json.loads(run(binaries / "cafctl", "config", "schema").stdout)
    survey.add("key caf-node", *filter(None, keys_of(schema, "")))
    survey.add("key exchange-sim", *paths_of(json.loads(run(binaries / "exchange-sim", "--print-settings").stdout)))


def survey_rare_metrics(survey, binaries):
    """Some metrics have no series before a rare failure. Of those, only the name is looked for, in the program."""
    names = re.findall(rb"caf_node_\w+", (binaries / "caf-node").read_bytes())
    survey.add("metric-name caf-node", *(name.decode() for name in names))


def survey_headers(survey, cmake, build, prefix):
    for component in ("supervision", "heartbeat"):
        done = run(cmake, "--install", build, "--component", component, "--prefix", prefix)
        expect(done.returncode == 0, f"cmake --install: {done.stderr}")
    for path in (prefix / "include").rglob("*.h*"):
        survey.add(f"header {path.parent.relative_to(prefix / 'include')}", path.name)
