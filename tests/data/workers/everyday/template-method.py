# Exit 0: the subclass charges under a stable key
import logging

import bank

log = logging.getLogger(__name__)


class Job:
    name = "job"

    def key(self, item):
        return f"{self.name}.{item}"

    def perform(self, item):
        raise NotImplementedError

    def run(self, item):
        log.info("starting %s", self.key(item))
        self.perform(item)
        log.info("finished %s", self.key(item))


class ChargeJob(Job):
    name = "charge"

    def perform(self, item):
        if not bank.is_paid(item):
            bank.charge(item, key=self.key(item))


def pay(order):
    ChargeJob().run(order)
