# Exit 0: the loop ends early only on success; otherwise it raises. All tries share a key.
import logging

import requests

log = logging.getLogger("pay")


def pay(order):
    options = {"json": {"order": order}, "headers": {"Idempotency-Key": f"order-{order}"}}
    for attempt in range(2):
        try:
            requests.post("https://bank/charges", timeout=4, **options).raise_for_status()
            break
        except requests.exceptions.RequestException as error:
            log.warning("attempt %d failed: %s", attempt + 1, error)
    else:
        raise RuntimeError(f"order {order} is not confirmed")
