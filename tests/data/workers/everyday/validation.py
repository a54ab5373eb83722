# Exit 0: input is validated before a keyed charge
import bank


class InvalidOrder(ValueError):
    pass


def validate(order):
    if order is None:
        raise InvalidOrder("an order number is required")
    if not isinstance(order, (int, str)):
        raise InvalidOrder("an order number must be an integer or a string")
    reference = str(order).strip()
    if not reference:
        raise InvalidOrder("an order number must not be empty")
    return reference


def pay(order):
    reference = validate(order)
    bank.charge(order, key="ord_" + reference)
