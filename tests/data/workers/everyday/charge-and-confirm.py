# Exit 0: "paid" is answered only when the bank confirms the keyed charge.
import time
import bank

POLLS = 3


def pay(order):
    bank.charge(order, key=f"order-{order}")
    for _ in range(POLLS):
        if bank.is_paid(order):
            return True
        time.sleep(1)
    return False
