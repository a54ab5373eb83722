# broken one-fault
def transfer(id):
    try:
        north.debit(key=id)
        south.credit(key=id)
    except Refused:
        for attempt in range(30):
            try:
                north.undo(key=id)
                break
            except TimeoutError:
                pass
        return False
    return True
