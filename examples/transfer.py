from banks import Refused, north, south


# The mistake: a time-out is taken for a refusal.
def transfer(id: int) -> bool:
    try:
        north.debit(key=id)
        south.credit(key=id)
    except (Refused, TimeoutError):
        north.undo(key=id)
        return False
    return True
