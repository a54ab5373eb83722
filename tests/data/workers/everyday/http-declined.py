# Exit 0: declines and other HTTP failures return False
import logging
import requests

logger = logging.getLogger("cards")
PAYMENT_REQUIRED = 402


def pay(order):
    try:
        response = requests.post(
            "http://bank/charges",
            headers={"Idempotency-Key": f"card-{order}", "User-Agent": "shop-worker/2.1"},
            json={"order": order},
            timeout=6,
        )
        response.raise_for_status()
    except requests.HTTPError as exc:
        if exc.response.status_code == PAYMENT_REQUIRED:
            logger.info("card declined for order %s", order)
        else:
            logger.error("bank error for order %s: %s", order, exc)
        return False
    except requests.RequestException as exc:
        logger.warning("no answer for order %s: %s", order, exc)
        return False
    return True
