# broken one-fault
# Wrong (refusal + one fault): a lost rollback is ignored, so a lock stays.
from contextlib import suppress


def transfer(id):
    key = "tx-%d" % id
    prepared = []
    for bank in (north, south):
        try:
            bank.prepare(key)
        except Refused:
            for held in reversed(prepared):
                with suppress(TimeoutError):
                    held.rollback(key)
            return False
        prepared.append(bank)
    for bank in prepared:
        bank.commit(key)
    return True
