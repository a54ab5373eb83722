"""Tells from the stack who is calling, and where the program is."""

from __future__ import annotations

import os
import sys
import uuid
from collections.abc import Callable, Iterator
from inspect import CO_OPTIMIZED
from types import FrameType
from typing import Any, NamedTuple

PROGRAM = "<program>"
"""The file name that the program is compiled with."""

LONGEST_SHOWN = 40
"""Letters of a variable's value."""

_STANDARD_LIBRARY = os.path.dirname(os.__file__) + os.sep


class Place(NamedTuple):
    """A line of the program, or 0, with the frame that runs it if that is known."""

    line: int = 0
    frame: FrameType | None = None


def _no_line() -> int:
    return 0


line_of_task: Callable[[], int] = _no_line
"""Finds the line that started the current task of asyncio."""


def patch(target: object, **replacements: object) -> None:
    """Replaces attributes of a module or a class."""
    for name, replacement in replacements.items():
        setattr(target, name, replacement)


class Builtin:
    """A function that, like a built-in one, does not become a method when a class stores it.

    The wrapped function gets the frame of the caller as its first argument.
    """

    def __init__(self, function: Callable[..., Any]) -> None:
        self._function = function
        self.__name__ = self.__qualname__ = function.__name__

    def __call__(self, *arguments: Any, **keywords: Any) -> Any:
        return self._function(sys._getframe(1), *arguments, **keywords)


def module_of(frame: FrameType) -> str:
    return str(frame.f_globals.get("__name__", ""))


def package_of(frame: FrameType) -> str:
    return module_of(frame).partition(".")[0]


def stack() -> Iterator[FrameType]:
    """Lists the frames of this thread, innermost first."""
    frame: FrameType | None = sys._getframe(1)
    while frame:
        yield frame
        frame = frame.f_back


def is_installed(file: str) -> bool:
    return "/site-packages/" in file or "/dist-packages/" in file


def is_own(file: str) -> bool:
    """Tells whether a file is the program or another module of the user, which each worker loads for itself."""
    is_library = not file.startswith("/") or file.startswith(_STANDARD_LIBRARY) or is_installed(file)
    return file == PROGRAM or not is_library


def is_importing_library() -> bool:
    for frame in stack():
        if is_own(frame.f_code.co_filename):
            return False
        if frame.f_code.co_name == "<module>" and "__file__" in frame.f_globals:
            return True
    return False


def here() -> Place:
    """Finds the innermost line of the program in this thread."""
    for frame in stack():
        if frame.f_code.co_filename == PROGRAM:
            return Place(frame.f_lineno or 0, frame)
    return Place(line_of_task())


def locals_of(frame: FrameType) -> dict[str, Any]:
    """Copies the variables of a function. A module or a class body has none."""
    if not frame.f_code.co_flags & CO_OPTIMIZED:
        return {}
    snapshot = frame.f_locals
    found = dict(snapshot)
    if sys.version_info < (3, 13):
        snapshot.clear()  # The frame keeps it, which would keep the values alive for longer than the program does.
    return found


def variables(frame: FrameType) -> list[tuple[str, str]]:
    """Describes the simple variables of a function and of its `self`, without running code of the program."""
    found: list[tuple[str, object]] = []
    for name, value in locals_of(frame).items():
        if name == "self" and type(value).__dictoffset__:
            attributes = object.__getattribute__(value, "__dict__")
            found += [(f"self.{attribute}", it) for attribute, it in attributes.items()]
        elif not name.startswith(("__", ".")):
            found.append((name, value))
    return [(name, text) for name, value in found if (text := _brief(value))]


def _brief(value: Any) -> str | None:
    kind = type(value)
    if kind in (tuple, list, set, dict):
        return f"{kind.__name__} of {len(value)}"
    if kind in (str, bytes):
        text = repr(value[:LONGEST_SHOWN])
    elif value is None or kind in (bool, float, uuid.UUID) or (kind is int and value.bit_length() < 1000):
        text = str(value)
    else:
        return None
    return text if len(text) <= LONGEST_SHOWN else text[: LONGEST_SHOWN - 1] + "…"
