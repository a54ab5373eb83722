# A worker has one task here, so coroutines run in turn, and nobody else can hold a lock or cancel a wait.
from typing import Any

import _world

TimeoutError = TimeoutError


class CancelledError(BaseException):
    pass


def run(main: Any) -> Any:
    if _world.kind(main) != "coroutine":
        raise ValueError(f"a coroutine was expected, got {main!r}")
    return _run_event_loop(main)  # type: ignore[name-defined]  # noqa: F821


async def sleep(delay: float, result: Any = None) -> Any:
    if delay > 0:
        _world.sleep(delay)
    return result


class Lock:
    def __init__(self) -> None:
        self._is_held = False

    async def acquire(self) -> bool:
        if self._is_held:
            _world.call("gap", "the worker waits for ever for an asyncio.Lock that it holds itself")
        self._is_held = True
        return True

    def release(self) -> None:
        if not self._is_held:
            raise RuntimeError("Lock is not acquired.")
        self._is_held = False

    def locked(self) -> bool:
        return self._is_held

    async def __aenter__(self) -> None:
        await self.acquire()

    async def __aexit__(self, *error: Any) -> None:
        self.release()
