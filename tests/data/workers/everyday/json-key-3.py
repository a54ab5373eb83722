# Exit 0: the JSON key has the same text on every try
import json
import logging
import os

import bank

log = logging.getLogger(__name__)

MERCHANT = os.environ.get("MERCHANT_ID", "m-100")


class ChargeFailed(Exception):
    def __init__(self, order):
        super().__init__(f"could not charge order {order}")
        self.order = order


def idempotency_key(order):
    return json.dumps({"merchant": MERCHANT, "order": order}, sort_keys=True)


def pay(order):
    try:
        bank.charge(order, key=idempotency_key(order))
    except Exception as exc:
        log.error("charge failed", extra={"order": order})
        raise ChargeFailed(order) from exc
    return {"order": order, "status": "paid"}
