from typing import Any, NoReturn

from redis.exceptions import ConnectionError


# Raises redis-py's error for a refused connection. The two clients word it differently.
def _no_server(pool: Any) -> NoReturn:
    host, _, port = pool._address.rpartition(":")
    why = "Connection refused"
    if _is_under("redis.asyncio"):  # type: ignore[name-defined]  # noqa: F821
        why = f"Connect call failed ({host.replace('localhost', '127.0.0.1')!r}, {port})"
    raise ConnectionError(f"Error 111 connecting to {pool._address}. {why}.")
