# Exit 0: the key is bound once, and exhausted retries raise.
from functools import partial
import bank


def call_with_retries(operation, attempts=2):
    last_error = None
    for _ in range(attempts):
        try:
            return operation()
        except Exception as error:
            last_error = error
    raise RuntimeError("bank unavailable") from last_error


def pay(order):
    call_with_retries(partial(bank.charge, order, key=f"order-{order}"))
