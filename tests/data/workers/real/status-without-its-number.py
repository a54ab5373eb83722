# Exit 1: it takes the status Locked for paid.
import http.client


def pay(order):
    connection = http.client.HTTPConnection("bank.test", timeout=3)
    connection.request("POST", "/charges", headers={"Idempotency-Key": str(order)})
    return connection.getresponse().status in (200, 201, http.HTTPStatus.LOCKED)
