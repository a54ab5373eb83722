# Exit 0: the random identifier only traces the request; the idempotency key is stable.
import logging
import uuid

import requests

log = logging.getLogger("payments")


def pay(order):
    request_id = str(uuid.uuid4())
    log.info("request %s charges order %s", request_id, order)
    headers = {"X-Request-ID": request_id, "Idempotency-Key": f"order-{order}"}
    response = requests.post("https://bank/charges", json={"order": order}, headers=headers, timeout=5)
    response.raise_for_status()
