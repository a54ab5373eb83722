# holds
from banks import Refused, north, south

def transfer(id):
    try:
        north.debit(key=id)
        south.credit(key=id)
    except Refused:
        north.undo(key=id)
        return False
    except TimeoutError:
        raise RuntimeError("ask again")
    return True
