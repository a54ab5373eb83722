# Exit 0: logging changes nothing about the keyed charge or its errors.
import json
import logging
import bank

logging.basicConfig(level=logging.INFO)
log = logging.getLogger("payments")


def event(name, **fields):
    log.info(json.dumps({"event": name, **fields}))


def pay(order):
    key = f"order-{order}"
    event("charge.started", order=order, key=key)
    bank.charge(order, key=key)
    event("charge.succeeded", order=order)
