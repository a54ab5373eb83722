"""Redis' protocol, as a server speaks it. Greetings and scripts are answered here; commands go to the world."""

from __future__ import annotations

import hashlib
from collections import deque
from typing import Any

from . import calls
from .channels import Channel

OK = b"+OK\r\n"

_GREETINGS = (b"SETNAME", b"SETINFO", b"MAINT_NOTIFICATIONS", b"NO-EVICT", b"NO-TOUCH")

# The world answers in RESP2. These commands answer with other types in RESP3.
_SETS = (b"SMEMBERS", b"SINTER", b"SUNION", b"SDIFF", b"SPOP")
_DOUBLES = (b"ZSCORE", b"ZMSCORE", b"ZINCRBY", b"ZADD")
_POPS = (b"ZPOPMIN", b"ZPOPMAX")
_NOT_CONVERTED = (b"BZPOPMIN", b"BZPOPMAX", b"ZMPOP", b"XREAD", b"XREADGROUP", b"XINFO", b"CONFIG", b"HRANDFIELD")

_scripts: dict[bytes, bytes] = {}
"""By their SHA-1."""


class Redis:
    """One connection to Redis."""

    def __init__(self, channel: Channel, address: str, answers: bytearray) -> None:
        self._channel, self._address, self._answers = channel, address, answers
        self._database, self._version = 0, 2
        self._is_watching = False
        self._transaction: list[list[bytes]] | None = None
        # In the order of the commands: an answer that is ready, or a command and, for EXEC, what it runs.
        self._due: deque[bytes | tuple[list[bytes], list[list[bytes]]]] = deque()

    def take_request(self, data: bytearray) -> bool:
        """Takes one command from the front of `data`. Returns False if it is not complete."""
        words = _take_command(data)
        if not words:
            return False
        words[0] = words[0].upper()
        answer = self._answer_here(words)
        if answer is not None and self._transaction is not None:
            calls.gap(f"{words[0].decode()} inside MULTI is not simulated")
        self._due.append(self._send(words) if answer is None else answer)
        self._pass_ready_answers()
        return True

    def deliver(self, replies: list[Any]) -> None:
        for reply in replies:
            due = self._due.popleft()
            assert isinstance(due, tuple)
            words, queued = due
            if queued and isinstance(reply, list) and not _is_error(reply):
                self._answers += _aggregate(b"*", [self._encode(*pair) for pair in zip(queued, reply)])
            else:
                self._answers += self._encode(words, reply)
            self._pass_ready_answers()

    def _pass_ready_answers(self) -> None:
        while self._due and isinstance(answer := self._due[0], bytes):
            self._answers += answer
            self._due.popleft()

    def _answer_here(self, words: list[bytes]) -> bytes | None:
        name, first = words[0], words[1].upper() if len(words) > 1 else b""
        if name == b"HELLO":
            return self._hello(first)
        if name == b"AUTH" or (name == b"CLIENT" and first in _GREETINGS):
            return OK
        if name == b"SELECT":
            if not first.isdigit() or int(first) > 15:
                return b"-ERR DB index is out of range\r\n"
            self._database = int(first)
            return OK
        if name == b"SCRIPT" and first == b"LOAD" and len(words) == 3:
            return _encode(_remember(words[2]), self._version)
        if name == b"SCRIPT" and first == b"EXISTS":
            return _encode([int(digest.lower() in _scripts) for digest in words[2:]], self._version)
        if name == b"EVALSHA" and first.lower() not in _scripts:
            return b"-NOSCRIPT No matching script. Please use EVAL.\r\n"
        return None

    def _hello(self, version: bytes) -> bytes:
        if version not in (b"", b"2", b"3"):
            return b"-NOPROTO unsupported protocol version\r\n"
        self._version = int(version or self._version)
        about = [b"server", b"redis", b"version", b"7.0.0", b"proto", self._version, b"id", 1]
        about += [b"mode", b"standalone", b"role", b"master", b"modules", []]
        return self._encode([b"HELLO"], about)

    def _send(self, words: list[bytes]) -> tuple[list[bytes], list[list[bytes]]]:
        name, queued = words[0], []
        if name == b"EVALSHA":
            words = [b"EVAL", _scripts[words[1].lower()], *words[2:]]
        elif name == b"EVAL" and len(words) > 1:
            _remember(words[1])
        if self._version == 3 and name in _NOT_CONVERTED:
            calls.gap(f"{name.decode()} is not simulated in RESP3")
        if self._transaction is None:
            self._is_watching = name == b"WATCH" or (self._is_watching and name != b"UNWATCH")
            self._transaction = [] if name == b"MULTI" else None
        elif name in (b"EXEC", b"DISCARD"):
            queued, self._transaction, self._is_watching = self._transaction, None, False
        elif name not in (b"MULTI", b"WATCH"):
            self._transaction.append(words)
        self._channel.is_held = self._is_watching or self._transaction is not None
        self._channel.request("redis", self._address, self._database, *map(_readable, words))
        return words, queued

    def _encode(self, words: list[bytes], reply: Any) -> bytes:
        converted = _in_resp3(words, reply) if self._version == 3 and not _is_error(reply) else None
        return converted or _encode(reply, self._version)


