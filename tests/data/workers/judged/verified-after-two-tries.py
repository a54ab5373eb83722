# Exit 0: errors of the charge are swallowed, but the answer comes from the bank and the key is constant.
import contextlib

import bank


def pay(order):
    attempts = (lambda: bank.charge(order, key=f"order-{order}") for _ in range(2))
    for attempt in attempts:
        with contextlib.suppress(Exception):
            attempt()
            break
    else:
        return bank.is_paid(order)
    return True
