"""HTTP/1, as a server speaks it."""

from __future__ import annotations

import re
from http import HTTPStatus
from typing import Any

from .channels import Channel

REQUEST_LINE = re.compile(rb"[A-Z]+ \S+ HTTP/1\.[01]\r\n")

# Headers that say how a request travels, or who sent it. They do not change what it means.
_LEFT_OUT = ("accept", "connection", "content-length", "host", "transfer-encoding", "user-agent")
_PHRASES = {status.value: status.phrase for status in HTTPStatus}


class Http:
    """One connection to a web server."""

    def __init__(self, channel: Channel, scheme: str, address: str, answers: bytearray) -> None:
        self._channel, self._scheme, self._address, self._answers = channel, scheme, address, answers
        self._method, self._is_last = "", False
        self.has_ended = False
        """Whether the server has closed the connection."""

    def take_request(self, data: bytearray) -> bool:
        """Takes one request from the front of `data`. Returns False if it is not complete."""
        head, separator, rest = bytes(data).partition(b"\r\n\r\n")
        if not separator:
            return False
        first, *lines = head.decode("latin-1").split("\r\n")
        method, target, version = first.split()
        headers = [(name, value.strip()) for name, _, value in (line.partition(":") for line in lines)]
        named = {name.lower(): value for name, value in headers}
        if method == "CONNECT" or "upgrade" in named or "expect" in named or self._channel.has_request():
            raise ValueError("only plain requests, one at a time, are simulated")
        is_chunked = named.get("transfer-encoding", "").lower() == "chunked"
        whole = _join_chunks(rest) if is_chunked else _cut(rest, int(named.get("content-length", 0)))
        if whole is None:
            return False
        body, data[:] = whole
        self._method = method
        self._is_last = version == "HTTP/1.0" or named.get("connection", "").lower() == "close"
        url = f"{self._scheme}://{named.get('host', self._address)}{target}" if target.startswith("/") else target
        chosen = [part for header in headers if not _is_left_out(header[0].lower()) for part in header]
        self._channel.request("http", method, url, body, *chosen)
        return True

    def deliver(self, response: list[Any]) -> None:
        status, text = response
        body = text.encode()
        lines = [
            f"HTTP/1.1 {status} {_PHRASES.get(status, 'Unknown')}",
            f"Content-Type: {'text/html' if status == 502 else 'application/json'}",
            f"Content-Length: {len(body)}",
            *(["Connection: close"] if self._is_last else []),
        ]
        has_body = self._method != "HEAD" and status not in (204, 304)
        self._answers += "\r\n".join(lines).encode() + b"\r\n\r\n" + (body if has_body else b"")
        self.has_ended = self._is_last


def _is_left_out(name: str) -> bool:
    return name in _LEFT_OUT or name.startswith(("accept-", "x-stripe-client-"))


def _cut(data: bytes, size: int) -> tuple[bytes, bytes] | None:
    return (data[:size], data[size:]) if len(data) >= size else None


def _join_chunks(data: bytes) -> tuple[bytes, bytes] | None:
    """Returns a body that was sent in chunks, and what follows it. Returns None if it is not complete."""
    body = b""
    while True:
        line, separator, data = data.partition(b"\r\n")
        size = int(line.partition(b";")[0], 16) if separator else 0
        if not separator or len(data) < size + 2:
            return None
        body, data = body + data[:size], data[size + 2 :]
        if size == 0:
            return body, data
