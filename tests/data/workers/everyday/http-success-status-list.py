# Exit 0: only a success status counts as paid, and the key is stable.
import json
import requests

SUCCESS = (200, 201)


def pay(order):
    headers = {"Content-Type": "application/json", "Idempotency-Key": f"web-{order}"}
    body = json.dumps({"order": order})
    try:
        response = requests.post("https://bank.example/charges", data=body, headers=headers, timeout=8)
    except requests.RequestException:
        return False
    return response.status_code in SUCCESS
