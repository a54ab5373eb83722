"""The module `bank` that programs import."""

from __future__ import annotations

import errno
import sys
import types
from typing import Any

from . import calls, threads
from .channels import Channel
from .frames import patch


class BankError(Exception):
    pass


class Declined(BankError):
    pass


class StaleToken(BankError):
    pass


class Unavailable(BankError):
    pass


_ERRORS = {error.__name__: error for error in (BankError, Declined, StaleToken, Unavailable)}


def is_paid(order: object, token: object = None) -> bool:
    return bool(_ask("is_paid", _simple(order), _simple(token)))


def charge(order: object, key: object = None, token: object = None) -> None:
    _ask("charge", _simple(order), None if key is None else str(key), _simple(token))


def _simple(value: object) -> object:
    return value if value is None or isinstance(value, (int, float, str, bytes)) else f"<{type(value).__name__}>"


def _ask(kind: str, *arguments: object) -> Any:
    events: list[list[Any]] = []
    Channel(events.append).request(kind, *arguments)
    threads.wait(lambda: bool(events))
    outcome, *details = events[0]
    if outcome == "timeout":
        raise TimeoutError("no answer from the bank")
    if outcome == "reset":
        raise ConnectionResetError(errno.ECONNRESET, "Connection reset by peer")
    if outcome == "refused":
        raise _ERRORS[details[0]](details[1])
    return details[0]


def _refuse(name: str) -> None:
    if name.startswith("_"):
        raise AttributeError(name)
    calls.gap(f"bank.{name} is not simulated; the bank has is_paid and charge")


def install() -> None:
    module = sys.modules["bank"] = types.ModuleType("bank")
    patch(module, is_paid=is_paid, charge=charge, __getattr__=_refuse, **_ERRORS)
    for error in _ERRORS.values():
        error.__module__ = "bank"
