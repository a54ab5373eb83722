# Exit 0: the result is successful only when the keyed charge returned.
from dataclasses import dataclass
import logging
import bank


@dataclass
class Result:
    ok: bool
    reason: str = ""


def attempt_charge(order):
    try:
        bank.charge(order, key=f"order-{order}")
    except Exception as error:
        return Result(ok=False, reason=str(error))
    return Result(ok=True)


def pay(order):
    result = attempt_charge(order)
    if not result.ok:
        logging.error("Order %s failed: %s", order, result.reason)
    return result.ok
