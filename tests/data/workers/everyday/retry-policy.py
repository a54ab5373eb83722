# Exit 0: bounded jittered retries with one key
import random
import time
from dataclasses import dataclass

import bank


@dataclass
class Policy:
    attempts: int = 3
    base: float = 0.25
    cap: float = 2.0

    def delays(self):
        return [min(self.cap, self.base * 2 ** n) for n in range(self.attempts)]


class GaveUp(Exception):
    pass


def pay(order):
    last = None
    for delay in Policy().delays():
        try:
            bank.charge(order, key="o%d" % order)
            return True
        except Exception as exc:
            last = exc
            time.sleep(random.uniform(0, delay))
    raise GaveUp(f"order {order}") from last
