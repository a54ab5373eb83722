# Exit 0: the processor validates the order and charges under a stable key.
import bank


class Processor:
    PREFIX = "sale"

    @staticmethod
    def validate(order):
        if order is None:
            raise ValueError("an order is required")

    @classmethod
    def key_for(cls, order):
        return f"{cls.PREFIX}-{order}"

    def __call__(self, order):
        self.validate(order)
        bank.charge(order, key=self.key_for(order))


processor = Processor()


def pay(order):
    return processor(order)
