# Exit 1: each call makes a new key, so a repeat charges again
import logging
import uuid
import bank

log = logging.getLogger(__name__)


def pay(order):
    key = str(uuid.uuid4())
    log.info("charging %s with key %s", order, key)
    bank.charge(order, key=key)
