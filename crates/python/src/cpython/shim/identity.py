"""What tells one worker from another: host, process, threads, `id` and `hash`.

The world is asked only when the program looks, so that workers that never do are alike for the search.
"""

from __future__ import annotations

import _thread
import functools
import hashlib
import numbers
import os
import platform
import socket
import sys
import threading
import uuid
from importlib.machinery import SourceFileLoader
from types import FrameType, FunctionType, ModuleType
from typing import Any

from . import calls, chance, frames, threads
from .frames import Builtin, patch

# These only compare such values within one process, or log them.
_INDIFFERENT = {"anyio", "asyncio", "concurrent", "logging", "loguru", "platform", "redis"}
_INDIFFERENT |= {"stripe", "structlog", "threading", "urllib3"}

_ids: dict[int, tuple[int, object]] = {}


def _looks(caller: FrameType) -> bool:
    return frames.package_of(caller) not in _INDIFFERENT and chance.can_ask()


@functools.cache
def _ask_once(name: str) -> Any:
    return calls.call(name)


def _number(*parts: object) -> int:
    """Derives 64 bits from values."""
    return int.from_bytes(hashlib.sha256(repr(parts).encode()).digest()[:8], "big")


def _address(*parts: object) -> int:
    """Makes up an address in this worker's memory."""
    return 0x7F00_0000_0000 + _number(_ask_once("unique"), *parts) % 2**36 * 16


def _pid(caller: FrameType) -> int:
    return int(_ask_once("pid")) if _looks(caller) else 1


def _hostname(caller: FrameType) -> str:
    return str(_ask_once("hostname")) if _looks(caller) else "worker"


def _thread_id(caller: FrameType, thread: threading.Thread | None = None) -> int | None:
    number = threads.running.number if thread is None else vars(thread).get("_faultline_number")
    return _address("thread", number) if number and _looks(caller) else number


def _raw_thread_id(caller: FrameType, real: Any = _thread.get_ident) -> int | None:
    return _thread_id(caller) if frames.is_own(caller.f_code.co_filename) else int(real())


def _id(thing: object) -> int:
    """Replaces `id` in the program. It keeps the object alive, so that a replay reuses no address by chance."""
    if id(thing) not in _ids:
        _ids[id(thing)] = (_address("object", len(_ids)), thing)
    return _ids[id(thing)][0]


def _hash(thing: Any) -> int:
    """Replaces `hash` in the program. As in CPython, only numbers have the same hash in every process."""
    real, method = hash(thing), type(thing).__hash__
    for kind in (tuple, frozenset):
        if method is kind.__hash__:
            return hash(kind(_Hashed(_hash(item)) for item in thing))
    if isinstance(thing, (numbers.Number, uuid.UUID, range)):
        return real
    if isinstance(method, FunctionType) and method.__globals__.get("hash") is _hash:
        return real
    if thing is None or method is object.__hash__:
        return real if thing is None and sys.version_info >= (3, 12) else _id(thing) >> 4
    return _number(_ask_once("unique"), real) - 2**63


class _Hashed:
    """An item of a collection, with a given hash."""

    def __init__(self, value: int) -> None:
        self._value = value

    def __hash__(self) -> int:
        return self._value


def equip(module: ModuleType) -> None:
    """Gives one of the user's modules our `id` and `hash`. Libraries keep the real ones, which are faster."""
    patch(module, id=_id, hash=_hash)


def _load(loader: SourceFileLoader, module: ModuleType, real: Any = SourceFileLoader.exec_module) -> None:
    if frames.is_own(loader.path):
        equip(module)
    real(loader, module)


def install() -> None:
    patch(SourceFileLoader, exec_module=_load)
    system, machine = os.uname(), platform.uname()
    hostname, thread_id = Builtin(_hostname), Builtin(_thread_id)
    ident = property(lambda thread: _thread_id(sys._getframe(1), thread))

    def os_uname(caller: FrameType) -> os.uname_result:
        return os.uname_result((system.sysname, _hostname(caller), system.release, system.version, system.machine))

    def platform_uname(caller: FrameType) -> Any:
        parts = (machine.system, _hostname(caller), machine.release, machine.version, machine.machine)
        return platform.uname_result(*parts)

    patch(os, getpid=Builtin(_pid), getppid=lambda: 1, uname=Builtin(os_uname))
    patch(platform, node=hostname, uname=Builtin(platform_uname))
    # These two would start a process.
    patch(platform, platform=lambda *_, **__: f"{machine.system}-{machine.release}-{machine.machine}")
    patch(platform.uname_result, processor=machine.machine)
    patch(socket, gethostname=hostname, getfqdn=Builtin(lambda caller, name="": name or _hostname(caller)))
    patch(uuid, getnode=Builtin(lambda caller: _number(_hostname(caller)) >> 16), _generate_time_safe=None)
    patch(uuid, _load_system_functions=lambda: None)
    patch(threading, get_ident=thread_id, get_native_id=thread_id)
    patch(threading.Thread, ident=ident, native_id=ident)
    patch(_thread, get_native_id=thread_id, get_ident=Builtin(_raw_thread_id))
