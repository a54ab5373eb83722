# `await` never suspends a coroutine here, so the async generator runs as a plain one, under the plain manager.
from contextlib import contextmanager
from functools import wraps
from typing import Any

import _world


def asynccontextmanager(func: Any) -> Any:
    if not _is_async_generator(func):  # type: ignore[name-defined]  # noqa: F821
        _world.gap("asynccontextmanager of anything but an `async def` with `yield`")
    plain = contextmanager(lambda args, named: func(*args, **named))
    return wraps(func)(lambda *args, **named: _AsyncGeneratorContextManager(lambda: plain(args, named)))


class _AsyncGeneratorContextManager:
    def __init__(self, make: Any) -> None:
        self._make = make
        self._plain = make()

    async def __aenter__(self) -> Any:
        return self._plain.__enter__()

    async def __aexit__(self, *error: Any) -> Any:
        return self._plain.__exit__(*error)

    def __call__(self, func: Any) -> Any:
        @wraps(func)
        async def inner(*args: Any, **named: Any) -> Any:
            async with _AsyncGeneratorContextManager(self._make):
                return await func(*args, **named)

        return inner
