# Exit 1: an auth hook puts the business half-day in the key; a lost reply just before 06:00 charges twice
import time
import requests


def signer(order):
    def sign(request):
        batch = (time.gmtime().tm_hour + 6) // 12 % 2
        request.headers.update({"Idempotency-Key": f"{order}-{batch}"})
        return request
    return sign


def pay(order):
    requests.post("https://bank.example/charges", json={"order": order, "amount": 100},
                  auth=signer(order), timeout=5).raise_for_status()
