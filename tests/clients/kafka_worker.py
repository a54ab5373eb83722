"""Runs the listing of `queue/kafka` with the real client, and prints an event a line. `kafka_group.py` starts it."""

import json
import os
import sys
import threading
import time
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import confluent_kafka

PLAN = json.loads(sys.argv[1])


def tell(verb: str, key: int | None = None) -> None:
    # Both workers append to one file, so a line must be one write.
    os.write(sys.stdout.fileno(), f"{json.dumps([verb, key])}\n".encode())


def is_worker_a() -> bool:
    """Tells whether this process was the first to get a record. Real members have random names."""
    first = Path(PLAN["folder"], "first")
    if not first.exists():
        first.write_text(str(os.getpid()))
    return first.read_text() == str(os.getpid())


def check(_: SimpleNamespace) -> None:
    tell("takes")
    if is_worker_a() and PLAN["crash_s"]:
        threading.Timer(PLAN["crash_s"], os._exit, [0]).start()
    time.sleep(PLAN["work_s"] * (PLAN["slower"] if is_worker_a() else 1))


def consumer(config: dict[str, Any]) -> SimpleNamespace:
    real = confluent_kafka.Consumer(config)
    return SimpleNamespace(
        subscribe=lambda topics: real.subscribe(topics, on_assign=lambda *_: tell("joins")),
        consume=real.consume,
        commit=real.commit,
    )


names: dict[str, Any] = {
    "Consumer": consumer,
    "KafkaException": confluent_kafka.KafkaException,
    "Invalid": ValueError,
    "cluster": {"bootstrap.servers": PLAN["broker"], "heartbeat.interval.ms": 2000, "log_level": 2},
    "without_errors": lambda batch: [record for record in batch if not record.error()],
    "parse": lambda value: SimpleNamespace(id=int(value)),
    "check": check,
    "bank": SimpleNamespace(credit=lambda _, key=None: tell("credits", key)),
    "dead_letters": SimpleNamespace(store=lambda _: tell("sets aside")),
    "log": lambda _: tell("refuses"),
}
exec(PLAN["code"], names)
names["main"]()
