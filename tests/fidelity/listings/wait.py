"""Runs a listing's `pay` with redis-py, in a busy process, while the replica is frozen.

Usage: wait.py MASTER_PORT REPLICA_PORT CODE. Prints whether the worker goes on or tries again.
"""

import os
import signal
import sys
from collections.abc import Callable
from types import SimpleNamespace
from typing import Any

import redis

MASTER, REPLICA, CODE = sys.argv[1:]


class Shared(redis.Redis):
    """A client whose connection another thread takes from the pool after each command."""

    def execute_command(self, *arguments: Any, **options: Any) -> Any:
        reply = super().execute_command(*arguments, **options)
        self.connection_pool.get_connection()
        return reply


def ends_with(words: str) -> Callable[..., None]:
    def end(*_: Any) -> None:
        print(words)
        sys.exit()

    return end


shared, master = Shared("127.0.0.1", int(MASTER)), redis.Redis("127.0.0.1", int(MASTER))
# Other threads have used the pool before.
for connection in [shared.connection_pool.get_connection() for _ in range(2)]:
    shared.connection_pool.release(connection)
master.set("warm", 1)
assert any(master.wait(1, 1000) for _ in range(30)), "the replica never connects"
replica = redis.Redis("127.0.0.1", int(REPLICA)).info("server")["process_id"]
names: dict[str, Any] = {
    "sentinel": SimpleNamespace(master_for=lambda _: shared),
    "bank": SimpleNamespace(is_paid=ends_with("goes on")),
    "sleep": ends_with("tries again"),
    "k": "lock:order:42",
    "me": "a1",
    "DELETE_IF_MINE": "return redis.call('get', KEYS[1]) == ARGV[1] and redis.call('del', KEYS[1])",
}
exec(CODE, names)
os.kill(replica, signal.SIGSTOP)
try:
    names["pay"](42)
finally:
    os.kill(replica, signal.SIGCONT)
