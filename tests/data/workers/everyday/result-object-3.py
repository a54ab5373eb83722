# Exit 0: the result is a success only if the keyed charge returned.
from dataclasses import dataclass
from typing import Optional
import logging
import bank

log = logging.getLogger(__name__)


@dataclass
class Result:
    ok: bool
    error: Optional[str] = None


def try_charge(order) -> Result:
    try:
        bank.charge(order, key=f"order-{order}")
    except Exception as exc:
        return Result(ok=False, error=str(exc))
    return Result(ok=True)


def pay(order):
    result = try_charge(order)
    if not result.ok:
        log.warning("order %s is still open: %s", order, result.error)
    return result.ok
