"""Sockets. What the program writes is cut into requests for the world; the world's events become bytes to read."""

from __future__ import annotations

import errno
import io
import itertools
import os
import select
import selectors
import socket
import weakref
import zlib
from collections.abc import Callable, Iterable
from typing import Any

from . import calls, threads, tls
from .channels import FAILURES, Channel
from .frames import patch
from .http1 import REQUEST_LINE, Http
from .resp import Redis

FIRST_DESCRIPTOR = 1000

_numbers = itertools.count(FIRST_DESCRIPTOR)
_sockets: weakref.WeakValueDictionary[int, Socket] = weakref.WeakValueDictionary()
_hosts: dict[str, str] = {}
"""The names behind the addresses that `gethostbyname` made up."""


def _error(number: int) -> OSError:
    return OSError(number, os.strerror(number))


class Socket(tls.Session):
    """`socket.socket`. Connecting and sending always succeed at once; a fault shows when the answer is read."""

    def __init__(self, family: int = -1, type: int = -1, proto: int = -1, fileno: int | None = None) -> None:
        self.family = socket.AF_INET if family == -1 else family
        self.type = socket.SOCK_STREAM if type == -1 else type
        self.proto = max(proto, 0)
        self.is_secure = False
        self._number = next(_numbers)
        self._timeout = socket.getdefaulttimeout()
        self._peer: Any = None
        self._written, self._answers = bytearray(), bytearray()
        self._server: Redis | Http | None = None
        self._channel = Channel(self._on_event)
        self._failure: str | None = None
        self._files, self._is_closed = 0, False
        _sockets[self._number] = self
        if fileno is not None:
            calls.gap("a socket made from a file descriptor is not simulated")

    def connect(self, address: Any) -> None:
        self._peer = address

    def connect_ex(self, address: Any) -> int:
        self.connect(address)
        return 0

    def _address(self) -> str:
        if isinstance(self._peer, tuple):
            return f"{_hosts.get(self._peer[0], self._peer[0])}:{self._peer[1]}"
        return str(self._peer)

    def send(self, data: Any, flags: int = 0) -> int:
        self._check_usable()
        if self._failure:
            raise _error(errno.EPIPE)
        data = bytes(memoryview(data))
        self._written += data
        try:
            while self._written and (server := self._recognize()) and server.take_request(self._written):
                pass
        except Exception:  # noqa: BLE001 - The program must not take it for an error of its own.
            self._refuse_protocol()
        return len(data)

    def sendall(self, data: Any, flags: int = 0) -> None:
        self.send(data)

    def sendmsg(self, parts: Iterable[Any]) -> int:
        return self.send(b"".join(parts))

    def _recognize(self) -> Redis | Http | None:
        """Tells the protocol from the first bytes."""
        if self._server is None:
            if self._written.startswith(tls.HELLO):
                self.is_secure = True
                del self._written[: len(tls.HELLO)]
            if self.type != socket.SOCK_STREAM:
                self._refuse_protocol()
            elif self._written.startswith(b"*"):
                self._server = Redis(self._channel, self._address(), self._answers)
            elif REQUEST_LINE.match(self._written):
                scheme = "https" if self.is_secure else "http"
                self._server = Http(self._channel, scheme, self._address(), self._answers)
            elif self._written:
                self._refuse_protocol()
        return self._server

    def _refuse_protocol(self) -> None:
        calls.gap(f"the protocol spoken to “{self._address()}” is not simulated; Redis and plain HTTP/1.1 are")

    def _check_usable(self) -> None:
        if self._is_closed and not self._files:
            raise _error(errno.EBADF)
        if self._peer is None:
            raise _error(errno.ENOTCONN)
        if self._failure == "timeout":
            calls.gap("using a connection again after its time-out is not simulated")

    def _on_event(self, event: list[Any]) -> None:
        if event[0] in FAILURES:
            self._failure = event[0]
        else:
            assert self._server and event[0] == ("redis" if isinstance(self._server, Redis) else "http")
            self._server.deliver(event[1:])

    def is_readable(self) -> bool:
        has_ended = isinstance(self._server, Http) and self._server.has_ended
        return bool(self._answers or self._failure) or has_ended or self.fileno() < 0

    def expect_answer(self) -> None:
        """Refuses to wait for a server that speaks first, as those of MySQL and of mail do."""
        if self._server is None:
            self._refuse_protocol()

    def recv(self, most: int, flags: int = 0) -> bytes:
        self._check_usable()
        if not self.is_readable():
            self._wait_for_answer()
        if not self._answers and self._failure:
            raise _error(errno.ECONNREFUSED if self._failure == "no-server" else errno.ECONNRESET)
        data = bytes(self._answers[:most])
        if not flags & socket.MSG_PEEK:
            del self._answers[:most]
        return data

    def _wait_for_answer(self) -> None:
        if self._timeout == 0:
            raise _error(errno.EAGAIN)
        self.expect_answer()
        if self._timeout is not None and self._channel.has_request():
            self._channel.start_timer("timeout", self._timeout)
            threads.wait(self.is_readable)
        else:
            threads.wait(self.is_readable, self._timeout)
        if self._failure == "timeout" or not self.is_readable():
            raise socket.timeout("The read operation timed out" if self.is_secure else "timed out")  # noqa: UP041

    def recv_into(self, buffer: Any, most: int = 0, flags: int = 0) -> int:
        data = self.recv(most or len(buffer), flags)
        buffer[: len(data)] = data
        return len(data)

    def makefile(self, mode: str = "r", buffering: int | None = None, **text_options: Any) -> Any:
        self._files += 1
        raw: Any = socket.SocketIO(self, "rw")  # type: ignore[arg-type]
        if buffering == 0:
            return raw
        file: Any = io.BufferedRWPair(raw, raw) if "w" in mode else io.BufferedReader(raw)
        return file if "b" in mode else io.TextIOWrapper(file, **text_options)

    def close(self) -> None:
        self._is_closed = True
        if not self._files:
            self._channel.close()

    def _decref_socketios(self) -> None:
        """Is called by a file from `makefile` when it closes."""
        self._files -= 1
        if self._is_closed:
            self.close()

    def __enter__(self) -> Any:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    def settimeout(self, seconds: float | None) -> None:
        if seconds is not None and not isinstance(seconds, (int, float)):
            raise TypeError(f"'{type(seconds).__name__}' object cannot be interpreted as an integer")
        if seconds is not None and seconds < 0:
            raise ValueError("Timeout value out of range")
        self._timeout = seconds

    def gettimeout(self) -> float | None:
        return self._timeout

    def setblocking(self, blocks: bool) -> None:
        self._timeout = None if blocks else 0.0

    def getblocking(self) -> bool:
        return self._timeout != 0

    def fileno(self) -> int:
        return -1 if self._is_closed and not self._files else self._number

    def getpeername(self) -> Any:
        if self._peer is None:
            raise _error(errno.ENOTCONN)
        return self._peer

    def getsockname(self) -> tuple[str, int]:
        if self.type != socket.SOCK_STREAM:
            return (_address_of(socket.gethostname()), 40_000)  # how programs find their own address
        return ("127.0.0.1", 40_000)

    def getsockopt(self, *_: object) -> int:
        return 0

    def _ignore(self, *_: object) -> None:
        pass

    setsockopt = shutdown = bind = do_handshake = _ignore


