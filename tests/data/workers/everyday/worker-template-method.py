# Exit 0: the base class reports failures, and the subclass uses a key
import logging
import bank


class Job:
    log = logging.getLogger("jobs")

    def run(self, order):
        try:
            self.perform(order)
        except Exception as error:
            self.log.error("job failed for %s: %s", order, error)
            return False
        return True

    def perform(self, order):
        raise NotImplementedError


class ChargeJob(Job):
    def perform(self, order):
        bank.charge(order, key=f"charge-job-{order}")


def pay(order):
    return ChargeJob().run(order)
