"""Writes the man pages from the programs' own --help and schema, so that they cannot go stale.

    man_pages.py FOLDER_OF_PROGRAMS VERSION OUTPUT
"""
import gzip
import os
import pathlib
import re
import subprocess
import sys
import time
from dataclasses import dataclass, field
from typing import Iterator

PROGRAMS = ("caf-node", "cafctl", "exchange-sim", "caf-chaos", "caf-bench", "sup-trace")
SECTIONS = {"positionals": "ARGUMENTS", "options": "OPTIONS", "subcommands": "COMMANDS"}
DESCRIPTION_INDENT_MIN = 8


@dataclass
class Help:
    usage: str = ""
    paragraphs: list[str] = field(default_factory=list)
    sections: dict[str, list[list[str]]] = field(default_factory=dict)  # of [term, description]


def add_entry(entries: list[list[str]], line: str) -> None:
    if line.startswith(" " * DESCRIPTION_INDENT_MIN) and entries:
        entries[-1][1] = f"{entries[-1][1]} {line.strip()}".strip()
    else:
        term, _, description = line.strip().partition("  ")
        entries.append([term, description.strip()])


def with_plain_default(line: str) -> str:
    """Newer versions of CLI11 write `--wait TEXT [5s] ` where older ones write `--wait TEXT=5s`."""
    found = re.match(r"( +-\S+ [A-Z]+(?: ?\S)*?) \[([^] ]+)\](?: |$)((?: \.\.\.| \(Env:\w+\))*)(.*)", line)
    return f"{found[1]}={found[2]}{found[3]}  {found[4]}".rstrip() if found else line


def parse_help(text: str) -> Help:
    """The forms of CLI11 and of argparse."""
    parsed = Help()
    for block in re.split(r"\n\s*\n|\n(?=Usage: )", text.strip()):
        head, *rest = block.strip("\n").splitlines()
        if head.lower().startswith("usage: "):
            parsed.usage = " ".join(block.split()[1:])
        elif head.endswith(":") and rest and rest[0].startswith(" "):
            entries = parsed.sections.setdefault(SECTIONS.get(head[:-1].lower(), head[:-1].upper()), [])
            for line in rest:
                add_entry(entries, with_plain_default(line))
        else:
            parsed.paragraphs.append(" ".join(block.split()))
    return parsed


def escaped(text: str) -> str:
    text = text.replace("\\", r"\e").replace("-", r"\-").replace("'", r"\(aq")
    text = "".join(each if each.isascii() else rf"\[u{ord(each):04X}]" for each in text)
    return r"\&" + text if text.startswith(".") else text


def inline(markdown: str) -> str:
    text = escaped(re.sub(r"\[([^\]]+)\]\([^)]+\)", r"\1", markdown))
    return re.sub(r"`([^`]+)`|\*\*([^*]+)\*\*", lambda found: rf"\fB{found[1] or found[2]}\fR", text)


def command_body(parsed: Help, related: list[str]) -> Iterator[str]:
    yield from (".SH SYNOPSIS", escaped(parsed.usage), ".SH DESCRIPTION")
    for paragraph in parsed.paragraphs:
        yield from (".PP", inline(paragraph))
    for title, entries in parsed.sections.items():
        yield f".SH {title}"
        for term, description in entries:
            breakable = escaped(term).replace(",", r",\:")
            yield from (".TP", rf"\fB{breakable}\fR", inline(description) or r"\&")
    yield from (".SH SEE ALSO", escaped(", ".join(related)))


def table_body(block: str) -> Iterator[str]:
    """A row becomes an entry under its first cell."""
    titles, _, *rows = ([cell.strip().replace(r"\|", "|") for cell in re.split(r"(?<!\\)\|", line)[1:-1]]
                        for line in block.splitlines())
    for term, *cells in rows:
        facts = [cell if len(cells) == 1 or title == "meaning" else f"{title}: {cell}"
                 for title, cell in zip(titles[1:], cells) if cell]
        if titles[-1] == "meaning":
            facts = [facts[-1], "; ".join(facts[:-1])]
        yield from (".TP", inline(term), "\n.br\n".join(inline(fact) for fact in facts if fact))


def markdown_body(text: str) -> Iterator[str]:
    for number, part in enumerate(re.split(r"^```.*\n", text, flags=re.M)):
        if number % 2:
            yield from (".PP", ".EX", *map(escaped, part.splitlines()), ".EE")
            continue
        for block in filter(None, (each.strip() for each in part.split("\n\n"))):
            if block.startswith("#"):
                yield ".SH " + ("DESCRIPTION" if block.startswith("# ") else inline(block.lstrip("# ").upper()))
            elif block.startswith("|"):
                yield from table_body(block)
            else:
                yield from (".PP", inline(" ".join(block.split())))


class Manual:
    def __init__(self, programs: pathlib.Path, version: str, output: pathlib.Path) -> None:
        self.programs, self.version, self.output = programs, version, output
        self.date = time.strftime("%Y-%m-%d", time.gmtime(int(os.environ.get("SOURCE_DATE_EPOCH") or time.time())))

    def output_of(self, program: str, *words: str) -> str:
        environment = {name: value for name, value in os.environ.items() if not name.startswith(("CAF_", "COLUMNS"))}
        environment["CAFNODE_DEMO_SCRIPTS"] = str(pathlib.Path(__file__).resolve().parents[1] / "scripts")
        return subprocess.run([program, *words], executable=self.programs / program, env=environment, check=True,
                              stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, encoding="utf-8").stdout

    def write(self, name: str, section: int, summary: str, body: Iterator[str]) -> None:
        lines = [f'.TH "{escaped(name.upper())}" {section} {self.date} "caf\\-node {self.version}"', ".nh", ".ad l",
                 ".SH NAME", rf"{escaped(name)} \- {escaped(summary.replace('`', ''))}", *body, ""]
        path = self.output / f"man{section}" / f"{name}.{section}.gz"
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(gzip.compress("\n".join(lines).encode("ascii"), compresslevel=9, mtime=0))

    def add_command(self, *words: str) -> None:
        """With all the commands below it."""
        parsed = parse_help(self.output_of(*words, "--help"))
        if not parsed.usage or not parsed.paragraphs:
            sys.exit(f"man_pages: `{' '.join(words)} --help` has no usage or no description")
        below = [(*words, term.split(",")[0]) for term, _ in parsed.sections.get("COMMANDS", [])]
        above = [words[:-1]] if len(words) > 1 else [(each,) for each in PROGRAMS if each != words[0]]
        related = [f"{'-'.join(each)}(1)" for each in (*below, *above)] + ["caf-node.yaml(5)"]
        summary = parsed.paragraphs[0].removeprefix(f"{words[0]}: ").rstrip(".")
        self.write("-".join(words), 1, summary, command_body(parsed, related))
        for each in below:
            self.add_command(*each)


def main() -> None:
    if len(sys.argv) != 4:
        sys.exit(__doc__)
    manual = Manual(pathlib.Path(sys.argv[1]), sys.argv[2], pathlib.Path(sys.argv[3]))
    for program in PROGRAMS:
        manual.add_command(program)
    manual.write("caf-node.yaml", 5, "the configuration of caf-node",
                 markdown_body(manual.output_of("caf-node", "--print-schema")))


if __name__ == "__main__":
    main()
