# Exit 0: A receipt is no charge.
import bank
import requests


def pay(order):
    bank.charge(order, key=f"order-{order}")
    requests.post("https://mail.example/receipts", json={"order": order}, timeout=2)
