"""Runs the listing of `commit/xa` as one life of the coordinator, at two PostgreSQL servers.

Usage: xa.py NORTH_PORT SOUTH_PORT CODE STORY. In the story "recovers", only the job runs. In the others, a transfer does.
"""

import os
import sys
from collections.abc import Callable
from contextlib import closing, suppress
from functools import cached_property
from types import SimpleNamespace
from typing import Any
from uuid import uuid4

import psycopg

NORTH, SOUTH, CODE, STORY = sys.argv[1:]


class Bank:
    def __init__(self, port: str, amount: int, database: str = "postgres") -> None:
        self.name, self.amount, self.database = port, amount, database

    @cached_property
    def connection(self) -> Any:
        return psycopg.connect(f"host=127.0.0.1 port={self.name} user=postgres dbname={self.database}", autocommit=True)

    def connect(self) -> "Bank":
        return Bank(self.name, self.amount)

    def close(self) -> None:
        self.connection.close()

    def run(self, sql: str, *values: object) -> Any:
        if STORY == "dies between two commits" and self.name == SOUTH and sql.startswith("COMMIT PREPARED"):
            os._exit(0)
        return self.connection.execute(sql, values)

    def book(self, _: object) -> None:
        self.run("UPDATE account SET balance = balance + %s", self.amount)


def run_job() -> None:
    if "recover_all" in names:
        names["recover_all"]()


def on_all(prepare: Callable[..., None], *arguments: object, **_: object) -> bool:
    north, south = names["banks"]
    prepare(north, *arguments)
    if STORY == "waits for a slow bank":
        run_job()
    prepare(south, *arguments)
    if STORY == "dies before its decision":
        os._exit(0)
    return True


# The coordinator's own tables, on a connection of their own.
own = Bank(NORTH, 0)
names: dict[str, Any] = {
    "ME": "transfers-1",
    "closing": closing,
    "uuid4": uuid4,
    "running": set(),
    "banks": [Bank(NORTH, -100), Bank(SOUTH, 100)],
    "on_all": on_all,
    "log_errors": lambda: suppress(psycopg.Error),
    "every": lambda seconds: lambda job: job,
    "db": SimpleNamespace(
        transaction=own.connection.transaction,
        insert=lambda table, *row: own.run(f"INSERT INTO {table} VALUES (%s, %s)", *row),
        gids=lambda table, bank: {gid for (gid,) in own.run(f"SELECT gid FROM {table} WHERE bank = %s", bank)},
        delete=lambda table, *row: own.run(f"DELETE FROM {table} WHERE bank = %s AND gid = %s", *row),
    ),
}
exec(CODE, names)
if STORY == "recovers":
    # A bank that always fails must not keep the job from the others.
    names["banks"].insert(0, Bank(NORTH, 0, "missing"))
    names["db"].insert("records", NORTH, "transfers-2:1")
    run_job()
    assert "transfers-2:1" in names["db"].gids("records", NORTH), "the job has deleted another process's record"
else:
    names["transfer"](SimpleNamespace(id=7))
