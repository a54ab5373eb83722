# Exit 0: the audit context raises errors again, and the charge is keyed
import contextlib
import json
import logging
import bank

audit = logging.getLogger("audit")


@contextlib.contextmanager
def audited(action, order):
    outcome = "failed"
    try:
        yield
        outcome = "succeeded"
    finally:
        audit.info(json.dumps({"action": action, "order": order, "outcome": outcome}))


def pay(order):
    with audited("charge", order):
        bank.charge(order, key=f"audited-{order}")
