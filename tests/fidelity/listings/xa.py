"""Runs the listing of `commit/xa` on PostgreSQL.

Usage: xa.py NORTH_PORT SOUTH_PORT CODE STORY. With equal ports, the banks are two databases of one server.
A story is a function below, with spaces for its underscores.
"""

import os
import sys
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor, wait
from contextlib import closing, contextmanager, suppress
from dataclasses import dataclass
from threading import local
from types import SimpleNamespace
from typing import Any
from uuid import uuid4

import psycopg

NORTH, SOUTH, CODE, STORY = sys.argv[1:]

threads = ThreadPoolExecutor(32)


@dataclass
class Bank:
    name: str
    port: str
    amount: int = 0
    database: str = "postgres"

    def connection(self) -> Any:
        return psycopg.connect(host="127.0.0.1", port=self.port, user="postgres", dbname=self.database, autocommit=True)

    def connect(self) -> SimpleNamespace:
        session, booking = self.connection(), f"UPDATE account SET balance = balance + {self.amount}"
        return SimpleNamespace(run=session.execute, close=session.close, book=lambda _: session.execute(booking))

    def run(self, sql: str, *values: object) -> Any:
        with self.connection() as session:
            cursor = session.execute(sql, values or None)
            return cursor.fetchall() if cursor.description else []

    def one(self, query: str) -> Any:
        return self.run(query)[0][0]


north, south = Bank("north", NORTH, -100), Bank("south", SOUTH, 100)


class Tables(local):
    """The coordinator's own tables, which are in north's database. Each thread has its own transaction."""

    @contextmanager
    def transaction(self) -> Iterator[None]:
        with north.connection() as self.session, self.session.transaction():
            yield

    def insert(self, table: str, *row: object) -> None:
        self.session.execute(f"INSERT INTO {table} VALUES ({', '.join(['%s'] * len(row))})", row)

    def insert_unique(self, table: str, *row: object) -> None:
        north.run(f"INSERT INTO {table} VALUES (%s, %s, %s) ON CONFLICT DO NOTHING", *row)

    def gids(self, table: str, bank: str, ok: bool) -> set[str]:
        return {gid for (gid,) in north.run(f"SELECT gid FROM {table} WHERE bank = %s AND ok = %s", bank, ok)}

    def delete(self, table: str, *key: str) -> None:
        north.run(f"DELETE FROM {table} WHERE bank = %s AND gid = %s", *key)


def on_all(prepare: Callable[..., None], *arguments: object, timeout: float) -> bool:
    votes, late = wait([threads.submit(prepare, bank, *arguments) for bank in (north, south)], timeout)
    return not late and not any(vote.exception() for vote in votes)


class Process:
    """One life of the coordinator. All have the same name, and share nothing but the databases."""

    def __init__(self) -> None:
        self.names: dict[str, Any] = {
            "ME": "transfers-1",
            "closing": closing,
            "uuid4": uuid4,
            "running": set(),
            "banks": [north, south],
            "on_all": on_all,
            "log_errors": lambda: suppress(psycopg.Error),
            "every": lambda seconds: lambda job: job,
            "db": Tables(),
        }
        exec(CODE, self.names)

    def transfer(self, number: int) -> str:
        try:
            return "paid" if self.names["transfer"](SimpleNamespace(id=number)) else "declined"
        except psycopg.errors.UniqueViolation:
            return "error"

    def run_job(self) -> None:
        if "recover_all" in self.names:
            self.names["recover_all"]()

    def between_votes(self, happen: Callable[[], None]) -> None:
        def in_turn(prepare: Callable[..., None], *arguments: object, **_: object) -> bool:
            prepare(north, *arguments)
            happen()
            prepare(south, *arguments)
            return True

        self.names["on_all"] = in_turn


def until(condition: Callable[[], object]) -> None:
    deadline = time.monotonic() + 60
    while not condition():
        assert time.monotonic() < deadline, "the story is stuck"
        time.sleep(0.02)