def _find(file: Any) -> Socket | None:
    """Finds the socket for a descriptor, or for an object that has one. Returns None if it is gone."""
    number = file if isinstance(file, int) else file.fileno()
    if 0 <= number < FIRST_DESCRIPTOR:
        calls.gap("waiting for a file or a pipe is not simulated")
    return _sockets.get(number)


def choose(readers: Any, writers: Any, timeout: float | None, is_woken: Callable[[], object] = bool) -> Any:
    """Does what `select.select` does, but also returns once `is_woken()`."""
    found = [(file, _find(file)) for file in readers]

    def readable() -> list[Any]:
        return [file for file, sock in found if sock is None or sock.is_readable()]

    if timeout != 0 and not (writers or readable() or is_woken()):
        for _, sock in found:
            if sock:
                sock.expect_answer()
        threads.wait(lambda: bool(readable() or is_woken()), timeout)
    return readable(), list(writers), []


def _select(readers: Any, writers: Any, _errors: Any, timeout: float | None = None) -> Any:
    return choose(readers, writers, timeout)


def _address_of(host: str) -> str:
    if host.replace(".", "").isdigit():
        return host
    made_up = "10.{}.{}.{}".format(*zlib.crc32(host.encode()).to_bytes(4, "big"))
    address = "127.0.0.1" if host == "localhost" else made_up
    _hosts[address] = host
    return address


def _getaddrinfo(host: Any, port: Any, family: int = 0, type: int = 0, proto: int = 0, flags: int = 0) -> list[Any]:
    """Gives the name back as the address, so that requests keep it."""
    name = host.decode() if isinstance(host, bytes) else host or "localhost"
    return [(socket.AF_INET, type or socket.SOCK_STREAM, socket.IPPROTO_TCP, "", (name, int(port or 0)))]


def _refuse_pair(*_: object) -> None:
    calls.gap("socket.socketpair is not simulated")


def install() -> None:
    patch(socket, socket=Socket, socketpair=_refuse_pair, getaddrinfo=_getaddrinfo, gethostbyname=_address_of)
    patch(select, select=_select)
    patch(selectors.SelectSelector, _select=staticmethod(_select))
    patch(selectors, DefaultSelector=selectors.SelectSelector)
    # Libraries then fall back to `select`.
    for name in ("poll", "epoll", "kqueue"):
        vars(select).pop(name, None)
    for name in ("PollSelector", "EpollSelector", "KqueueSelector"):
        vars(selectors).pop(name, None)
