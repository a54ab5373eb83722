# Exit 0: bank errors are wrapped, not hidden, and the key is stable.
import bank


class PaymentError(Exception):
    def __init__(self, order):
        super().__init__(f"payment for order {order} failed")
        self.order = order


def pay(order):
    try:
        bank.charge(order, key=f"order-{order}")
    except Exception as error:
        raise PaymentError(order) from error
