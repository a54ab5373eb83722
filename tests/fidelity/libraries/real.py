"""Runs a snippet in CPython with the real libraries. Their sockets lead to the world, so a time-out takes no time."""

import asyncio
import contextlib
import gc
import http
import io
import random
import time
from collections.abc import Iterable
from typing import Any
from unittest import mock

import redis
import urllib3
from world import Connection, World, read_reply

GREETINGS = (b"HELLO", b"CLIENT", b"AUTH", b"SELECT", b"SCRIPT")


class Socket(io.RawIOBase):
    def __init__(self, world: World, timeout: float | None) -> None:
        self.world, self.timeout = world, timeout
        self.sent = self.unread = b""

    def settimeout(self, timeout: float | None) -> None:
        self.timeout = timeout

    def gettimeout(self) -> float | None:
        return self.timeout

    def sendall(self, data: bytes) -> None:
        self.sent += data

    def recv(self, size: int, flags: int = 0) -> bytes:
        if self.sent:
            sent, self.sent = self.sent, b""
            fault = self.serve(sent)
            if fault:
                raise TimeoutError("timed out") if fault == "timeout" else OSError(104, "Connection reset by peer")
        if not self.unread:
            raise BlockingIOError(11, "Resource temporarily unavailable")
        data, self.unread = self.unread[:size], self.unread[size:]
        return data

    def serve(self, sent: bytes) -> str | None:
        raise NotImplementedError


class RedisSocket(Socket):
    def __init__(self, world: World, client: Any) -> None:
        super().__init__(world, client.socket_timeout)
        self.address, self.db = f"{client.host}:{client.port}", 0
        self.server = Connection(world.port)

    def serve(self, sent: bytes) -> str | None:
        stream, commands = io.BytesIO(sent), []
        while stream.tell() < len(sent):
            words = read_reply(stream)[1]
            # The server of the test has no password.
            raw, reply = self.server.ask(*(words[:2] if words[0] == b"HELLO" else words))
            self.unread += raw
            if words[0] == b"SELECT":
                self.db = int(words[1])
            elif words[:2] == [b"SCRIPT", b"LOAD"]:
                self.world.scripts[reply] = words[2]
            elif words[0] not in GREETINGS and not raw.startswith(b"-NOSCRIPT"):
                commands.append(
                    [b"EVAL", self.world.scripts.get(words[1], b""), *words[2:]] if words[0] == b"EVALSHA" else words
                )
        return self.world.redis(self.address, self.db, commands, self.timeout) if commands else None

    def getpeername(self) -> tuple[str, int]:
        return self.server.socket.getpeername()

    getsockname = getpeername

    def shutdown(self, how: int) -> None:
        self.server.close()


class RedisWriter:
    """The writing end of a connection of redis.asyncio. Each reply, or its fault, is at the reader at once."""

    def __init__(self, world: World, client: Any) -> None:
        self.socket, self.reader = RedisSocket(world, client), asyncio.StreamReader()
        self.transport = self

    def writelines(self, parts: Iterable[bytes]) -> None:
        self.socket.sendall(b"".join(parts))
        try:
            self.reader.feed_data(self.socket.recv(1 << 20))
        except OSError as fault:
            self.reader.set_exception(fault)

    def is_closing(self) -> bool:
        return False

    def get_extra_info(self, name: str) -> Any:
        return self.socket.getpeername() if name in ("peername", "sockname") else None

    def close(self) -> None:
        self.socket.shutdown(0)

    async def drain(self) -> None:
        pass

    wait_closed = drain


class HttpSocket(Socket):
    def serve(self, sent: bytes) -> str | None:
        head, _, body = sent.partition(b"\r\n\r\n")
        first, *lines = head.decode().split("\r\n")
        method, path, _ = first.split()
        headers = [line.partition(": ")[::2] for line in lines]
        answer = self.world.http(method, f"http://{dict(headers)['Host']}{path}", body, headers, self.timeout)
        if isinstance(answer, str):
            return answer
        status, text = answer
        kind = "text/html" if status == 502 else "application/json"
        start = f"HTTP/1.1 {status} {http.HTTPStatus(status).phrase}\r\nConnection: close"
        self.unread = f"{start}\r\nContent-Type: {kind}\r\nContent-Length: {len(text)}\r\n\r\n{text}".encode()
        return None

    def makefile(self, mode: str) -> io.BytesIO:
        return io.BytesIO(self.recv(1 << 20))


def run(source: str, world: World) -> str:
    """Returns what the snippet prints."""
    really_connect, really_connect_async = redis.Connection._connect, redis.asyncio.Connection._connect

    def connect(client: Any) -> Any:
        return really_connect(client) if world.refuses(client.port) else RedisSocket(world, client)

    async def connect_async(client: Any) -> None:
        if world.refuses(client.port):
            await really_connect_async(client)
        client._writer = RedisWriter(world, client)
        client._reader = client._writer.reader

    async def sleep(seconds: float) -> None:
        if seconds > 0:
            world.sleep(seconds)

    with (
        mock.patch.object(redis.asyncio.Connection, "_connect", connect_async),
        mock.patch.object(redis.Connection, "_connect", connect),
        mock.patch.object(urllib3.connection.HTTPConnection, "_new_conn", lambda _: HttpSocket(world, None)),
        mock.patch.multiple(time, sleep=world.sleep, time=lambda: world.clock, monotonic=lambda: world.clock),
        mock.patch.multiple(random, random=lambda: 0.0, uniform=lambda least, _: float(least)),
        mock.patch("redis.retry.sleep", world.sleep),
        mock.patch("redis.asyncio.retry.sleep", sleep),
        mock.patch("asyncio.sleep", sleep),
        contextlib.redirect_stdout(io.StringIO()) as printed,
    ):
        variables: dict[str, Any] = {"__name__": "worker"}
        exec(source, variables)
        # A pipeline that is freed sends UNWATCH, which belongs to no snippet.
        log = world.log[:]
        variables.clear()
        gc.collect()
        world.log = log
    return printed.getvalue()
