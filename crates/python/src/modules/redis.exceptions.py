from typing import Any


class RedisError(Exception):
    def __repr__(self) -> str:
        side = "network" if isinstance(self, (ConnectionError, TimeoutError)) else "server"
        return side + ":" + type(self).__name__


class ConnectionError(RedisError): ...


class AuthenticationError(ConnectionError): ...


class BusyLoadingError(ConnectionError): ...


class TimeoutError(RedisError): ...


class DataError(RedisError): ...


class WatchError(RedisError): ...


class ResponseError(RedisError): ...


class ExecAbortError(ResponseError): ...


class NoScriptError(ResponseError): ...


class OutOfMemoryError(ResponseError): ...


class ReadOnlyError(ResponseError): ...


class LockError(RedisError, ValueError):
    def __init__(self, message: str | None = None, lock_name: Any = None) -> None:
        self.args = (message,)
        self.message = message
        self.lock_name = lock_name


class LockNotOwnedError(LockError): ...


def _from_reply(text: str) -> RedisError:
    code, _, rest = text.partition(" ")
    known = {
        "ERR": ResponseError,
        "EXECABORT": ExecAbortError,
        "LOADING": BusyLoadingError,
        "NOSCRIPT": NoScriptError,
        "OOM": OutOfMemoryError,
        "READONLY": ReadOnlyError,
    }
    return known[code](rest) if code in known else ResponseError(text)
