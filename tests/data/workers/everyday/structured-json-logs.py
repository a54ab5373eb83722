# Exit 0: events are only logged; the keyed charge decides the answer.
import json
import logging
import bank

logging.basicConfig(level=logging.INFO)
log = logging.getLogger("events")


def emit(event, **fields):
    log.info(json.dumps({"event": event, **fields}))


def pay(order):
    emit("charge.started", order=order)
    try:
        bank.charge(order, key=f"order-{order}")
    except Exception as exc:
        emit("charge.failed", order=order, error=str(exc))
        raise
    emit("charge.succeeded", order=order)
