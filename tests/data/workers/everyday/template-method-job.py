# Exit 0: the base class reports failures, and the subclass charges with a key.
import logging
import bank


class Job:
    log = logging.getLogger("jobs")

    def run(self, order):
        try:
            self.perform(order)
        except Exception:
            self.log.exception("job failed for order %s", order)
            return False
        return True

    def perform(self, order):
        raise NotImplementedError


class ChargeJob(Job):
    def perform(self, order):
        bank.charge(order, key="charge-job-{}".format(order))


def pay(order):
    return ChargeJob().run(order)
