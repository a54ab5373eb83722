# Exit 0: the subclass charges with a stable key before the base class marks
import bank
import redis

r = redis.Redis()


class Job:
    name = "job"

    def run(self, ident):
        marker = f"{self.name}:done:{ident}"
        if r.get(marker):
            return
        self.perform(ident)
        r.set(marker, 1)

    def perform(self, ident):
        raise NotImplementedError


class ChargeJob(Job):
    name = "charge"

    def perform(self, ident):
        bank.charge(ident, key=f"{self.name}.{ident}")


def pay(order):
    ChargeJob().run(order)
