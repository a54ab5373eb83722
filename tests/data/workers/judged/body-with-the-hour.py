# Exit 2: Stripe refuses the retry if the hour has changed.
from datetime import datetime, timedelta, timezone
import requests


def pay(order):
    batch = (datetime.now(timezone.utc) + timedelta(hours=5, minutes=30)).strftime("%Y%m%d-%H")
    resp = requests.post("https://api.stripe.com/v1/charges",
                         data={"amount": 100, "currency": "inr", "source": "tok_visa",
                               "metadata[order_id]": order, "metadata[batch_ist]": batch},
                         headers={"Idempotency-Key": f"order-{order}"}, timeout=10)
    resp.raise_for_status()
