# Exit 0: the policy repeats the same keyed call and raises in the end.
import time
from dataclasses import dataclass

import bank


@dataclass
class RetryPolicy:
    attempts: int = 3
    pause: float = 1.0

    def run(self, action):
        failures = 0
        while True:
            try:
                return action()
            except Exception:
                failures += 1
                if failures >= self.attempts:
                    raise
                time.sleep(self.pause * failures)


POLICY = RetryPolicy(attempts=2)


def pay(order):
    POLICY.run(lambda: bank.charge(order, key=f"order-{order}"))
