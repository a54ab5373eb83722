# Exit 1: a reply lost just before midnight is retried with the next day's key.
import datetime

import bank


def pay(order):
    today = datetime.datetime.now(datetime.timezone.utc).date()
    bank.charge(order, key=f"{today.isoformat()}-{order}")
