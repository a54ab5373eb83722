from typing import Any

from _world import CHANNEL, call


class BankError(Exception): ...


class Declined(BankError): ...


class StaleToken(BankError): ...


class Unavailable(BankError): ...


def is_paid(order: Any, token: Any = None) -> bool:
    return _answer(call("wait", ["is_paid", CHANNEL, order, token]))


def charge(order: Any, key: Any = None, token: Any = None) -> None:
    return _answer(call("wait", ["charge", CHANNEL, order, None if key is None else str(key), token]))


def _answer(event: list) -> Any:
    if event[1] == "bank":
        return event[2]
    if event[1] == "timeout":
        raise TimeoutError("no answer from the bank")
    if event[1] == "reset":
        raise ConnectionResetError("the bank reset the connection")
    raise {"Declined": Declined, "StaleToken": StaleToken, "Unavailable": Unavailable}[event[2]](event[3])
