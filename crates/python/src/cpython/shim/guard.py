"""Refuses what would reach outside the simulation. This guards against accidents; it is no sandbox."""

from __future__ import annotations

import _posixsubprocess
import os
import signal
import sys
from collections.abc import Callable
from typing import Any

from . import calls, frames, limits, link
from .frames import patch

# These open their sockets or files in C, or switch threads by themselves.
_DRIVERS = {"MySQLdb", "_mysql_connector", "aerospike", "apsw", "confluent_kafka", "couchbase", "curl_cffi"}
_DRIVERS |= {"cx_Oracle", "duckdb", "eventlet", "gevent", "glide", "grpc", "ibm_db", "lmdb", "mariadb", "oracledb"}
_DRIVERS |= {"psycopg", "psycopg2", "pycurl", "pylibmc", "pymssql", "pyodbc", "trio", "uvloop", "zmq"}

# Audit events, by what they mean to the user.
_MEANINGS = {
    "starting a process": "os.exec os.fork os.forkpty os.posix_spawn os.spawn os.system subprocess.Popen",
    "sending a signal": "os.kill os.killpg signal.pthread_kill",
    "changing files": "os.chflags os.chmod os.chown os.link os.mkdir os.remove os.removexattr os.rename os.rmdir "
    "os.setxattr os.symlink os.truncate os.utime",
    "locking a file": "fcntl.flock fcntl.lockf os.lockf",
    "a real socket": "socket.__new__",
    "looking up a host": "socket.getaddrinfo socket.gethostbyaddr socket.gethostbyname socket.getnameinfo",
    "sqlite3": "sqlite3.connect",
    "syslog": "syslog.syslog",
    "reading the keyboard": "builtins.input builtins.breakpoint",
    "changing a limit": "resource.setrlimit resource.prlimit",
    "ctypes": "ctypes.dlopen ctypes.dlsym ctypes.call_function ctypes.cdata ctypes.string_at",
}
_REFUSED = {event: meaning for meaning, events in _MEANINGS.items() for event in events.split()}

_WRITING = os.O_WRONLY | os.O_RDWR | os.O_CREAT | os.O_TRUNC
_OF_THIS_COMPUTER = ("/dev/random", "/dev/urandom", "/dev/tty", "/proc/", "/sys/", "/etc/hostname", "/etc/machine-id")


class DriverFinder:
    """Refuses drivers by name, before any of their code runs."""

    @staticmethod
    def find_spec(name: str, path: object = None, target: object = None) -> None:
        if name not in _DRIVERS:
            return
        if name in ("trio", "uvloop") and frames.is_importing_library():
            raise ModuleNotFoundError(f"No module named {name!r}", name=name)  # Libraries do without them.
        calls.gap(f"{name} is not simulated: it goes around Python's sockets or threads")


def _audit(event: str, arguments: tuple[Any, ...]) -> None:
    if event == "open":
        _check_open(arguments[0], arguments[2])
    elif event in _REFUSED and not link.is_forking:
        meaning = _REFUSED[event]
        if meaning != "ctypes" or not frames.is_importing_library():
            calls.gap(f"{meaning} is not simulated ({event})")


def _check_open(file: Any, flags: int) -> None:
    if isinstance(file, int) or (path := os.fsdecode(file)) == os.devnull:
        return
    if flags & _WRITING:
        calls.gap(f"writing to the file “{path}” is not simulated")
    if path.endswith(".env") or os.path.basename(path).startswith(".env."):
        calls.gap(f"“{path}” is not read, as it may hold real keys")
    if path.startswith(_OF_THIS_COMPUTER) and not frames.is_importing_library():
        calls.gap(f"reading “{path}” is not simulated")


def _refusing(what: str) -> Callable[..., None]:
    return lambda *_, **__: calls.gap(f"{what} is not simulated")


def install() -> None:
    set_handler = signal.signal

    def handle_signal(number: int, handler: Any) -> Any:
        if number in (*limits.ALARMS, signal.SIGCHLD):
            calls.gap(f"{signal.Signals(number).name} is not simulated")
        return set_handler(number, handler)

    # These raise no audit event.
    patch(signal, signal=handle_signal)
    patch(_posixsubprocess, fork_exec=_refusing("starting a process"))
    for module, names in ((signal, "alarm setitimer pause raise_signal"), (os, "_exit mkfifo mknod setsid times")):
        for name in names.split():
            setattr(module, name, _refusing(f"{module.__name__}.{name}"))
    sys.meta_path.insert(0, DriverFinder)
    sys.addaudithook(_audit)
