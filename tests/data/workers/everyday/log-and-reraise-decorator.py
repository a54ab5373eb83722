# Exit 0: failures are logged and raised again; the key is stable.
import functools
import logging
import bank

logging.basicConfig(level=logging.INFO)
log = logging.getLogger("worker")


def logged(func):
    @functools.wraps(func)
    def wrapper(order):
        log.info("start %s", order)
        try:
            result = func(order)
        except Exception:
            log.exception("order %s failed", order)
            raise
        log.info("done %s", order)
        return result
    return wrapper


@logged
def pay(order):
    bank.charge(order, key="order-{}".format(order))
