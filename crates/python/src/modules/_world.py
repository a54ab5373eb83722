# The calls that leave the program. The other modules reach the interpreter's own functions through it.
from typing import Any, NoReturn

call = _host  # type: ignore[name-defined]  # noqa: F821

# A program waits for one thing at a time, so one channel serves all but a connection that WATCHes.
CHANNEL = 0
WATCHING = 1


def gap(what: str) -> NoReturn:  # type: ignore[misc]
    call("gap", what + " is not simulated; --python runs the program with your own Python")


def digest(name: str, data: bytes) -> bytes:
    return _digest(name, data)  # type: ignore[name-defined]  # noqa: F821


def math(name: str, x: float) -> float:
    return _math(name, x)  # type: ignore[name-defined]  # noqa: F821


def note_unset(variable: str) -> None:
    _note_unset(variable)  # type: ignore[name-defined]  # noqa: F821


def sleep(seconds: float) -> None:
    call("wait", ["sleep", CHANNEL, float(seconds)])


def unique(digits: int) -> str:
    found = ""
    while len(found) < digits:
        found += call("unique")
    return found[:digits]


def kind(value: Any) -> str:
    return type(value).__name__
