# What lock helpers use besides locks.
import json
from dataclasses import dataclass, field


@dataclass
class Lease:
    key: str
    seconds: int = 30
    history: list = field(default_factory=list)

    def __post_init__(self):
        self.history.append("taken")

    def renewed(self):
        self.history.append("renewed")
        return Lease(self.key, seconds=self.seconds * 2)


@dataclass(frozen=True)
class Receipt:
    order: int
    paid: bool = False


@dataclass(frozen=True)
class Refund(Receipt):
    reason: str = field(default="", repr=True)


def pay(order):
    lease = Lease("lock:42")
    twice = lease.renewed()
    print(lease.key, lease.seconds, lease.history, twice.seconds, twice.history)
    print(Receipt(7).paid, Receipt(order=7, paid=True).paid)
    try:
        Receipt()
    except TypeError:
        print("an order is missing")
    try:
        Receipt(7, payed=True)
    except TypeError:
        print("there is no such field")
    print(Receipt(7) == Receipt(7), Receipt(7) == Receipt(8), Receipt(7), Refund(7, reason="twice"), Refund(7) == Receipt(7))
    text = json.dumps({"order": 42, "lines": [1, 2.5, None, True], "note": 'a "b"\n', "to": {}})
    print(text)
    print(json.loads(text) == {"order": 42, "lines": [1, 2.5, None, True], "note": 'a "b"\n', "to": {}})
    print(json.loads(b' [ {"a" : -1e2}, [] , "\\t" ] '))
    print(json.dumps({"b": [1, True], "a": {2: None}, "t": "\t\\"}, sort_keys=True, separators=(",", ":")))
    for broken in ["", "[1", '{"a" 1}', '"open', '"\\', "[1] 2"]:
        try:
            json.loads(broken)
        except ValueError:
            print("refused")


if __name__ == "__main__":
    pay(42)
