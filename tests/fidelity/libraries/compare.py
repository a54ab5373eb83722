"""Runs each snippet in our interpreter and in CPython, and writes the differences to stderr.

Usage: compare.py PORT_OF_REDIS [PART_OF_A_TITLE]

A snippet begins with a line `== title`. After the title, `2:timeout` or `2:reset` loses the reply to the second
message. A line `? expression` prints the value or the exception; `?? expression` leaves out the exception's text.
Under a title that ends with `gaps`, each line `! statement` must end in a gap. `CLOSED` is a port that refuses.
"""

import difflib
import logging
import os
import re
import sys
import time
import warnings
from collections.abc import Callable, Iterator
from pathlib import Path

import ours
import real
from world import CLOSED_PORT, World


def snippets() -> Iterator[tuple[str, str]]:
    for file in sorted(Path(__file__).parent.glob("*.txt")):
        imports, *parts = re.split(r"^== (.*)\n", file.read_text(encoding="utf-8"), flags=re.MULTILINE)
        for title, text in zip(parts[::2], parts[1::2]):
            yield f"{file.stem}: {title}", imports + re.sub(r"^( *)(\?\??) (.*)", show, text, flags=re.MULTILINE)


def show(line: re.Match[str]) -> str:
    indent, marks, expression = line.groups()
    shown = "type(error).__name__" + (", error" if marks == "?" else "")
    return f"{indent}try: print(repr(({expression})))\n{indent}except Exception as error: print({shown})"


def transcript(run: Callable[[str, World], str], port: int, title: str, source: str) -> list[str]:
    faults = {int(number): fault for number, fault in re.findall(r"(\d+):(timeout|reset)", title)}
    source = source.replace("CLOSED", str(CLOSED_PORT))
    world = World(port, source, faults)
    try:
        return run(source, world).splitlines() + world.log
    except ours.Gap as gap:
        return [f"a gap at {gap}"]


def differences(port: int, title: str, source: str) -> list[str]:
    if not title.endswith("gaps"):
        expected, found = (transcript(run, port, title, source) for run in (real.run, ours.run))
        return (
            found
            if found[0].startswith("a gap")
            else list(difflib.unified_diff(expected, found, "real", "ours", n=1, lineterm=""))
        )
    start, *statements = ("\n" + source).split("\n! ")
    ends = {one: transcript(ours.run, port, title, f"{start}\n{one}") for one in statements}
    return [f"no gap in {one}: {end}" for one, end in ends.items() if not "".join(end).startswith("a gap")]


def main() -> int:
    port, wanted = int(sys.argv[1]), "".join(sys.argv[2:])
    # A worker has no proxy, and its local time is UTC.
    os.environ.clear()
    os.environ["TZ"] = "UTC"
    time.tzset()
    warnings.simplefilter("ignore")
    logging.disable()
    results = {title: differences(port, title, source) for title, source in snippets() if wanted in title}
    for title, lines in results.items():
        if lines:
            print(f"== {title}", *lines, sep="\n", file=sys.stderr)
    agreeing = list(results.values()).count([])
    print(f"{agreeing} of {len(results)} snippets agree", file=sys.stderr)
    return 0 if 0 < agreeing == len(results) else 1


if __name__ == "__main__":
    sys.exit(main())
