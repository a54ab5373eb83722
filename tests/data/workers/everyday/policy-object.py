# Exit 0: the policy retries one keyed call and re-raises
import dataclasses
import functools
import logging
import time

import bank

log = logging.getLogger(__name__)


@dataclasses.dataclass
class RetryPolicy:
    attempts: int = 3
    delay: float = 1.0
    factor: float = 2.0

    def call(self, fn):
        wait = self.delay
        last = None
        for _ in range(self.attempts):
            try:
                return fn()
            except Exception as exc:
                last = exc
                log.warning("retrying after %s", exc)
                time.sleep(wait)
                wait *= self.factor
        raise last


def pay(order):
    RetryPolicy(attempts=2).call(functools.partial(bank.charge, order, key=f"rp:{order}"))
    return True
