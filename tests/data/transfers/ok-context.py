# holds
# Logless 2PC: only a refusal rolls back, and prepare is repeatable.
from contextlib import contextmanager, suppress
@contextmanager
def txn(key, *banks):
    try:
        yield banks
    except Refused:
        for b in banks:
            b.rollback(key)
        raise
    else:
        for b in banks:
            b.commit(key)
def transfer(id):
    with suppress(Refused):
        with txn(id, north, south) as banks:
            for b in banks:
                b.prepare(id)
        return True
    return False
