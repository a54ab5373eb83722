# Exit 1: other workers do not share the set, so they charge again
import bank


class Processor:
    def __init__(self):
        self.seen = set()

    def process(self, order):
        if order not in self.seen:
            bank.charge(order)
            self.seen.add(order)


processor = Processor()


def pay(order):
    processor.process(order)
