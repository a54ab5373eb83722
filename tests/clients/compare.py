"""Compares our Celery and BullMQ with the real ones: `compare.py [PART-OF-A-NAME…]`, or `make fidelity`.

Each script runs in the simulation, and with the same settings and faults at a real Redis. Both must begin tasks and
credit top-ups equally often. Exits with 1 if a scenario differs or fails.
"""

import asyncio
import json
import os
import re
import shutil
import signal
import subprocess
import sys
import tempfile
from collections import Counter
from dataclasses import dataclass
from pathlib import Path

from cluster import CLIENTS, HERE, Cluster
from scenarios import SCENARIOS

FAULTLINE = os.environ.get("FAULTLINE_BIN") or str(HERE.parents[1] / "target/debug/faultline")


@dataclass
class Scenario:
    name: str
    lasts_s: int
    ours: str
    real: Cluster


def summary(counts: Counter[str]) -> str:
    return f"{counts['credits']} credited, {counts['takes']} begun"


def simulate(name: str, logs: Path) -> Scenario:
    script = HERE / "scripts" / f"{name}.script"
    lasts = re.search(r"^play until (\d+)s$", script.read_text(), re.MULTILINE)
    if not lasts:
        raise RuntimeError(f"{script} needs a line such as `play until 60s`")
    done = subprocess.run([FAULTLINE, "run", script, "--json"], capture_output=True, text=True, check=False)
    if not done.stdout:
        raise RuntimeError(f"{script}: {done.stderr}")
    run = json.loads(done.stdout)
    ours = summary(Counter(event["verb"] for step in run["steps"] for event in step["events"]))
    if run["error"] or run["misfires"] or run["undone"]:
        ours = "script not played"
    (logs / name).mkdir()
    return Scenario(name, int(lasts[1]), ours, Cluster(run["protocol"], run["settings"], logs / name))


async def play(scenario: Scenario) -> str:
    real = scenario.real
    faults = asyncio.ensure_future(SCENARIOS[scenario.name](real))
    await asyncio.sleep(0)  # Losses must be in place before the first message.
    real.submit()
    await real.sleep(scenario.lasts_s)
    if faults.cancel():
        return "fault did not happen"
    faults.result()
    return summary(real.counts)


async def play_all(scenarios: list[Scenario]) -> list[str]:
    # The nodes have their own process groups, so they would outlive this program.
    task = asyncio.current_task()
    assert task
    for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
        asyncio.get_running_loop().add_signal_handler(number, task.cancel)
    try:
        # Starting takes much processor time, so no scenario plays until all have started.
        for scenario in scenarios:
            await scenario.real.open()
        return await asyncio.gather(*map(play, scenarios))
    finally:
        for scenario in scenarios:
            await scenario.real.close()


def main(parts: list[str]) -> int:
    names = [name for name in SCENARIOS if not parts or any(part in name for part in parts)]
    if not names:
        raise RuntimeError(f"no such scenario; there are {', '.join(SCENARIOS)}")
    if not (CLIENTS / ".installed").exists():
        raise RuntimeError("Celery and BullMQ are missing: run `tools/setup fidelity`")
    if not shutil.which(FAULTLINE):
        raise RuntimeError(f"{FAULTLINE} is missing: run `cargo build`, or set FAULTLINE_BIN")
    logs = Path(tempfile.mkdtemp(prefix="faultline-clients-"))
    scenarios = [simulate(name, logs) for name in names]
    print(f"{'scenario':32}{'ours':24}real", flush=True)
    differing = 0
    for scenario, real in zip(scenarios, asyncio.run(play_all(scenarios))):
        differing += real != scenario.ours
        print(f"{scenario.name:32}{scenario.ours:24}{real:24}{'same' if real == scenario.ours else 'DIFFERS'}")
    if differing:
        print(f"{differing} of {len(names)} differ. The real workers' logs are in {logs}")
        return 1
    shutil.rmtree(logs)
    return 0


if __name__ == "__main__":
    try:
        sys.exit(main(sys.argv[1:]))
    except RuntimeError as error:
        sys.exit(f"compare.py: {error}")
    except asyncio.CancelledError:
        sys.exit("compare.py: interrupted")
