from banks import Refused, north, south


def transfer(id: int) -> bool:
    try:
        north.debit(key=id)
        south.credit(key=id)
    except (Refused, TimeoutError):  # the mistake
        north.undo(key=id)
        return False
    return True
