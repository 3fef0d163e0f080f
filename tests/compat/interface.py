#!/usr/bin/env python3
"""Holds the real programs to the names of the manual, which interface.txt lists. They may offer more, never less.

A line of the list reads `KIND SUBJECT: WORD WORD ...`, and each word is one promise. A release adds its names from
what --print gives. A name leaves the list only together with a line in the upgrade notes.
"""
import argparse
import collections
import pathlib
import sys
import tempfile
import textwrap

import survey_exits
import survey_nodes
import survey_offline
from programs import HERE, exchange, failed


def read_list(text):
    promised = collections.defaultdict(set)
    for line in text.splitlines():
        if line and not line.startswith("#"):
            head, words = line.split(": ", 1)
            promised[head].update(words.split())
    return promised


def list_text(words_by_head):
    return "\n".join(
        textwrap.fill(" ".join(sorted(words)), 120, initial_indent=f"{head}: ", subsequent_indent=f"{head}: ",
                      break_long_words=False, break_on_hyphens=False)
        for head, words in sorted(words_by_head.items()) if words)


class Survey:
    """What the programs were seen to offer, beside what was promised."""

    def __init__(self, promised):
        self.promised = promised
        self.seen = collections.defaultdict(set)

    def add(self, head, *words):
        self.seen[head].update(words)

    def subjects(self, kind):
        return [head.split(" ", 1)[1] for head in self.promised if head.split()[0] == kind]

    def holds(self, head, word):
        """A JSON field that was null whenever it was seen has no type to compare."""
        seen, prefix = self.seen[head], word.split("=")[0] + "="
        return word in seen or {each for each in seen if each.startswith(prefix)} == {prefix + "null"}

    def missing(self, *kinds):
        return {head: gone for head, words in self.promised.items() if not kinds or head.split()[0] in kinds
                if (gone := {word for word in words if not self.holds(head, word)})}


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--bin", required=True, type=pathlib.Path, help="the folder of the programs")
    parser.add_argument("--build", help="the build folder; without it the installed headers are not checked")
    parser.add_argument("--source", default=HERE.parents[1], type=pathlib.Path, help="the tree of these programs")
    parser.add_argument("--cmake", default="cmake")
    parser.add_argument("--list", default=HERE / "interface.txt", type=pathlib.Path, help="the list to check")
    parser.add_argument("--print", action="store_true", help="print all that was seen, as a list")
    arguments = parser.parse_args()
    binaries = arguments.bin.resolve()
    promised = read_list(arguments.list.read_text())
    if not arguments.build:
        print("installed headers are skipped: there is no --build", file=sys.stderr)
        promised = {head: words for head, words in promised.items() if not head.startswith("header ")}
    survey = Survey(promised)
    try:
        with tempfile.TemporaryDirectory(prefix="interface-") as folder, exchange(binaries) as market:
            work = pathlib.Path(folder)
            survey_offline.survey_flags(survey, binaries)
            survey_offline.survey_keys(survey, binaries)
            survey_offline.survey_rare_metrics(survey, binaries)
            survey_offline.survey_gateway(survey, arguments.source)
            survey_offline.survey_python_client(survey, arguments.source)
            if arguments.build:
                survey_offline.survey_headers(survey, arguments.cmake, arguments.build, work / "installed")
            survey_exits.survey_exit_codes(survey, binaries, market, work / "exits")
            survey_nodes.survey_api(survey, binaries, market, work)
    except failed as why:
        sys.exit(f"interface: {why}")
    if arguments.print:
        print(list_text(survey.seen))
    if gone := survey.missing():
        sys.exit(f"interface: the manual promises this, and these programs lack it:\n{list_text(gone)}")
    print(f"interface: all {sum(map(len, promised.values()))} recorded items are there", file=sys.stderr)


if __name__ == "__main__":
    main()
