"""Runs a snippet in our interpreter, and answers its calls from the world."""

import json
import struct
import sys
import uuid
from typing import Any

from world import Connection, World


class Gap(Exception):
    """The interpreter says that it does not simulate something."""


def write(value: Any) -> Any:
    """Turns a value into the JSON of a `faultline::python::Data`."""
    if isinstance(value, float):
        return {"Float": struct.unpack("Q", struct.pack("d", value))[0]}
    if isinstance(value, bytes):
        return {"Bytes": list(value)}
    if isinstance(value, list):
        return {"List": [write(one) for one in value]}
    return "None" if value is None else {type(value).__name__.title(): value}


def read(data: Any) -> Any:
    if data == "None":
        return None
    ((kind, value),) = data.items()
    if kind == "Float":
        return struct.unpack("d", struct.pack("Q", value))[0]
    return bytes(value) if kind == "Bytes" else [read(one) for one in value] if kind == "List" else value


def wait(items: list[list[Any]], world: World, connections: dict[int, Connection]) -> list[Any]:
    for kind, channel, *_ in items:
        if kind == "close":
            connections.pop(channel).close()
    timeout = next((item[2] for item in items if item[0] == "timeout"), None)
    items = [item for item in items if item[0] not in ("close", "timeout")]
    kind, channel, *rest = items[0]
    if kind == "sleep":
        world.sleep(rest[0])
        return [channel, "timeout"]
    if kind == "http":
        method, url, body, *headers = rest
        answer = world.http(method, url, body, list(zip(headers[::2], headers[1::2])), timeout)
        return [channel, answer] if isinstance(answer, str) else [channel, "http", *answer]
    if world.refuses(rest[0].rpartition(":")[2]):
        return [channel, "no-server"]
    if channel not in connections:
        connections[channel] = Connection(world.port)
    address, db = rest[:2]
    commands = [[word.encode() if isinstance(word, str) else word for word in item[4:]] for item in items]
    connections[channel].ask(b"SELECT", b"%d" % db)
    replies = [connections[channel].ask(*words)[1] for words in commands]
    fault = world.redis(address, db, commands, timeout)
    if fault:
        connections.pop(channel).close()
    return [channel, fault] if fault else [channel, "redis", *replies]


def run(source: str, world: World) -> str:
    """Returns what the snippet prints. The test's process is the interpreter: it reads stdout and writes stdin."""
    replies, printed = [{"Value": write(42)}], ""
    connections: dict[int, Connection] = {}
    while True:
        print(json.dumps({"text": source + "\ndef pay(order): pass\n", "replies": replies}), flush=True)
        paused = json.loads(sys.stdin.readline())
        printed += paused["printed"]
        if paused["ended"]:
            return printed if "Returned" in paused["ended"] else f"{printed}{paused['ended']}\n"
        name, arguments = paused["call"]["name"], [read(one) for one in paused["call"]["arguments"]]
        if name == "gap":
            raise Gap(f"line {paused['line']}: {arguments[0]}")
        at_once = {"now": world.clock, "monotonic": world.clock, "unique": uuid.uuid4().hex, "random": 0.0, "pid": 7}
        items = [item for item in arguments if item[0] not in ("ran", "lines", "unset")]
        replies.append({"Value": write(wait(items, world, connections) if name == "wait" else at_once[name])})
