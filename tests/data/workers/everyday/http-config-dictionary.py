# Exit 0: the request id is only for tracing; the Idempotency-Key is per order.
import json
import os
import uuid
import requests

CONFIG = {
    "url": os.getenv("BANK_URL", "https://bank.example.com"),
    "timeout": float(os.getenv("BANK_TIMEOUT", "5")),
}


def pay(order):
    headers = {
        "Content-Type": "application/json",
        "Idempotency-Key": f"order-{order}",
        "X-Request-Id": str(uuid.uuid4()),
    }
    body = json.dumps({"order": order})
    response = requests.post(CONFIG["url"] + "/charges", data=body, headers=headers, timeout=CONFIG["timeout"])
    return response.status_code in (200, 201)
