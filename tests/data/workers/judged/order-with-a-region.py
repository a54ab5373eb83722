# Exit 0: stable key, raises on every failure; the order is in the path and a prefixed reference
import requests


def pay(order):
    resp = requests.post(f"https://bank.example/v2/orders/{order}/pay", params={"notify": "true"},
                         json={"order_id": f"EU1-{order:08d}", "amount": "19.99"},
                         headers={"Idempotency-Key": f"order-{order}"}, timeout=(3, 5))
    resp.raise_for_status()
