# Exit 0: a failing step stops the rest, and each step can be repeated.
import logging

import bank
import redis

log = logging.getLogger("checkout")
client = redis.Redis()


def charge(order):
    bank.charge(order, key=f"checkout-{order}")


def record(order):
    client.set(f"order:{order}:status", "paid")


def announce(order):
    log.info("order %s can be shipped", order)


STEPS = [charge, record, announce]


def pay(order):
    for step in STEPS:
        step(order)
