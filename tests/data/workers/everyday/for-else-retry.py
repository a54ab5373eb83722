# Exit 0: all tries share a key, and running out of tries raises.
import time
import bank

CONFIG = {"delays": [1, 3], "key_template": "invoice-{order}"}


def pay(order):
    key = CONFIG["key_template"].format(order=order)
    for delay in CONFIG["delays"]:
        try:
            bank.charge(order, key=key)
            break
        except Exception:
            time.sleep(delay)
    else:
        raise RuntimeError(f"giving up on order {order} for now")
