# What transfer(id) is given: two banks and a durable log. Only a transfer can import this module.
from typing import Any

from _world import call, kind


class Refused(Exception): ...


class Bank:
    def __init__(self, name: str) -> None:
        self.name = name

    def __repr__(self) -> str:
        return self.name

    def __getattr__(self, name: str) -> Any:
        call("gap", f"{self.name}.{name} is not simulated; there are debit, credit, undo, prepare, commit and rollback")

    def debit(self, key: Any = None) -> None:
        if self is not north:
            call("gap", "south.debit is not simulated: Bob is only paid; south.undo(key) takes a credit back")
        self._ask("debit", key)

    def credit(self, key: Any = None) -> None:
        if self is not south:
            call("gap", "north.credit is not simulated: Alice only pays; north.undo(key) refunds her")
        self._ask("credit", key)

    def undo(self, key: Any) -> None:
        self._ask("undo", key)

    def prepare(self, key: Any) -> None:
        self._ask("prepare", key)

    def commit(self, key: Any) -> None:
        self._ask("commit", key)

    def rollback(self, key: Any) -> None:
        self._ask("rollback", key)

    def _ask(self, operation: str, key: Any) -> None:
        if key is None and operation not in ("debit", "credit"):
            raise TypeError(f"{self.name}.{operation}() needs a key, not None")
        is_accepted = call("banks", operation, self is south, None if key is None else _short(str(key)))
        if is_accepted is None:
            raise TimeoutError(f"no answer from {self.name}")
        if not is_accepted:
            raise Refused(f"{self.name} refuses the {operation}")


class Log:
    def __getattr__(self, name: str) -> Any:
        call("gap", f"log.{name} is not simulated; there are log.get(key) and log.put(key, value)")

    def get(self, key: Any, default: Any = None) -> Any:
        found = call("banks", "get", _short(str(key)))
        return found[0] if found else default

    def put(self, key: Any, value: Any) -> None:
        if value is not None and not isinstance(value, (bool, int, float, str)):
            call("gap", f"a {kind(value)} in the log is not simulated; store a string, from str() or json.dumps()")
        call("banks", "put", _short(str(key)), value, _short(repr(value)))


# Every state of a search keeps the keys and values.
def _short(text: str) -> str:
    if len(text) > 1000:
        call("gap", "a key or a value may have at most 1000 characters")
    return text


north, south, log = Bank("north"), Bank("south"), Log()
