"""Threads, locks and sleep. One thread runs at a time, until it waits; then the oldest that can go on follows."""

from __future__ import annotations

import _thread
import itertools
import queue
import sys
import threading
import time
import traceback
from collections.abc import Callable
from typing import Any

from . import calls, channels, frames, limits
from .channels import Channel
from .frames import Builtin, Place, patch

MOST_THREADS = 32

_start_real_thread = _thread.start_new_thread


def _always() -> bool:
    return True


def _never() -> bool:
    return False


class Runner:
    """A real thread, which runs only when it is handed the turn."""

    _numbers = itertools.count(1)

    def __init__(self, thread: threading.Thread) -> None:
        self.thread = thread
        self.number = next(self._numbers)
        self.is_ready: Callable[[], bool] = _always
        self.place = Place()
        self._turn = _thread.allocate_lock()
        self._turn.acquire()

    def hand_turn(self) -> None:
        global running
        running = self
        limits.take_alarms(False)
        self._turn.release()

    def wait_for_turn(self) -> None:
        self._turn.acquire()
        limits.take_alarms(True)


running = _main = Runner(threading.main_thread())
_runners = [_main]


def wait(is_ready: Callable[[], bool], seconds: float | None = None, kind: str = "timeout") -> bool:
    """Lets the other threads and the world go on until `is_ready()`, or for `seconds`. Returns `is_ready()`."""
    if is_ready() or (seconds is not None and seconds <= 0):
        return is_ready()
    if seconds is None or seconds == float("inf"):
        _block(is_ready)
        return True
    events: list[object] = []
    timer = Channel(events.append)
    timer.start_timer(kind, seconds)
    _block(lambda: bool(events) or is_ready())
    timer.close()
    return is_ready()


def _block(is_ready: Callable[[], bool]) -> None:
    if not calls.is_running:
        calls.gap("a library waits while it is imported")
    me = running
    me.is_ready, me.place = is_ready, frames.here()
    _take_turns(me)
    me.is_ready, me.place = _always, Place()


def _next_runner() -> Runner | None:
    return next((runner for runner in _runners if runner.is_ready()), None)


def _take_turns(me: Runner) -> None:
    """Returns when `me` may go on. Only the main thread waits for the world, as only that one survives a fork."""
    while (runner := _next_runner()) is not me:
        if runner is None and me is _main:
            channels.exchange(_main.place)
        else:
            (runner or _main).hand_turn()
            me.wait_for_turn()


def _start(thread: Any) -> None:
    if not thread._initialized:
        raise RuntimeError("thread.__init__() not called")
    if thread._started.is_set():
        raise RuntimeError("threads can only be started once")
    if not calls.is_running or len(_runners) > MOST_THREADS:
        calls.gap(f"more than {MOST_THREADS} threads are not simulated")
    me, runner = running, Runner(thread)
    thread._faultline_number = runner.number
    thread._started.set()
    _runners.append(runner)
    try:
        _start_real_thread(_run, (runner,))
    except RuntimeError:
        calls.gap("this computer cannot start another thread")
    # As in CPython, where `start` waits for the new thread.
    runner.hand_turn()
    me.wait_for_turn()
    _take_turns(me)


def _run(runner: Runner) -> None:
    limits.take_alarms(False)
    runner.wait_for_turn()
    try:
        runner.thread.run()
    except BaseException as error:  # noqa: BLE001
        threading.excepthook(threading.ExceptHookArgs((type(error), error, error.__traceback__, runner.thread)))
    finally:
        _runners.remove(runner)
        (_next_runner() or _main).hand_turn()


def _print_exception(failure: Any) -> None:
    if failure.exc_type is not SystemExit:
        error = traceback.format_exception_only(failure.exc_type, failure.exc_value)[-1]
        print(f"Exception in thread {failure.thread.name}: {error}", end="", file=sys.stderr)


def _is_alive(thread: threading.Thread) -> bool:
    return any(runner.thread is thread for runner in _runners)


def _join(thread: Any, timeout: float | None = None) -> None:
    if not thread._started.is_set():
        raise RuntimeError("cannot join thread before it is started")
    if thread is running.thread:
        raise RuntimeError("cannot join current thread")
    wait(lambda: not _is_alive(thread), timeout)


def _describe(thread: threading.Thread) -> str:
    return f"<{type(thread).__name__}({thread.name}, started {thread.ident})>"


class Lock:
    """`threading.Lock`. The standard library builds its other locks, events and queues from it."""

    def __init__(self) -> None:
        self._is_held = False

    def acquire(self, blocking: bool = True, timeout: float = -1) -> bool:
        if timeout != -1 and not blocking:
            raise ValueError("can't specify a timeout for a non-blocking call")
        if timeout != -1 and timeout < 0:
            raise ValueError("timeout value must be positive")
        if self._is_held:
            # A wait for an Event with a time-out is how a thread polls.
            caller = sys._getframe(1).f_back
            kind = "sleep" if caller and caller.f_code is threading.Event.wait.__code__ else "timeout"
            if not blocking or not wait(lambda: not self._is_held, None if timeout == -1 else timeout, kind):
                return False
        self._is_held = True
        return True

    def release(self) -> None:
        if not self._is_held:
            raise RuntimeError("release unlocked lock")
        self._is_held = False

    def locked(self) -> bool:
        return self._is_held

    def __exit__(self, *_: object) -> None:
        self.release()

    def _at_fork_reinit(self) -> None:
        self._is_held = False

    __enter__ = acquire


def _sleep(_caller: object, seconds: float) -> None:
    if not isinstance(seconds, (int, float)):
        raise TypeError(f"'{type(seconds).__name__}' object cannot be interpreted as an integer")
    if not seconds >= 0:
        raise ValueError("sleep length must be non-negative")
    wait(_never, max(seconds, channels.SHORTEST_TIMER), "sleep")


def _refuse_raw_thread(*_: object) -> None:
    calls.gap("the module _thread is not simulated; use threading")


def install() -> None:
    calls.can_fork = lambda: len(_runners) == 1
    # A thread that has ended then finishes its clean-up before the next one runs.
    sys.setswitchinterval(limits.REAL_SECONDS)
    patch(_main.thread, _faultline_number=_main.number)
    patch(time, sleep=Builtin(_sleep))
    patch(_thread, start_new_thread=_refuse_raw_thread, start_new=_refuse_raw_thread)
    patch(queue, SimpleQueue=vars(queue)["_PySimpleQueue"])
    patch(threading.Thread, start=_start, join=_join, is_alive=_is_alive, __repr__=_describe)
    patch(
        threading,
        Lock=Lock,
        _allocate_lock=Lock,
        _CRLock=None,
        excepthook=_print_exception,
        current_thread=lambda: running.thread,
        enumerate=lambda: [runner.thread for runner in _runners],
        active_count=lambda: len(_runners),
    )
