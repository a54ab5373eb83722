# holds
# Right: north is held while south's repeatable answer decides the outcome.
import uuid
from contextlib import contextmanager


@contextmanager
def reserved(bank, key):
    bank.prepare(key)
    try:
        yield
    except Refused:
        bank.rollback(key)
        raise
    else:
        bank.commit(key)


def transfer(id):
    key = str(uuid.uuid5(uuid.NAMESPACE_OID, f"transfer/{id}"))
    try:
        with reserved(north, key):
            south.credit(key)
    except Refused:
        return False
    return True
