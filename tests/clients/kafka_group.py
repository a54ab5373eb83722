"""Compares `queue/kafka` with confluent-kafka, which runs our listing at librdkafka's mock broker. No real broker is used.

Both must begin and credit top-ups, and have commits refused, equally often. Exits with 1 if a story differs.
"""

import json
import subprocess
import sys
import tempfile
import time
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from dataclasses import asdict, dataclass
from pathlib import Path
from typing import Any

from compare import FAULTLINE, summary
from confluent_kafka import Producer

LASTS_S = 40


@dataclass
class GroupStory:
    name: str
    commit: str = "after-work"
    effect: str = "keyed"
    batch: int = 10
    poll_s: int = 30
    work_s: int = 1
    slower: int = 1
    crash_s: float = 0
    # A record that always fails precedes the real top-ups. It must change nothing for them.
    has_poison: bool = False

    def script(self) -> str:
        return "\n".join([
            "run queue/kafka",
            "set session-timeout 6s",
            f"set commit {self.commit}",
            f"set effect {self.effect}",
            f"set batch {self.batch}",
            f"set poll-interval {self.poll_s}s",
            f"set work {self.work_s}s",
            f"set slower {self.slower}",
            "at 0s submit top-ups",
            f"at {self.crash_s}s crash worker-a" if self.crash_s else "",
            f"play until {LASTS_S}s",
        ])


STORIES = [
    GroupStory("a slow batch", effect="unkeyed", poll_s=7, slower=9),
    GroupStory("a slow batch, with a key", poll_s=7, slower=9),
    GroupStory("slow, one record a poll", effect="unkeyed", poll_s=7, slower=4, batch=1),
    GroupStory("a crash in a batch", effect="unkeyed", work_s=2, crash_s=5),
    GroupStory("a crash, with a key", work_s=2, crash_s=5),
    GroupStory("a commit before the work", commit="before-work", work_s=2, crash_s=3),
    GroupStory("an automatic commit", commit="auto", work_s=4, crash_s=7),
    GroupStory("a record that always fails", work_s=2, crash_s=5, has_poison=True),
]


def faultline(command: str, story: GroupStory) -> Any:
    arguments = [FAULTLINE, command, "-", "--json"]
    return json.loads(subprocess.run(arguments, input=story.script().encode(), stdout=subprocess.PIPE, check=False).stdout)


def simulated(story: GroupStory) -> Counter[str]:
    return Counter(event["verb"] for step in faultline("run", story)["steps"] for event in step["events"])


def real(story: GroupStory) -> Counter[str]:
    producer = Producer({"test.mock.num.brokers": 1, "log_level": 2})
    (broker,) = producer.list_topics("top-ups", timeout=30).brokers.values()
    code = "\n".join(line["code"] for line in faultline("code", story)["roles"][0]["lines"])
    with tempfile.TemporaryDirectory() as folder, Path(folder, "events").open("a") as events:
        plan = asdict(story) | {"broker": f"{broker.host}:{broker.port}", "code": code, "folder": folder}
        command = [sys.executable, str(Path(__file__).with_name("kafka_worker.py")), json.dumps(plan)]
        workers = [subprocess.Popen(command, stdout=events) for _ in range(2)]
        log = Path(events.name)
        try:
            deadline = time.monotonic() + LASTS_S
            while log.read_text().count("joins") < len(workers):
                assert time.monotonic() < deadline, "the workers form no group"
                time.sleep(0.1)
            for value in [b"nonsense"] * story.has_poison + [b"1", b"2", b"3"]:
                producer.produce("top-ups", value, partition=0)
            producer.flush()
            time.sleep(LASTS_S)
        finally:
            for worker in workers:
                worker.kill()
                worker.wait()
        told = [json.loads(line) for line in log.read_text().splitlines()]
    counts = Counter(verb for verb, key in told if key is None)
    counts["credits"] += len({key for _, key in told if key is not None})
    assert bool(counts["sets aside"]) == story.has_poison
    return counts


def main() -> int:
    print(f"{'story':32}{'ours':36}real client, mock broker", flush=True)
    differs = False
    with ThreadPoolExecutor(len(STORIES)) as pool:
        for story, counts in zip(STORIES, pool.map(real, STORIES)):
            ours, theirs = (f"{summary(side)}, {side['refuses']} refused" for side in (simulated(story), counts))
            differs |= ours != theirs
            print(f"{story.name:32}{ours:36}{theirs:36}{'same' if ours == theirs else 'DIFFERS'}")
    return int(differs)


if __name__ == "__main__":
    sys.exit(main())
