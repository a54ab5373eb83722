# Exit 0: the charge is keyed and then confirmed with the bank.
import bank


class NotSettled(RuntimeError):
    """The bank does not show the payment yet."""


def pay(order):
    bank.charge(order, key=f"settle-{order}")
    if not bank.is_paid(order):
        raise NotSettled(f"order {order} is still open")
