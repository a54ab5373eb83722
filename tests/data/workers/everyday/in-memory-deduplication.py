# Exit 1: other workers and restarted ones do not know the set, and charge again.
import bank


class Charger:
    def __init__(self):
        self.seen = set()

    def charge_once(self, order):
        if order not in self.seen:
            bank.charge(order)
            self.seen.add(order)


charger = Charger()


def pay(order):
    charger.charge_once(order)
