"""The event loop of asyncio: the real one, on our sockets and with the world's timers."""

from __future__ import annotations

import asyncio
import itertools
import selectors
import socket
import sys
from typing import Any

from . import clocks, frames, sockets
from .channels import Channel
from .frames import patch

_numbers = itertools.count(1)


class Numbered:
    """Hashes by age rather than by address, so that a set of tasks has the same order in every replay."""

    _number = 0

    def __hash__(self) -> int:
        self._number = self._number or next(_numbers)
        return self._number


class Future(Numbered, asyncio.Future):
    pass


class Task(Numbered, asyncio.Task):
    line = 0
    """The line of the program that started it."""


class Selector(selectors.SelectSelector):
    """Waits until a socket is ready, or a timer or another thread has given the loop something to do."""

    def __init__(self, loop: Any) -> None:
        super().__init__()
        self._loop = loop

    def _select(self, readers: Any, writers: Any, _errors: Any, timeout: float | None) -> Any:
        return sockets.choose(readers, writers, timeout, lambda: self._loop._ready)


class Loop(asyncio.SelectorEventLoop):
    """Gives each timer a channel of its own, so that the loop itself never needs the clock."""

    _ready: Any

    def __init__(self, selector: object = None) -> None:
        self._timers: dict[int, Channel] = {}
        self._has_deadlines = False  # whether the program itself has read the loop's time
        super().__init__(Selector(self))

    def time(self) -> float:
        caller = sys._getframe(1)
        self._has_deadlines |= frames.is_own(caller.f_code.co_filename)
        if frames.module_of(caller) == "asyncio.base_events":
            return clocks.monotonic.estimate
        return clocks.monotonic.exact() if self._needs_clock() else clocks.monotonic.read(caller)

    def call_later(self, delay: float, callback: Any, *arguments: Any, **options: Any) -> Any:  # type: ignore[override]
        return self._start_timer(delay, callback, arguments, options.get("context"))

    def call_at(self, when: float, callback: Any, *arguments: Any, **options: Any) -> Any:  # type: ignore[override]
        now = clocks.monotonic.exact() if self._needs_clock() else clocks.monotonic.estimate
        return self._start_timer(when - now, callback, arguments, options.get("context"))

    def _needs_clock(self) -> bool:
        """Tells whether a deadline may be an old one. Libraries use theirs at once, so the estimate cancels out."""
        return self._has_deadlines and _is_called_by_program()

    def _start_timer(self, seconds: float, callback: Any, arguments: Any, context: Any) -> asyncio.TimerHandle:
        if self.is_closed():
            raise RuntimeError("Event loop is closed")
        handle = asyncio.TimerHandle(clocks.monotonic.estimate + seconds, callback, arguments, self, context)

        def fire(_event: object) -> None:
            del self._timers[id(handle)]
            self._ready.append(handle)

        if seconds <= 0:
            self._ready.append(handle)
        elif seconds != float("inf"):
            is_sleep = callback is vars(asyncio.futures)["_set_result_unless_cancelled"]
            self._timers[id(handle)] = channel = Channel(fire)
            channel.start_timer("sleep" if is_sleep else "timeout", seconds)
        return handle

    def _timer_handle_cancelled(self, handle: asyncio.TimerHandle) -> None:
        if channel := self._timers.pop(id(handle), None):
            channel.close()

    def close(self) -> None:
        super().close()
        while self._timers:
            self._timers.popitem()[1].close()

    def create_future(self) -> Any:
        return Future(loop=self)

    def create_task(self, coro: Any, **options: Any) -> Any:
        if self.get_task_factory() or self.is_closed():
            return super().create_task(coro, **options)
        task = Task(coro, loop=self, **options)
        task.line = frames.here().line
        return task

    async def getaddrinfo(self, host: Any, port: Any, **options: Any) -> Any:
        return socket.getaddrinfo(host, port, **options)

    def _ignore(self, *_: object) -> Any:
        pass

    # No signal comes, and the selector sees by itself when another thread adds work.
    _make_self_pipe = _close_self_pipe = _write_to_self = add_signal_handler = _ignore  # type: ignore[assignment]


def _is_called_by_program() -> bool:
    """Tells whether the nearest caller outside of asyncio and anyio is the program."""
    passing = ("_faultline", "asyncio", "anyio", "async_timeout", "contextlib")
    files = (frame.f_code.co_filename for frame in frames.stack() if frames.package_of(frame) not in passing)
    return frames.is_own(next(files, ""))


def _line_of_task() -> int:
    loop = asyncio._get_running_loop()
    return getattr(loop and asyncio.current_task(loop), "line", 0)


def install() -> None:
    frames.line_of_task = _line_of_task
    patch(asyncio, new_event_loop=Loop, SelectorEventLoop=Loop, EventLoop=Loop)
    patch(asyncio.events, new_event_loop=Loop)
    patch(vars(asyncio.unix_events)["_UnixDefaultEventLoopPolicy"], _loop_factory=Loop)
