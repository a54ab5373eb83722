"""Times the search beside that of a release: `python3 benches/search.py [COMMIT]`.

First four searches for two faults, as processor time on one thread. Then every protocol under two faults, as people
ask for it: on all threads, for a minute at most.
"""

import json
import os
import resource
import signal
import subprocess
import sys
import time
from pathlib import Path
from typing import Any

TARGET = Path(os.environ.get("CARGO_TARGET_DIR", "target")).resolve()
KINDS = ["crashes", "pauses", "cuts", "drops", "duplicates", "delays"]
MINUTE = 60

# A protocol, its settings, and the kinds of faults.
SEARCHES: list[tuple[str, list[str], list[str]]] = [
    ("lock/file", [], ["cuts", "drops"]),
    ("cache/stampede", [], ["cuts", "drops"]),
    ("agree/chain-replication", ["--set", "deposits=1"], ["pauses", "drops"]),
    ("lock/zookeeper-ephemeral", [], KINDS),
]


def build(tree: Path, target: Path) -> Path:
    """Builds the fastest command line of a source tree, and returns its path."""
    command = ["cargo", "build", "--profile", "bench", "--bin", "faultline", "--target-dir", str(target)]
    subprocess.run(command, cwd=tree, check=True)
    return target / "release" / "faultline"


def build_release(commit: str) -> Path:
    """Builds the command line as it was at a commit."""
    tree = TARGET / "released" / commit
    if not tree.exists():
        archive = subprocess.run(["git", "archive", commit], capture_output=True, check=True).stdout
        tree.mkdir(parents=True)
        subprocess.run(["tar", "-x", "-C", str(tree)], input=archive, check=True)
    return build(tree, tree / "target")


def ask(program: Path, arguments: list[str], seconds: float | None = None) -> Any:
    """Runs a command, presses Ctrl+C after so many seconds, and returns its JSON."""
    with subprocess.Popen([program, *arguments, "--json"], stdout=subprocess.PIPE) as child:
        try:
            return json.loads(child.communicate(timeout=seconds)[0])
        except subprocess.TimeoutExpired:
            child.send_signal(signal.SIGINT)
            return json.loads(child.communicate()[0])


def processor_time(program: Path, arguments: list[str]) -> float:
    """Returns the seconds that a search takes to prove its laws."""
    before = resource.getrusage(resource.RUSAGE_CHILDREN)
    verdict = ask(program, ["explore", *arguments])["verdict"]
    after = resource.getrusage(resource.RUSAGE_CHILDREN)
    if verdict != "holds":
        sys.exit(f"{program} explore {' '.join(arguments)}: {verdict}")
    return after.ru_utime + after.ru_stime - before.ru_utime - before.ru_stime


def compare(old: Path, new: Path, laws: dict[str, list[str]]) -> None:
    """Prints both times and their ratio, with the release's limit on messages and with limits that rise."""
    for protocol, settings, kinds in SEARCHES:
        search = [protocol, *settings, "--faults", "2", "--at-once", "--threads", "1"]
        search += [f"--max-{kind}=0" for kind in KINDS if kind not in kinds]
        search += [f"--law={law}" for law in laws[protocol] if not law.endswith("_is_settled")]
        before = processor_time(old, search)
        same, raised = (processor_time(new, search + limit) for limit in (["--max-under-way=12"], []))
        print(
            f"{protocol}: {before:.1f} s before, {same:.2f} s now, {before / same:.1f} times as fast;",
            f"{before / raised:.1f} times with limits that rise",
            flush=True,
        )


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
    """Builds both programs, and runs both parts."""
    old, new = build_release(sys.argv[1] if len(sys.argv) > 1 else "5543016"), build(Path(), TARGET)
    laws = {f"{it['arena']}/{it['id']}": it["laws"] for it in ask(new, ["list"])}
    compare(old, new, laws)
    two_faults(new, list(laws))


if __name__ == "__main__":
    main()
