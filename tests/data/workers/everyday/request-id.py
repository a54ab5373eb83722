# Exit 0: the random id is only for tracing
import logging
import uuid

import requests

log = logging.getLogger(__name__)

CONFIG = {"url": "http://bank/charges", "timeout": 6, "tenant": "north"}


def headers_for(order):
    return {
        "Idempotency-Key": "{tenant}:{order}".format(tenant=CONFIG["tenant"], order=order),
        "X-Request-Id": str(uuid.uuid4()),
    }


def pay(order):
    headers = headers_for(order)
    try:
        resp = requests.post(CONFIG["url"], json={"order": order}, headers=headers,
                             timeout=CONFIG["timeout"])
        resp.raise_for_status()
    except requests.HTTPError as exc:
        log.error("[%s] HTTP %s", headers["X-Request-Id"], exc.response.status_code)
        return False
    except requests.RequestException:
        log.exception("[%s] no answer", headers["X-Request-Id"])
        return False
    return True
