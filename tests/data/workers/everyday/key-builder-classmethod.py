# Exit 0: the key is made of constants and the order, so every worker builds the same one.
import bank


class Keys:
    MERCHANT = "acme"

    @classmethod
    def charge(cls, order):
        return ":".join([cls.MERCHANT, "charge", str(order)])


def pay(order):
    bank.charge(order, key=Keys.charge(order))
    return True
