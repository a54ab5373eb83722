# Exit 0: only 200 and 201 count as paid, and the key is stable
import logging
import requests

log = logging.getLogger("billing")


def pay(order):
    headers = {"Idempotency-Key": f"billing-{order}"}
    reply = requests.post("http://bank/charges", json={"order": order}, headers=headers, timeout=5)
    if reply.status_code in (200, 201):
        return True
    log.warning("bank answered %s for order %s", reply.status_code, order)
    return False
