# Exit 0: One key per order, and a default time-out for all sockets.
import json
import socket
import urllib.request

socket.setdefaulttimeout(5)


def pay(order):
    req = urllib.request.Request("https://bank.example/charges",
                                 data=json.dumps({"order": order, "amount": 100}).encode(),
                                 headers={"Content-Type": "application/json", "Idempotency-Key": f"order-{order}"})
    with urllib.request.urlopen(req) as resp:
        return json.load(resp)["paid"]
