"""The connection to Faultline: one line of JSON for each message. `process.rs` is the other end."""

from __future__ import annotations

import _socket
import json
import os
import struct
import sys
from typing import Any

DESCRIPTOR = os.dup(0)
"""The same number in every fork."""

# The real ones: the program gets replacements.
_exit, _fork, _Socket = os._exit, os.fork, _socket.socket

is_forking = False
"""Whether the engine itself opens a socket and forks, which the program must not."""

_unread = bytearray()


def send(message: object) -> None:
    # A lone surrogate becomes a question mark.
    data = json.dumps(message, ensure_ascii=False).encode(errors="replace") + b"\n"
    try:
        while data:
            data = data[os.write(DESCRIPTOR, data) :]
    except OSError:
        pass  # Faultline has gone, which the next `receive` notices.


def receive() -> Any:
    """Waits for the next message. Returns None once Faultline has closed the connection, or has ended."""
    while (end := _unread.find(b"\n")) < 0:
        try:
            data = os.read(DESCRIPTOR, 1 << 16)
        except OSError:
            return None
        if not data:
            return None
        _unread.extend(data)
    line = _unread[:end]
    del _unread[: end + 1]
    return json.loads(line)


def leave() -> Any:
    """Ends this process without running any more of the program."""
    _exit(0)


def fork(address: str) -> bool:
    """Copies this process, and gives the copy a connection of its own. Returns True in the copy."""
    global is_forking
    # Before Python 3.12, asyncio forgets its running loop when the process number changes.
    events = sys.modules["asyncio.events"]
    loop = events._get_running_loop()
    is_forking = True
    try:
        connection = _Socket(_socket.AF_UNIX)
        connection.settimeout(None)  # The program may have set a default.
        connection.connect(address)
    except OSError:
        leave()
    send("connected")
    try:
        is_copy = _fork() == 0
    except OSError:
        is_copy = False  # Faultline sees the new connection close.
    if is_copy:
        os.dup2(connection.fileno(), DESCRIPTOR)
        events._set_running_loop(loop)
    connection.close()
    is_forking = False
    return is_copy


def encode(value: object) -> object:
    """Writes a value as serde reads `Data`."""
    if value is None:
        return "None"
    if isinstance(value, bool):
        return {"Bool": value}
    if isinstance(value, int) and -(2**63) <= value < 2**63:
        return {"Int": int(value)}
    if isinstance(value, float):
        return {"Float": struct.unpack("Q", struct.pack("d", value))[0]}
    if isinstance(value, str):
        return {"Str": value}
    if isinstance(value, bytes):
        return {"Bytes": list(value)}
    if isinstance(value, (list, tuple)):
        return {"List": [encode(item) for item in value]}
    return {"Str": f"<{type(value).__name__}>"}


def decode(data: Any) -> Any:
    """Reads a value as serde writes `Data`."""
    if data == "None":
        return None
    ((kind, value),) = data.items()
    if kind == "List":
        return [decode(item) for item in value]
    if kind == "Float":
        return struct.unpack("d", struct.pack("Q", value))[0]
    return bytes(value) if kind == "Bytes" else value
