from typing import Any

import _redis_commands
import _world
import redis.client as _sync
from inspect import isawaitable as _is_awaitable
from redis import _Script
from redis.asyncio.connection import ConnectionPool, _sync_options
from redis.exceptions import WatchError


class Redis(_redis_commands.Commands):
    def __init__(self, *, connection_pool: Any = None, **options: Any) -> None:
        self._owns_pool = connection_pool is None
        if not (self._owns_pool or isinstance(connection_pool, ConnectionPool)):
            _world.gap("a client of redis.asyncio with a pool that is not from redis.asyncio")
        self._sync = _sync.Redis(connection_pool=connection_pool and connection_pool._sync, **_sync_options(options))
        self._pool = connection_pool or ConnectionPool()
        self._pool._sync = self._sync.connection_pool

    @classmethod
    def from_url(cls, url: str, **options: Any) -> "Redis":
        return cls.from_pool(ConnectionPool.from_url(url, **options))

    @classmethod
    def from_pool(cls, connection_pool: Any) -> "Redis":
        made = cls(connection_pool=connection_pool)
        made._owns_pool = True
        return made

    @property
    def connection_pool(self) -> Any:
        return self._pool

    def _open(self) -> Any:
        self._pool._open()
        return self._sync

    async def execute_command(self, *words: Any, get: bool = False) -> Any:
        return self._open().execute_command(*words, get=get)

    def register_script(self, script: str) -> "_AsyncScript":
        return _AsyncScript(self, script)

    def script_load(self, script: str) -> Any:
        return self._load(script)

    async def _load(self, script: str) -> str:
        return self._open().script_load(script)

    def evalsha(self, sha: str, numkeys: int, *keys_and_args: Any) -> Any:
        if sha not in self._pool._sync._scripts:
            _world.gap("evalsha() of a script that this client has not loaded")
        return self.eval(self._pool._sync._scripts[sha], numkeys, *keys_and_args)

    def lock(self, name: Any, *arguments: Any, lock_class: Any = None, **options: Any) -> Any:
        from redis.asyncio.lock import Lock

        if len(arguments) > 4 or lock_class not in (None, Lock):
            _world.gap("lock() of redis.asyncio with a lock_class")
        return Lock(self, name, *arguments, **options)

    def pipeline(self, transaction: bool = True) -> "Pipeline":
        return Pipeline(self._pool, transaction)

    async def transaction(
        self, func: Any, *watches: Any, value_from_callable: bool = False, watch_delay: float | None = None
    ) -> Any:
        async with self.pipeline() as pipe:
            while True:
                try:
                    if watches:
                        await pipe.watch(*watches)
                    value = func(pipe)
                    value = await value if _is_awaitable(value) else value
                    replies = await pipe.execute()
                    return value if value_from_callable else replies
                except WatchError:
                    if watch_delay is not None and watch_delay > 0:
                        _world.sleep(watch_delay)

    async def aclose(self, close_connection_pool: bool | None = None) -> None:
        if self._owns_pool if close_connection_pool is None else close_connection_pool:
            await self._pool.aclose()

    async def close(self, close_connection_pool: bool | None = None) -> None:
        await self.aclose(close_connection_pool)

    async def __aenter__(self) -> Any:
        return self

    async def __aexit__(self, *error: Any) -> None:
        await self.aclose()

    initialize = __await__ = __aenter__

    def __getitem__(self, *arguments: Any) -> Any:
        _world.gap("using a client of redis.asyncio like a dict")

    __contains__ = __setitem__ = __delitem__ = __getitem__


class _AsyncScript(_Script):
    async def __call__(self, keys: Any = None, args: Any = None, client: Any = None) -> Any:
        return await super().__call__(keys, args, client)


class Pipeline(Redis):
    def __init__(self, connection_pool: Any, transaction: bool) -> None:
        self._pool = connection_pool
        self._sync = _sync.Pipeline(connection_pool._sync, transaction)

    def __len__(self) -> int:
        return len(self._sync)

    def __bool__(self) -> bool:
        return True

    @property
    def watching(self) -> bool:
        return self._sync.watching

    def _queues(self, command: Any) -> bool:
        return self._sync.explicit_transaction or not (self.watching or command == "WATCH")

    # A command joins the queue without `await`.
    def execute_command(self, *words: Any, get: bool = False) -> Any:
        if not self._queues(words[0]):
            return self._send(words, get)
        self._sync.execute_command(*words, get=get)
        return self

    async def _send(self, words: tuple, get: bool) -> Any:
        if self._queues(words[0]):
            _world.gap("awaiting a pipeline's command after its WATCH has ended")
        # Unlike a synchronous pipeline, one that is dropped never returns its connection to the pool.
        if _sync._watcher and _sync._watcher[0] is not self._sync:
            _world.gap("WATCH while another pipeline of redis.asyncio has not been reset")
        return self._open().execute_command(*words, get=get)

    async def watch(self, *names: Any) -> Any:
        return self._sync.watch(*names) if self._queues("WATCH") else await self.execute_command("WATCH", *names)

    async def unwatch(self) -> Any:
        return self.watching and await self.execute_command("UNWATCH") or True

    def multi(self) -> None:
        self._sync.multi()

    async def execute(self, raise_on_error: bool = True) -> list:
        return self._open().execute(raise_on_error)

    async def reset(self) -> None:
        (self._open() if self.watching else self._sync).reset()

    aclose: Any = reset


StrictRedis = Redis