def waiting() -> int:
    return int(north.one("SELECT count(*) FROM pg_locks WHERE NOT granted"))


def books() -> tuple[int, int, int]:
    """Runs the job, and returns the number of paid transfers and both balances. Fails if an account is locked."""
    Process().run_job()
    alice, bob = (bank.one("SELECT balance FROM account FOR UPDATE NOWAIT") for bank in (north, south))
    return north.one("SELECT count(*) FROM answers WHERE ok"), alice, bob


def print_books() -> None:
    print("{} paid: {} {}".format(*books()))


def dies_before_its_decision(process: Process) -> None:
    process.names["decide"] = lambda *_: os._exit(0)
    process.transfer(7)


def dies_between_two_commits(process: Process) -> None:
    end = process.names["end"]
    process.names["end"] = lambda bank, *rest: os._exit(0) if bank is south else end(bank, *rest)
    process.transfer(7)


def waits_for_a_slow_bank(process: Process) -> None:
    process.between_votes(process.run_job)
    process.transfer(7)


def recovers(process: Process) -> None:
    # A bank that always fails must not keep the job from the others.
    process.names["banks"].insert(0, Bank("missing", NORTH, database="missing"))
    Tables().insert_unique("records", "north", "transfers-2:1", True)
    process.run_job()
    assert "transfers-2:1" in Tables().gids("records", "north", True), "the job has deleted another process's record"


def overlaps_its_successor(process: Process) -> None:
    successor = Process()

    def two_rounds() -> None:
        # The second round must not delete the abort that the first has stored.
        successor.run_job()
        successor.run_job()

    process.between_votes(two_rounds)
    for asked in (process, successor):
        print(asked.transfer(7))
        print_books()


def dies_during_a_slow_commit(process: Process) -> None:
    # The trigger stands for a slow disk or standby: COMMIT waits until the advisory lock is free.
    north.run("""CREATE FUNCTION slow() RETURNS trigger LANGUAGE plpgsql
            AS 'BEGIN PERFORM pg_advisory_xact_lock(1); RETURN NULL; END';
        CREATE CONSTRAINT TRIGGER slow AFTER INSERT ON answers INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION slow()""")
    process.names["end"] = lambda *_: sys.exit()
    with north.connection() as disk:
        disk.execute("SELECT pg_advisory_lock(1)")
        transfer = threads.submit(process.transfer, 7)
        until(waiting)
        job = threads.submit(Process().run_job)
        until(lambda: job.done() or waiting() == 2)
    wait([transfer])
    job.result()
    print_books()


def pays_three_times(process: Process) -> None:
    for number in range(3):
        process.transfer(number)
    print_books()


def meets_a_held_row(process: Process) -> None:
    with south.connection() as holder, holder.transaction():
        holder.execute("SELECT FROM account FOR UPDATE")
        print(f"{process.transfer(1)}, {waiting()} waiting")
    until(lambda: not south.one("SELECT count(*) FROM pg_stat_activity WHERE query LIKE 'UPDATE%'"))
    print(f"{process.transfer(2)}, {waiting()} waiting")
    # A branch that still waits would keep this program from ending.
    process.run_job()


def races_its_namesake(process: Process) -> None:
    def serve(server: Process, numbers: range) -> None:
        transfers = threads.submit(lambda: [server.transfer(number) for number in numbers])
        while wait([transfers], 0.05).not_done:
            server.run_job()
        transfers.result()

    # Transfers 4 to 7 reach both processes.
    list(threads.map(serve, [process, Process()], [range(8), range(4, 12)]))
    process.run_job()
    assert process.transfer(12) == "paid"
    paid, alice, bob = books()
    print("whole" if 500 - alice == bob - 500 == 100 * paid else (paid, alice, bob))


if NORTH == SOUTH:
    north.run("CREATE DATABASE south")
    south.database = "south"
    south.run("CREATE TABLE account AS SELECT 500 AS balance")
globals()[STORY.replace(" ", "_")](Process())