def _take_command(data: bytearray) -> list[bytes] | None:
    at = data.find(b"\r\n") + 2
    if at < 2:
        return None
    words = []
    for _ in range(int(data[1 : at - 2])):
        start = data.find(b"\r\n", at) + 2
        if start < 2:
            return None
        at = start + int(data[at + 1 : start - 2]) + 2
        if at > len(data):
            return None
        words.append(bytes(data[start : at - 2]))
    del data[:at]
    return words


def _remember(script: bytes) -> bytes:
    digest = hashlib.sha1(script).hexdigest().encode()
    _scripts[digest] = script
    return digest


def _readable(word: bytes) -> str | bytes:
    try:
        return word.decode()
    except UnicodeDecodeError:
        return word


def _is_error(reply: Any) -> bool:
    return isinstance(reply, list) and bool(reply) and reply[0] is False


def _aggregate(sign: bytes, items: list[bytes]) -> bytes:
    return b"%s%d\r\n%s" % (sign, len(items) // 2 if sign == b"%" else len(items), b"".join(items))


def _encode(reply: Any, version: int) -> bytes:
    if reply is None:
        return b"_\r\n" if version == 3 else b"$-1\r\n"
    if isinstance(reply, bytes):
        return b"$%d\r\n%s\r\n" % (len(reply), reply)
    if isinstance(reply, str):
        return b"+%s\r\n" % reply.encode()
    if isinstance(reply, int):
        return b":%d\r\n" % reply
    if _is_error(reply):
        return b"-%s\r\n" % " ".join(reply[1].splitlines()).encode()
    return _aggregate(b"*", [_encode(item, version) for item in reply])


def _double(score: Any) -> bytes:
    return b",%s\r\n" % score if isinstance(score, bytes) else _encode(score, 3)


def _in_resp3(words: list[bytes], reply: Any) -> bytes | None:
    """Encodes a reply whose type in RESP3 differs from that in RESP2."""
    name = words[0]
    if not isinstance(reply, list):
        return _double(reply) if name in _DOUBLES else None
    if name in _DOUBLES:
        return _aggregate(b"*", [_double(score) for score in reply])
    if name in _SETS or name in (b"HGETALL", b"HELLO"):
        return _aggregate(b"~" if name in _SETS else b"%", [_encode(item, 3) for item in reply])
    if name in _POPS or (name.startswith(b"Z") and b"WITHSCORES" in map(bytes.upper, words[2:])):
        pairs = [[_encode(member, 3), _double(score)] for member, score in zip(reply[::2], reply[1::2])]
        if name in _POPS and len(words) == 2:
            return _aggregate(b"*", pairs[0] if pairs else [])
        return _aggregate(b"*", [_aggregate(b"*", pair) for pair in pairs])
    return None
