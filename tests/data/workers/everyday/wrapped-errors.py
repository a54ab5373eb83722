# Exit 0: failures of the keyed charge become a domain error
import bank


class PaymentError(Exception):
    def __init__(self, order, reason):
        super().__init__(f"order {order}: {reason}")
        self.order = order


def pay(order):
    try:
        bank.charge(order, key=f"invoice.{order}")
    except TimeoutError as exc:
        raise PaymentError(order, "the bank timed out") from exc
    except Exception as exc:
        raise PaymentError(order, str(exc)) from exc
    return {"order": order, "paid": True}
