from typing import Any

import _redis_url
import redis as _sync
from _world import gap
from redis.client import _watcher


class ConnectionPool:
    def __init__(self, **options: Any) -> None:
        self._sync = _sync.ConnectionPool(**_sync_options(options))
        # The event loop in which its connections were opened. They fail in any other.
        self._loop = None

    @classmethod
    def from_url(cls, url: str, **options: Any) -> "ConnectionPool":
        return cls(**{**options, **_redis_url.options(url)})

    def _open(self) -> None:
        loop = _event_loop()  # type: ignore[name-defined]  # noqa: F821
        if self._loop is not None and self._loop is not loop:
            gap("a connection of redis.asyncio that an earlier asyncio.run() left open")
        self._loop = loop

    async def aclose(self) -> None:
        self._open()
        if _watcher and _watcher[0].connection_pool is self._sync:
            gap("closing a client of redis.asyncio during a WATCH")
        self._loop = None

    disconnect = aclose

    async def __aenter__(self) -> "ConnectionPool":
        return self

    async def __aexit__(self, *error: Any) -> None:
        await self.aclose()


def _sync_options(options: dict) -> dict:
    return {name: getattr(value, "_sync", value) if name == "retry" else value for name, value in options.items()}
