"""The wall clock and the monotonic clock.

Reading a clock makes the search much larger. Libraries that only measure and log therefore get an estimate.
"""

from __future__ import annotations

import datetime
import gc
import queue
import sys
import threading
import time
from types import FrameType
from typing import Any

from . import calls, frames
from .frames import Builtin, patch

TICK = 1e-6
"""Seconds between two readings with no wait between them."""

_MEASURING = {"aiohttp", "anyio", "async_timeout", "asyncio", "http", "httpcore", "httpx", "logging", "loguru"}
_MEASURING |= {"redis", "requests", "stripe", "structlog", "urllib3"}

# Parts of these libraries that do decide by the clock.
_DECIDING = ("redis.auth", "redis.multidb", "stripe._webhook", "stripe.webhook")
_LOCKS = ("redis.lock", "redis.asyncio.lock")


class Clock:
    """One of the world's clocks. It is asked at most once between two waits."""

    def __init__(self, call: str, estimate: float) -> None:
        self.estimate = estimate
        """The last reading, moved on by the timers that have ended since."""
        self.is_exact = False
        self._call = call

    def read(self, caller: FrameType) -> float:
        return self.exact() if decides_by_clock(caller) else self.estimate

    def exact(self) -> float:
        if not calls.is_running or frames.is_importing_library():
            return self.estimate
        if self.is_exact:
            self.estimate += TICK
        else:
            reading = calls.call(self._call)
            # Ticks and rounding must not make the clock go back.
            self.estimate = self.estimate + TICK if 0 <= self.estimate - reading < 1e-3 else reading
            self.is_exact = True
        return self.estimate

    def reach(self, deadline: float) -> None:
        self.estimate = max(self.estimate, deadline + TICK)


wall = Clock("now", 1.7e9)
monotonic = Clock("monotonic", 0.0)


def let_time_pass() -> None:
    wall.is_exact = monotonic.is_exact = False


def decides_by_clock(caller: FrameType) -> bool:
    module = frames.module_of(caller)
    if module in _LOCKS:
        return frames.locals_of(caller).get("blocking_timeout", 0) is not None
    return module.partition(".")[0] not in _MEASURING or module.startswith(_DECIDING)


def _readers(clock: Clock) -> tuple[Builtin, Builtin]:
    """Makes functions that read a clock in seconds, and in nanoseconds."""
    return Builtin(clock.read), Builtin(lambda caller: round(clock.read(caller) * 1e6) * 1000)


def _by_default_now(convert: Any) -> Builtin:
    return Builtin(lambda caller, seconds=None: convert(wall.read(caller) if seconds is None else seconds))


def _clock_by_number(number: int) -> Clock:
    return wall if number == time.CLOCK_REALTIME else monotonic


def _refuse_processor_time() -> float:
    calls.gap("the processor's time is not simulated")


def _install_time() -> None:
    gmtime, strftime, asctime = time.gmtime, time.strftime, time.asctime
    seconds, nanoseconds = _readers(wall)
    patch(time, time=seconds, time_ns=nanoseconds)
    seconds, nanoseconds = _readers(monotonic)
    patch(time, monotonic=seconds, monotonic_ns=nanoseconds, perf_counter=seconds, perf_counter_ns=nanoseconds)
    patch(threading, _time=seconds)
    patch(queue, time=seconds)
    patch(
        time,
        gmtime=_by_default_now(gmtime),
        localtime=_by_default_now(time.localtime),
        ctime=_by_default_now(time.ctime),
        asctime=Builtin(lambda caller, parts=None: asctime(parts or gmtime(wall.read(caller)))),
        strftime=Builtin(lambda caller, form, parts=None: strftime(form, parts or gmtime(wall.read(caller)))),
        clock_gettime=Builtin(lambda caller, number: _clock_by_number(number).read(caller)),
        clock_gettime_ns=Builtin(lambda caller, number: round(_clock_by_number(number).read(caller) * 1e6) * 1000),
    )
    for name in ("process_time", "process_time_ns", "thread_time", "thread_time_ns"):
        setattr(time, name, _refuse_processor_time)


def _install_datetime() -> None:
    """Changes the classes themselves, which read the clock in C. Subclasses would confuse pydantic and pickle."""

    def today(kind: Any) -> Any:
        return kind.fromtimestamp(wall.read(sys._getframe(1)))

    def now(kind: Any, tz: datetime.tzinfo | None = None) -> Any:
        return kind.fromtimestamp(wall.read(sys._getframe(1)), tz)

    def utcnow(kind: Any) -> Any:
        return kind.fromtimestamp(wall.read(sys._getframe(1)), datetime.timezone.utc).replace(tzinfo=None)

    # `vars` gives a read-only view, which refers to the real dictionary.
    gc.get_referents(vars(datetime.date))[0].update(today=classmethod(today))
    gc.get_referents(vars(datetime.datetime))[0].update(now=classmethod(now), utcnow=classmethod(utcnow))
    getattr(sys, "_clear_internal_caches", sys._clear_type_cache)()


def install() -> None:
    _install_time()
    _install_datetime()
