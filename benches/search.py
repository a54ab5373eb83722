"""Times the search of every protocol under two faults, on all threads: `python3 benches/search.py PROGRAM`."""

import json
import signal
import subprocess
import sys
import time
from pathlib import Path
from typing import Any

MINUTE = 60


def ask(program: Path, arguments: list[str], seconds: float | None = None) -> Any:
    """Runs a command, presses Ctrl+C after so many seconds, and returns its JSON."""
    with subprocess.Popen([program, *arguments, "--json"], stdout=subprocess.PIPE) as child:
        try:
            return json.loads(child.communicate(timeout=seconds)[0])
        except subprocess.TimeoutExpired:
            child.send_signal(signal.SIGINT)
            return json.loads(child.communicate()[0])


def two_faults(program: Path, protocols: list[str]) -> None:
    """Prints the answer of each protocol, and how many came in time."""
    answered = 0
    for protocol in protocols:
        start = time.monotonic()
        report = ask(program, ["explore", protocol, "--faults", "2"], MINUTE)
        answered += report["verdict"] != "unfinished"
        print(f"{protocol}: {time.monotonic() - start:.1f} s. {report['summary']}", flush=True)
    print(f"{answered} of {len(protocols)} protocols have an answer about two faults within {MINUTE} s")


def main() -> None:
    """Times the protocols of the program that the argument names."""
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    program = Path(sys.argv[1]).resolve()
    two_faults(program, [f"{it['arena']}/{it['id']}" for it in ask(program, ["list"])])


if __name__ == "__main__":
    main()
