# Exit 0: validation, lock, metrics and retries around a keyed HTTP charge
import logging
import os
import random
import time
import redis
import requests

log = logging.getLogger("payments.worker")


class Config:
    BANK_URL = os.environ.get("BANK_URL", "http://bank")
    TIMEOUT = float(os.environ.get("BANK_TIMEOUT", "4"))
    ATTEMPTS = int(os.environ.get("BANK_ATTEMPTS", "2"))
    LOCK_TTL = 20


class Worker:
    def __init__(self, config):
        self.config = config
        self.redis = redis.Redis()
        self.stats = {"paid": 0, "failed": 0}

    def _post(self, order):
        return requests.post(
            f"{self.config.BANK_URL}/charges",
            json={"order": order},
            headers={"Idempotency-Key": f"worker:order:{order}"},
            timeout=self.config.TIMEOUT,
        )

    def _charge(self, order):
        for attempt in range(self.config.ATTEMPTS):
            try:
                response = self._post(order)
                if response.status_code < 500:
                    return 200 <= response.status_code < 300
            except requests.RequestException as exc:
                log.warning("order %s: %s", order, exc)
            time.sleep(2 ** attempt + random.uniform(0, 1))
        return False

    def handle(self, order):
        if order is None:
            raise ValueError("order is required")
        with self.redis.lock(f"worker:lock:{order}", timeout=self.config.LOCK_TTL):
            paid = self._charge(order)
        self.stats["paid" if paid else "failed"] += 1
        return paid


worker = Worker(Config)


def pay(order):
    return worker.handle(order)
