# Exit 0: the process remembers only orders the bank confirmed
import logging
import os

import bank

log = logging.getLogger(__name__)


class Worker:
    def __init__(self, name):
        self.name = name
        self.settled = set()
        self.stats = {"hits": 0, "charges": 0}

    def __call__(self, order):
        if order in self.settled:
            self.stats["hits"] += 1
            return True
        bank.charge(order, key=f"settle-{order}")
        self.settled.add(order)
        self.stats["charges"] += 1
        log.info("%s settled %s", self.name, order)
        return True

worker = Worker(os.environ.get("HOSTNAME", "local"))


def pay(order):
    return worker(order)
