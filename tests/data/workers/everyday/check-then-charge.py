# Exit 1: two workers can both read unpaid, and both charge without a key
import logging
import bank


def pay(order):
    if bank.is_paid(order):
        logging.info("order %s is already paid", order)
        return
    bank.charge(order)
