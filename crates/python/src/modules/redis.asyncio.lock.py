from typing import Any

import redis.lock as _sync
from _world import gap
from redis.asyncio.client import Redis
from redis.exceptions import LockError, LockNotOwnedError  # noqa: F401


class Lock:
    __init__ = _sync.Lock.__init__
    local: Any
    timeout: Any

    # It is made for each call, as the program may change the attributes in between.
    def _twin(self: Any) -> Any:
        if type(self.redis) is not Redis:
            gap("a Lock of redis.asyncio with this client")
        twin = _sync.Lock(self.redis._open(), self.name, self.timeout, self.sleep, self.blocking, self.blocking_timeout)
        twin.local, twin.raise_on_release_error = self.local, self.raise_on_release_error
        return twin

    async def acquire(
        self, blocking: Any = None, blocking_timeout: Any = None, token: Any = None, *, sleep: Any = None
    ) -> bool:
        twin = self._twin()
        if (twin.sleep if sleep is None else sleep) <= 0:
            gap("a Lock of redis.asyncio that does not sleep between attempts")
        return twin.acquire(sleep, blocking, blocking_timeout, token)

    async def locked(self) -> bool:
        return self._twin().locked()

    async def owned(self) -> bool:
        return self._twin().owned()

    async def release(self) -> None:
        self._twin().release()

    def extend(self, additional_time: float, replace_ttl: bool = False) -> Any:
        return self._renew(_sync.Lock.extend, additional_time, replace_ttl)

    def reacquire(self) -> Any:
        return self._renew(_sync.Lock.reacquire)

    # A lock without a token or a time-out raises its LockError before the `await`.
    def _renew(self, method: Any, *arguments: Any) -> Any:
        async def renew() -> bool:
            if self.local.token is None:
                gap("awaiting the renewal of a Lock after its release")
            return method(self._twin(), *arguments)

        return method(self._twin(), *arguments) if self.local.token is None or self.timeout is None else renew()

    async def __aenter__(self: Any) -> "Lock":
        if await self.acquire():
            return self
        raise LockError("Unable to acquire lock within the time specified", self.name)

    async def __aexit__(self, *error: Any) -> None:
        self._twin().__exit__(*error)
