# The pipeline of redis-py, with WATCH, MULTI and EXEC.
from typing import Any

import _redis_commands
from _world import CHANNEL, WATCHING, gap, kind
from redis import Redis
from redis.exceptions import (
    ConnectionError,
    ExecAbortError,
    RedisError,
    ResponseError,
    TimeoutError,
    WatchError,
)

# The pipeline that has the channel WATCHING, if any. Programs drop pipelines without reset(), so the next one takes the
# channel over.
_watcher: list = []


class Pipeline(Redis):
    def __init__(self, connection_pool: Any, transaction: bool) -> None:
        self.connection_pool = connection_pool
        self.transaction = transaction
        self.watching = False
        self.explicit_transaction = False
        self._queued: list = []
        self._is_ousted = False

    def __len__(self) -> int:
        return len(self._queued)

    def __bool__(self) -> bool:
        return True

    def watch(self, *names: Any) -> Any:
        if self.explicit_transaction:
            raise RedisError("Cannot issue a WATCH after a MULTI")
        return self.execute_command("WATCH", *names)

    def unwatch(self) -> Any:
        return self.watching and self.execute_command("UNWATCH") or True

    def multi(self) -> None:
        if self.explicit_transaction:
            raise RedisError("Cannot issue nested calls to MULTI")
        if self._queued:
            raise RedisError("Commands without an initial WATCH have already been issued")
        self.explicit_transaction = True

    def script_load(self, script: str) -> Any:
        gap("script_load() in a pipeline")

    def execute_command(self, *words: Any, get: bool = False) -> Any:
        _redis_commands.check(words[0])
        if self.explicit_transaction or not (self.watching or words[0] == "WATCH"):
            self._queued.append((words, get))
            return self
        reply = self._send([words])[0]
        if isinstance(reply, RedisError):
            raise reply
        if words[0] in ("WATCH", "UNWATCH"):
            self.watching = words[0] == "WATCH"
        return _redis_commands.result(words[0], reply, get)

    def execute(self, raise_on_error: bool = True) -> list:
        queued = self._queued
        if not queued and not self.watching:
            return []
        try:
            commands = [words for words, _ in queued]
            if self.transaction or self.explicit_transaction:
                replies = self._commit(commands)
            else:
                replies = self._send(commands) if commands else []
            results: list = []
            for (words, get), reply in zip(queued, replies):
                if not isinstance(reply, RedisError):
                    reply = _redis_commands.result(words[0], reply, get)
                elif raise_on_error:
                    raise _blamed(reply, len(results), words)
                results.append(reply)
            return results
        finally:
            self.reset()

    def _commit(self, commands: list) -> list:
        replies = self._send([("MULTI",), *commands, ("EXEC",)])
        if isinstance(replies[-1], ExecAbortError):
            for at, words in enumerate(commands):
                if isinstance(replies[at + 1], ResponseError):
                    raise _blamed(replies[at + 1], at, words)
        if isinstance(replies[-1], RedisError):
            raise replies[-1]
        self.watching = False
        if replies[-1] is None:
            raise WatchError("Watched variable changed.")
        return replies[-1]

    # Without WATCH, a lost connection sends all commands again, even a transaction that Redis has carried out.
    def _send(self, commands: list) -> list:
        pool, failures = self.connection_pool, 0
        retried = [isinstance(error(), pool._retried) for error in (ConnectionError, TimeoutError, ResponseError)]
        if retried != [True, True, False]:
            gap("a pipeline with this choice of errors to retry")
        while True:
            try:
                return self._exchange(commands)
            except (ConnectionError, TimeoutError) as error:
                if self.watching:
                    self.watching = False
                    self.reset()
                    raise WatchError(f"A {kind(error)} occurred while watching one or more keys")
                failures = pool._forgive(error, failures)

    def _exchange(self, commands: list) -> list:
        if self._is_ousted:
            gap("WATCH in two pipelines at once")
        if not (self.watching or commands[0][0] == "WATCH"):
            return self.connection_pool._exchange(CHANNEL, commands)
        other = _watcher.pop() if _watcher else self
        _watcher.append(self)
        if other is self or not other.watching:
            return self.connection_pool._exchange(WATCHING, commands)
        other._is_ousted = True
        return self.connection_pool._exchange(WATCHING, commands, (["close", WATCHING],))

    def reset(self) -> None:
        self._queued = []
        if self.watching:
            try:
                self._exchange([("UNWATCH",)])
            except ConnectionError:
                pass
            finally:
                self.watching = False
        self.explicit_transaction = False
        if self in _watcher:
            _watcher.clear()

    close = reset


def _blamed(error: Any, at: int, words: tuple) -> Exception:
    command = " ".join([word.decode() if isinstance(word, bytes) else str(word) for word in words])
    error.args = (f"Command # {at + 1} ({command}) of pipeline caused error: {error}",)
    return error
