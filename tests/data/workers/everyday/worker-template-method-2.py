# Exit 0: the base class turns errors into "ask again"; the subclass charges with a key.
import logging
import bank


class Task:
    name = "task"

    def __init__(self):
        self.log = logging.getLogger(self.name)

    def run(self, order):
        try:
            self.handle(order)
        except Exception:
            self.log.exception("%s failed for %s", self.name, order)
            return False
        return True


class ChargeTask(Task):
    name = "charge"

    def handle(self, order):
        bank.charge(order, key=f"{self.name}:{order}")


def pay(order):
    return ChargeTask().run(order)
