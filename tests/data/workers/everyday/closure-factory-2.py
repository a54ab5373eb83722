# Exit 0: the handler checks first and charges under a key fixed by tenant and order.
import bank


def make_handler(tenant):
    def handler(order):
        if bank.is_paid(order):
            return True
        bank.charge(order, key=f"{tenant}:{order}")
        return True
    return handler


pay = make_handler("acme")
