"""What a snippet talks to, with either engine: a real Redis, a canned web server and a clock. It keeps a log."""

import re
import socket
from typing import Any, BinaryIO

PAGES = {"/declined": (402, '{"status": "declined"}'), "/down": (502, "<h1>Bad Gateway</h1>")}
UNINTERESTING_HEADERS = ("user-agent", "accept", "connection", "host", "content-length")

# Bound, so that nobody else gets the port, and never listening, so that it refuses every connection.
_closed = socket.socket()
_closed.bind(("127.0.0.1", 0))
CLOSED_PORT = _closed.getsockname()[1]


def read_reply(stream: BinaryIO) -> tuple[bytes, Any]:
    """Reads one value of RESP 2 or 3. Returns its bytes, and the value as our interpreter expects it."""
    line = stream.readline()
    kind, text = line[:1], line[1:-2].decode()
    if kind == b"_" or (kind in b"$*" and text == "-1"):
        return line, None
    if kind == b"$":
        data = stream.read(int(text) + 2)
        return line + data, data[:-2]
    if kind in b"*~%":
        parts = [read_reply(stream) for _ in range(int(text) * (2 if kind == b"%" else 1))]
        return line + b"".join(raw for raw, _ in parts), [value for _, value in parts]
    return line, int(text) if kind == b":" else [False, text] if kind == b"-" else text


class Connection:
    """A connection to the real Redis."""

    def __init__(self, port: int) -> None:
        self.socket = socket.create_connection(("127.0.0.1", port), timeout=60)
        self.stream = self.socket.makefile("rb")

    def ask(self, *words: bytes) -> tuple[bytes, Any]:
        self.socket.sendall(b"*%d\r\n" % len(words) + b"".join(b"$%d\r\n%s\r\n" % (len(word), word) for word in words))
        return read_reply(self.stream)

    def close(self) -> None:
        self.stream.close()
        self.socket.close()


class World:
    def __init__(self, port: int, source: str, faults: dict[int, str]) -> None:
        self.port, self.source, self.faults = port, source, faults
        self.log: list[str] = []
        self.messages = 0
        self.scripts: dict[bytes, bytes] = {}
        self.clock = 1_700_000_000.25
        first = Connection(port)
        first.ask(b"FLUSHALL")
        first.ask(b"SCRIPT", b"FLUSH")
        first.close()

    def sleep(self, seconds: float) -> None:
        self.log.append(f"sleep {float(seconds)}")
        self.clock += seconds

    def refuses(self, port: int | str) -> bool:
        """Tells whether a connection to this port is refused, and logs it if so."""
        if int(port) == CLOSED_PORT:
            self.log.append("refused")
        return int(port) == CLOSED_PORT

    def send(self, message: str, timeout: float | None) -> str | None:
        """Logs a message, and returns the fault that takes its reply: "timeout", "reset" or None."""
        self.messages += 1
        self.log.append(f"{message}, timeout {timeout and float(timeout)}")
        return self.faults.get(self.messages)

    def redis(self, address: str, db: int, commands: list[list[bytes]], timeout: float | None) -> str | None:
        # Tokens are random, and the scripts of our Lock have another text than those of redis-py.
        ours = [[b"EVAL", b"script", *words[2:]] if self.is_of_lock(words) else words for words in commands]
        return self.send(re.sub("[0-9a-f]{32}", "token", f"{address}/{db} {ours}"), timeout)

    def is_of_lock(self, words: list[bytes]) -> bool:
        return words[0] == b"EVAL" and words[1].decode() not in self.source

    def http(self, method: str, url: str, body: bytes, headers: list[tuple[str, str]], timeout: float | None) -> Any:
        """Returns a fault, or the status and the text of the answer."""
        chosen = sorted(pair for pair in headers if not pair[0].lower().startswith(UNINTERESTING_HEADERS))
        fault = self.send(f"{method} {url} {chosen} {body!r}", timeout)
        return fault or PAGES.get(url[url.rfind("/") :], (200, '{"paid": true, "id": "ch_1"}'))
