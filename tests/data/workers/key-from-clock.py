# An idempotency key made from the time: another attempt has another one.
import time
import bank


def pay(order):
    if not bank.is_paid(order):
        time.sleep(2)
        bank.charge(order, key=f"{order}-{int(time.time())}")
