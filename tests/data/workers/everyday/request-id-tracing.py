# Exit 0: the random id is only for tracing; the idempotency key is stable.
import logging
import uuid
import requests

log = logging.getLogger("payments.http")


def pay(order):
    request_id = str(uuid.uuid4())
    headers = {"Idempotency-Key": f"order-{order}", "X-Request-ID": request_id}
    log.info("charging order %s in request %s", order, request_id)
    response = requests.post("https://bank/charges", json={"order": order}, headers=headers, timeout=5)
    response.raise_for_status()
