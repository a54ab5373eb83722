# Exit 0: only a successful result counts as paid, and the key is stable
from dataclasses import dataclass
import logging
import bank


@dataclass
class Result:
    ok: bool
    reason: str = ""


def try_charge(order) -> Result:
    try:
        bank.charge(order, key=f"order-{order}")
    except Exception as error:
        return Result(ok=False, reason=str(error))
    return Result(ok=True)


def pay(order) -> bool:
    result = try_charge(order)
    if not result.ok:
        logging.warning("order %s: %s", order, result.reason)
    return result.ok
