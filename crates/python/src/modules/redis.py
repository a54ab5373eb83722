# Follows redis-py 8.2.1. Its other parts are in redis.*.py and _redis_*.py.
from typing import Any

import _redis_commands
import _world
import redis.exceptions as exceptions
from _redis_connection import ConnectionPool

AuthenticationError = exceptions.AuthenticationError
BusyLoadingError = exceptions.BusyLoadingError
ConnectionError = exceptions.ConnectionError
DataError = exceptions.DataError
OutOfMemoryError = exceptions.OutOfMemoryError
ReadOnlyError = exceptions.ReadOnlyError
RedisError = exceptions.RedisError
ResponseError = exceptions.ResponseError
TimeoutError = exceptions.TimeoutError
WatchError = exceptions.WatchError


class Redis(_redis_commands.Commands):
    def __init__(
        self,
        host: str = "localhost",
        port: int = 6379,
        db: int = 0,
        password: str | None = None,
        socket_timeout: float | None = 5,
        *,
        connection_pool: Any = None,
        retry_on_timeout: bool = False,
        **options: Any,
    ) -> None:
        # As in redis-py, a pool overrules all other options, and `retry_on_timeout` counts only in a pool.
        if connection_pool is None:
            connection_pool = ConnectionPool(host=host, port=port, db=db, socket_timeout=socket_timeout, **options)
            if "retry" not in options:
                connection_pool._retries = 10
        elif options:
            ConnectionPool(**options)
        self.connection_pool = connection_pool

    @classmethod
    def from_url(cls, url: str, **options: Any) -> "Redis":
        return cls(connection_pool=ConnectionPool.from_url(url, **options))

    def execute_command(self, *words: Any, get: bool = False) -> Any:
        _redis_commands.check(words[0])
        failures = 0
        while True:
            try:
                reply = self.connection_pool._exchange(_world.CHANNEL, [words])[0]
                if isinstance(reply, RedisError):
                    raise reply
                return _redis_commands.result(words[0], reply, get)
            except RedisError as error:
                failures = self.connection_pool._forgive(error, failures)

    def register_script(self, script: str) -> "_Script":
        return _Script(self, script)

    # The server's cache of scripts is not simulated: the client remembers the text, and sends it each time.
    def script_load(self, script: str) -> str:
        sha = _Script(self, script).sha
        self.connection_pool._scripts[sha] = script
        return sha

    def evalsha(self, sha: str, numkeys: int, *keys_and_args: Any) -> Any:
        if sha not in self.connection_pool._scripts:
            _world.gap("evalsha() of a script that this client has not loaded")
        return self.eval(self.connection_pool._scripts[sha], numkeys, *keys_and_args)

    def lock(
        self,
        name: Any,
        timeout: float | None = None,
        sleep: float = 0.1,
        blocking: bool = True,
        blocking_timeout: float | None = None,
        lock_class: Any = None,
        thread_local: bool = True,
        raise_on_release_error: bool = True,
    ) -> Any:
        from redis.lock import Lock

        return (lock_class or Lock)(
            self,
            name,
            timeout=timeout,
            sleep=sleep,
            blocking=blocking,
            blocking_timeout=blocking_timeout,
            thread_local=thread_local,
            raise_on_release_error=raise_on_release_error,
        )

    def pipeline(self, transaction: bool = True) -> Any:
        from redis.client import Pipeline

        return Pipeline(self.connection_pool, transaction)

    def transaction(
        self, func: Any, *watches: Any, value_from_callable: bool = False, watch_delay: float | None = None
    ) -> Any:
        with self.pipeline() as pipe:
            while True:
                try:
                    if watches:
                        pipe.watch(*watches)
                    value = func(pipe)
                    replies = pipe.execute()
                    return value if value_from_callable else replies
                except WatchError:
                    if watch_delay is not None and watch_delay > 0:
                        _world.sleep(watch_delay)

    def close(self) -> None:
        pass

    def __enter__(self) -> Any:
        return self

    def __exit__(self, *error: Any) -> None:
        self.close()


class _Script:
    def __init__(self, registered_client: Redis, script: Any) -> None:
        self.registered_client = registered_client
        self.script = script

    @property
    def sha(self) -> str:
        return _world.digest("sha1", self.script.encode() if isinstance(self.script, str) else self.script).hex()

    def __call__(self, keys: Any = None, args: Any = None, client: Any = None) -> Any:
        client = self.registered_client if client is None else client
        return client.eval(self.script, len(keys or ()), *(keys or ()), *(args or ()))


StrictRedis = Redis
from_url = Redis.from_url
