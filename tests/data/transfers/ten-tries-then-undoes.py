# broken one-fault
def retry(call, key):
    for attempt in range(10):
        try:
            return call(key)
        except TimeoutError:
            pass
    raise TimeoutError()

def transfer(id):
    try:
        retry(north.debit, id)
        retry(south.credit, id)
    except (Refused, TimeoutError):
        south.undo(id)
        north.undo(id)
        return False
    return True
