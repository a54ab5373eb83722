# holds
# Right: the compensations are dropped unless a bank refuses.
from contextlib import ExitStack


def transfer(id):
    with ExitStack() as compensations:
        try:
            for bank, book in ((north, north.debit), (south, south.credit)):
                compensations.callback(bank.undo, id)
                book(id)
        except Refused:
            return False
        except TimeoutError:
            compensations.pop_all()
            raise
        compensations.pop_all()
    return True
