# Exit 0: logging and caching layers over one keyed charge
import logging
import time

import bank
import redis

log = logging.getLogger(__name__)
r = redis.Redis()


class Processor:
    def process(self, order):
        bank.charge(order, key=f"sale|{order}")


class CachingProcessor(Processor):
    def process(self, order):
        if r.get(f"sale:{order}"):
            return
        super().process(order)
        r.setex(f"sale:{order}", 900, "ok")


class LoggingProcessor(CachingProcessor):
    def process(self, order):
        start = time.perf_counter()
        super().process(order)
        log.info("order=%s elapsed=%.2f", order, time.perf_counter() - start)

processor = LoggingProcessor()


def pay(order):
    processor.process(order)
