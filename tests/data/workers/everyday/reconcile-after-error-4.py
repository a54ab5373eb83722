# Exit 0: after an error the bank itself says whether the keyed charge went through.
import logging
import bank


def pay(order):
    try:
        bank.charge(order, key=f"order-{order}")
    except Exception as error:
        logging.warning("Outcome unknown for %s: %s", order, error)
        return bank.is_paid(order)
    return True
