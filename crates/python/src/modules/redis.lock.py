from typing import Any

import _world
from _redis_connection import encode
from redis.exceptions import LockError, LockNotOwnedError

_RELEASE = """if redis.call("get", KEYS[1]) == ARGV[1] then
    return redis.call("del", KEYS[1])
else
    return 0
end"""

_EXTEND = """if redis.call("get", KEYS[1]) ~= ARGV[1] then return 0 end
local left, lease = redis.call("pttl", KEYS[1]), tonumber(ARGV[2])
if left < 0 then return 0 end
if ARGV[3] == "0" then lease = lease + left end
if lease > 0 then redis.call("pexpire", KEYS[1], lease) end
return 1"""

_REACQUIRE = """if redis.call("get", KEYS[1]) ~= ARGV[1] then return 0 end
if tonumber(ARGV[2]) > 0 then redis.call("pexpire", KEYS[1], ARGV[2]) end
return 1"""


class _Local:
    token: bytes | None = None


def _bytes(value: Any) -> bytes:
    word = encode(value)
    return word.encode() if isinstance(word, str) else word


class Lock:
    def __init__(
        self,
        redis: Any,
        name: Any,
        timeout: Any = None,
        sleep: float = 0.1,
        blocking: bool = True,
        blocking_timeout: float | None = None,
        thread_local: bool = True,
        raise_on_release_error: bool = True,
    ) -> None:
        self.redis = redis
        self.name = name
        self.timeout = timeout
        self.sleep = sleep
        self.blocking = blocking
        self.blocking_timeout = blocking_timeout
        self.thread_local = thread_local
        self.raise_on_release_error = raise_on_release_error
        self.local = _Local()
        self.local.token = None

    def acquire(self, sleep: Any = None, blocking: Any = None, blocking_timeout: Any = None, token: Any = None) -> bool:
        token = _bytes(_world.call("unique") if token is None else token)
        sleep = self.sleep if sleep is None else sleep
        blocking = self.blocking if blocking is None else blocking
        patience = self.blocking_timeout if blocking_timeout is None else blocking_timeout
        deadline = _world.call("monotonic") + patience if blocking and patience is not None else None
        while not self.do_acquire(token):
            if not blocking or deadline is not None and _world.call("monotonic") + sleep > deadline:
                return False
            _world.sleep(sleep)
        self.local.token = token
        return True

    def do_acquire(self, token: bytes) -> bool:
        return bool(self.redis.set(self.name, token, nx=True, px=int(self.timeout * 1000) if self.timeout else None))

    def locked(self) -> bool:
        return self.redis.get(self.name) is not None

    def owned(self) -> bool:
        stored = self.redis.get(self.name)
        return stored is not None and _bytes(stored) == self.local.token

    # After a time-out the token stays, so that the program can try again.
    def release(self) -> None:
        if self.local.token is None:
            raise LockError("Cannot release a lock that's not owned or is already unlocked.", self.name)
        try:
            self.do_release(self.local.token)
        except LockNotOwnedError:
            self.local.token = None
            raise
        self.local.token = None

    def do_release(self, expected_token: bytes) -> None:
        if not self.redis.eval(_RELEASE, 1, self.name, expected_token):
            raise LockNotOwnedError("Cannot release a lock that's no longer owned", self.name)

    def extend(self, additional_time: float, replace_ttl: bool = False) -> bool:
        return self._renew("extend", _EXTEND, additional_time, "1" if replace_ttl else "0")

    def reacquire(self) -> bool:
        return self._renew("reacquire", _REACQUIRE, self.timeout)

    def _renew(self, verb: str, script: str, seconds: float, *more: str) -> bool:
        if self.local.token is None:
            raise LockError(f"Cannot {verb} an unlocked lock", self.name)
        if self.timeout is None:
            raise LockError(f"Cannot {verb} a lock with no timeout", self.name)
        if not self.redis.eval(script, 1, self.name, self.local.token, int(seconds * 1000), *more):
            raise LockNotOwnedError(f"Cannot {verb} a lock that's no longer owned", self.name)
        return True

    def __enter__(self) -> "Lock":
        if self.acquire():
            return self
        raise LockError("Unable to acquire lock within the time specified", self.name)

    def __exit__(self, *error: Any) -> None:
        try:
            self.release()
        except LockError:
            if self.raise_on_release_error:
                raise
