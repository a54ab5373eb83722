# Exit 0: validation, keyed charge and confirmation run in order
import logging

import bank

log = logging.getLogger(__name__)


class NotSettled(Exception):
    pass


def validate(ctx):
    if str(ctx["order"]).strip() == "":
        raise ValueError("empty order")


def charge(ctx):
    bank.charge(ctx["order"], key=ctx["key"])


def confirm(ctx):
    if not bank.is_paid(ctx["order"]):
        raise NotSettled(ctx["order"])

STEPS = (validate, charge, confirm)


def pay(order):
    ctx = {"order": order, "key": f"flow|{order}"}
    for step in STEPS:
        log.debug("step %s", step.__name__)
        step(ctx)
