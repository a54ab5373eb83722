# Exit 1: The library's own key covers its retries, but not the gateway's second request.
import stripe

stripe.api_key = "sk_test_example"


def pay(order):
    stripe.Charge.create(amount=10000, currency="usd", source="tok_visa", metadata={"order_id": order})
