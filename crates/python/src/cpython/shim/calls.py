"""Calls to the world: answers them from the replies at hand, or reports them to Faultline and waits."""

from __future__ import annotations

import io
import re
import sys
import time
import zlib
from collections import deque
from collections.abc import Callable
from typing import Any, NoReturn

from . import frames, limits, link
from .frames import Place

MOST_REPLIES = 2000
MOST_PRINTED = 10_000
"""Letters between two calls."""
LARGEST_CALL = 1 << 20
"""Letters of a call's `repr`."""

_ADDRESS = re.compile(r"(?: |\+|%20)at(?: |\+|%20)0x[0-9a-f]{8,}")
_real_time = time.perf_counter


class Refused(BaseException):
    """A gap while libraries are imported ahead. The import fails, so the program meets the gap again, with a line."""


class Output(io.RawIOBase):
    """The program's standard output and standard error."""

    def writable(self) -> bool:
        return True

    def write(self, data: Any) -> int:
        _printed.extend(data[: max(0, MOST_PRINTED - len(_printed))])
        return len(data)


is_running = False
"""False in the first process, which only imports libraries and forks."""

ran: set[int] = set()
"""The statements begun since the last reply."""

lines: list[int] | None = None
"""All statements, if the program was loaded since the last reply."""

unset: set[str] = set()
"""The environment variables that the program has looked for in vain since the last reply."""

can_fork: Callable[[], bool] = bool
"""Tells whether a fork would copy the whole worker."""

_replies: deque[Any] = deque()
_printed = bytearray()
_count = 0
_trail = 0  # a checksum of all calls so far
_known_modules = 0
_started = 0.0


def begin() -> None:
    """Starts to run the program, in a fork of the first process."""
    global is_running, _known_modules, _started
    is_running, _known_modules, _started = True, len(sys.modules), _real_time()


def call(name: str, *arguments: object, place: Place | None = None, ended: object = None) -> Any:
    """Calls the world, and returns its reply."""
    global _count, _trail, lines
    text = repr((name, arguments))
    if len(text) > LARGEST_CALL:
        gap("a request of more than 1 MB is not simulated", place)
    if "0x" in text and _ADDRESS.search(text):
        gap("a request contains the address of an object, which differs between workers and is not simulated", place)
    if _count > MOST_REPLIES:
        gap(f"the program makes more than {MOST_REPLIES:,} calls over all its tries; let its loops end sooner", place)
    before, _trail = _trail, zlib.crc32(text.encode(), _trail)
    if not _replies:
        _report(name, arguments, place or frames.here(), ended, before)
        _wait_for_replies()
    _count += 1
    lines = None
    ran.clear()
    unset.clear()
    _printed.clear()
    limits.start_timers()
    return link.decode(_replies.popleft())


def gap(what: str, place: Place | None = None) -> NoReturn:
    """Reports that something is not simulated. It raises nothing, so that no `except` or `finally` sees it.

    Put a value of the program between “ and ”, so that a recording hides it.
    """
    if not is_running:
        raise Refused(what)
    _report("gap", (what,), place or frames.here(), None, _trail)
    raise link.leave()


def die(ended: object) -> NoReturn:
    """Reports that the program cannot be loaded."""
    _report(None, (), Place(), ended, _trail)
    raise link.leave()


def _report(name: str | None, arguments: tuple[object, ...], place: Place, ended: object, before: int) -> None:
    global _known_modules
    limits.stop_timers()
    coverage = [["ran", *sorted(ran)]] + ([] if lines is None else [["lines", *lines]])
    coverage += [["unset", *sorted(unset)]] if unset else []
    paused = {
        "call": name and {"name": name, "arguments": [link.encode(it) for it in (*arguments, *coverage)]},
        "line": place.line,
        "state": 0,
        "ended": ended,
        "variables": frames.variables(place.frame) if place.frame else [],
        "printed": _printed.decode(errors="replace"),
    }
    imported = list(sys.modules)[_known_modules:] if len(sys.modules) > _known_modules else []
    _known_modules = len(sys.modules)
    link.send(
        {
            "paused": paused,
            "replies": _count,
            "trail_before": before,
            "trail": _trail,
            "seconds": _real_time() - _started,
            "can_fork": can_fork(),
            "imported": [name for name in imported if _is_library(name)],
        }
    )


def _is_library(name: str) -> bool:
    file = getattr(sys.modules.get(name), "__dict__", {}).get("__file__")
    return isinstance(file, str) and not frames.is_own(file) and name != "worker"


def _wait_for_replies() -> None:
    global _started
    while not _replies:
        message = link.receive() or link.leave()
        if "Fork" in message:
            link.fork(message["Fork"])
        else:
            _replies.extend(message["Replies"])
    _started = _real_time()
