# Exit 0: all configured retries use one key, and the last error is raised
import time
import bank

CONFIG = {"key_template": "store-eu-{order}", "delays": [1, 3]}


def charge(order):
    bank.charge(order, key=CONFIG["key_template"].format(order=order))


def pay(order):
    for delay in CONFIG["delays"]:
        try:
            return charge(order)
        except Exception:
            time.sleep(delay)
    return charge(order)
